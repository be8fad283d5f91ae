package org.milena.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.milena.testing.process.ExternalProcess;

/** Runs a command to its end. */
final class Commands {

    static final Path CHECKOUT = Path.of(System.getProperty("milena.test.checkout")).normalize();
    static final String CHART = CHECKOUT.resolve("deploy/helm/milena").toString();
    static final ObjectMapper JSON = new ObjectMapper();

    /** What a command has printed. */
    record Result(List<String> command, int code, String out, String err) {

        /** Returns the output, and fails unless the command has succeeded. */
        String ok() {
            if (code != 0) {
                throw new AssertionError(toString());
            }
            return out;
        }

        JsonNode json() {
            return parse(ok());
        }
    }

    private Commands() {
    }

    static Result run(String... command) {
        return run(List.of(command), "");
    }

    static Result run(List<String> command, String input) {
        try (ExternalProcess process = ExternalProcess.start(command, Map.of())) {
            process.write(input.lines().toList());
            process.closeInput();
            int code = process.awaitExit(ExternalProcess.PATIENCE);
            return new Result(command, code, String.join("\n", process.out()), String.join("\n", process.err()));
        }
    }

    static List<String> concat(List<String> first, String... rest) {
        return Stream.concat(first.stream(), Stream.of(rest)).toList();
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Stream<JsonNode> items(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    /** The item of a list, such as a container's variables, that has this name, or a missing node. */
    static JsonNode named(JsonNode array, String name) {
        return items(array).filter(item -> item.path("name").asText().equals(name)).findFirst().orElse(MissingNode.getInstance());
    }
}
