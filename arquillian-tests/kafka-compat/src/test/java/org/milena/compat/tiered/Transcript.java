package org.milena.compat.tiered;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;

/** What the program has observed, in order. As text, each line is a label, {@value #SEPARATOR} and the broker's answer. */
final class Transcript {

    /** The class path resource with the answers of Apache Kafka. */
    static final String OF_KAFKA = "tiered/kafka.txt";
    static final String ACCEPTED = "accepted";

    private static final String SEPARATOR = " => ";
    /** Kafka passes some errors of dynamic broker configs to a second ConfigException as its value. Milena returns the inner message. */
    private static final Pattern WRAPPED = Pattern.compile(
            "^Invalid value org.apache.kafka.common.config.ConfigException: (.*) for configuration Invalid dynamic configuration$");

    private final Map<String, String> answers = new LinkedHashMap<>();

    /** A request that has no result. */
    interface Request {
        void send() throws Exception;
    }

    static Transcript ofKafka() throws IOException {
        Transcript recorded = new Transcript();
        try (InputStream in = Transcript.class.getResourceAsStream("/" + OF_KAFKA)) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().map(line -> line.split(SEPARATOR, 2))
                    .forEach(parts -> recorded.answers.put(parts[0], parts[1]));
        }
        return recorded;
    }

    /** Records the result, or the error code and message. */
    void answer(String label, Callable<?> request) throws Exception {
        String answer;
        try {
            answer = String.valueOf(request.call());
        } catch (ApiException e) {
            answer = Errors.forException(e) + " " + WRAPPED.matcher(e.getMessage()).replaceFirst("$1");
        }
        if (answers.put(label, answer) != null) {
            throw new IllegalArgumentException("The label is used twice: " + label);
        }
    }

    void outcome(String label, Request request) throws Exception {
        answer(label, () -> {
            request.send();
            return ACCEPTED;
        });
    }

    /** Replaces an answer, and returns the old one. */
    String replace(String label, String answer) {
        return answers.replace(label, answer);
    }

    List<String> lines() {
        return answers.entrySet().stream().map(entry -> entry.getKey() + SEPARATOR + entry.getValue()).toList();
    }

    void write(Path file) throws IOException {
        Files.write(file, lines());
    }
}
