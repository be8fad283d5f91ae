package org.milena.compat.clients;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/**
 * A JVM that runs tests of Kafka's suite one after the other, and the brokers that it asks for. The suite needs a JVM of its own, because its Kafka
 * classes are of another release than the brokers'. Used by one thread.
 */
final class SuiteProcess implements AutoCloseable {

    /** What became of the cases of one test method. */
    record Result(String test, int passed, List<String> failures) {
    }

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final ExternalProcess process;
    private final Path directory;
    private final List<String> tests;
    private int linesRead;
    /** Null between two cases. */
    private SuiteCluster cluster;

    SuiteProcess(List<Path> classPath, List<Path> testJars, Path directory) {
        this.process = Jvm.start(classPath, "org.apache.kafka.common.test.junit.SuiteRunner", testJars.stream().map(Path::toString).toList());
        this.directory = directory;
        this.tests = List.of(nextRequest().get(1).split(" "));
        process.write(List.of(""));
        nextRequest();
    }

    /** All test methods of the suite, as {@code Class#method}. */
    List<String> tests() {
        return tests;
    }

    Result run(String test) {
        int passed = 0;
        List<String> failures = new ArrayList<>();
        String response = test;
        while (true) {
            process.write(List.of(response));
            List<String> request = nextRequest();
            response = "";
            switch (request.get(0)) {
                case "next" -> {
                    return new Result(test, passed, failures);
                }
                case "passed" -> passed++;
                case "failed" -> failures.add(request.get(1));
                default -> response = serveOrFail(request);
            }
        }
    }

    private List<String> nextRequest() {
        process.await("the next request of the suite", PATIENCE, out -> out.size() > linesRead);
        return List.of(process.out().get(linesRead++).split("\t", -1));
    }

    private String serveOrFail(List<String> request) {
        try {
            return serve(request.get(0), request.subList(1, request.size()));
        } catch (IOException | RuntimeException | AssertionError e) {
            return "!" + e.toString().replaceAll("\\s+", " ");
        }
    }

    private String serve(String command, List<String> arguments) throws IOException {
        return switch (command) {
            case "create" -> createCluster(number(arguments, 0));
            case "start" -> String.valueOf(cluster.start(number(arguments, 0), configs(arguments.stream().skip(1))));
            case "stop" -> withoutResult(() -> cluster.stop(number(arguments, 0)));
            case "settle" -> withoutResult(cluster::settle);
            case "cluster-id" -> cluster.clusterId();
            case "brokers" -> join(" ", cluster.brokers(number(arguments, 0)));
            case "partitions" -> join(" ", cluster.partitions(number(arguments, 0), arguments.get(1)).stream().map(ids -> join(",", ids)).toList());
            case "role" -> cluster.role(number(arguments, 0), partition(arguments));
            case "high-watermark" -> String.valueOf(cluster.log(number(arguments, 0), partition(arguments)).orElseThrow().highWatermark());
            case "close" -> withoutResult(this::closeCluster);
            default -> throw new IllegalArgumentException("Unknown request " + command);
        };
    }

    /** Returns the directory for its logs. */
    private String createCluster(int size) throws IOException {
        closeCluster(); // JUnit does not stop the cluster of a case whose setup has failed.
        Path data = Files.createTempDirectory(directory, "cluster");
        cluster = new SuiteCluster(data, size);
        return data.toString();
    }

    private static String withoutResult(Runnable action) {
        action.run();
        return "";
    }

    private static int number(List<String> arguments, int index) {
        return Integer.parseInt(arguments.get(index));
    }

    private static TopicPartition partition(List<String> arguments) {
        return new TopicPartition(arguments.get(1), number(arguments, 2));
    }

    private static String join(String separator, List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }

    private static Map<String, String> configs(Stream<String> pairs) {
        return pairs.map(pair -> pair.split("=", 2)).collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private void closeCluster() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }

    @Override
    public void close() {
        process.close();
        closeCluster();
    }
}
