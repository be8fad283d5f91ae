package org.milena.benchmarks.report;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Results by the name of their workload, in JSON. */
public record ResultFile(Path file) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    /** The published results of a checkout. */
    public static ResultFile storedIn(Path checkout) {
        return new ResultFile(checkout.resolve("docs/reference/benchmarks.json"));
    }

    /** Empty if the file does not exist. */
    public Map<String, Result> read() throws IOException {
        return Files.exists(file) ? JSON.readValue(file.toFile(), new TypeReference<TreeMap<String, Result>>() { }) : new TreeMap<>();
    }

    /** Keeps the results of other workloads. */
    public void add(Map<String, Result> results) throws IOException {
        Map<String, Result> all = read();
        all.putAll(results);
        Files.writeString(file, JSON.writeValueAsString(all) + "\n");
    }
}
