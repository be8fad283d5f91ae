package org.milena.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.compat.clients.SuiteProcess.Result;
import org.milena.testing.process.Jvm;

/**
 * Runs Apache Kafka's integration tests of its clients and tools, from their Maven artifacts. CI runs those of {@code ci.txt}, and {@code -Plong}
 * all. {@code -Dsuite=REGEX} selects others. A test must fail if {@code excluded.txt} lists it, and pass otherwise.
 */
class KafkaClientsSuiteTest {

    private static final Path RESOURCES = Path.of("src/test/resources/clients-suite");
    private static final Path COMPATIBILITY = Path.of("../../docs/reference/compatibility.md");
    private static final boolean LONG = Boolean.getBoolean("milena.long");
    /** The tests spend most of their time waiting. */
    private static final int PROCESSES = Integer.getInteger("suite.processes", 3);

    @TempDir
    private static Path directory;
    private static List<Path> classPath;
    private static List<Path> testJars;

    /** The adapters are compiled here, because the suite's Kafka classes must stay off the class path of the other tests. */
    @BeforeAll
    static void compileAdapters() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        List<Path> suite = Jvm.kafkaClassPath("clients-suite");
        List<Path> libraries = Jvm.kafkaClassPath("tools").stream().filter(jar -> !jar.getFileName().toString().startsWith("kafka")).toList();
        classPath = Stream.of(List.of(classes), suite, libraries).flatMap(List::stream).toList();
        testJars = suite.stream().filter(jar -> jar.getFileName().toString().matches("kafka-(clients-integration|tools)-.*-test\\.jar")).toList();
        Stream<String> options = Stream.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp",
                classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        Stream<String> sources = Stream.of("SuiteRunner", "MilenaCluster", "BrokerView", "RaftClusterInvocationContext")
                .map(name -> RESOURCES.resolve(name + ".java").toString());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, Stream.concat(options, sources).toArray(String[]::new))).isZero();
    }

    private static Set<String> list(String file) throws IOException {
        return Files.readAllLines(RESOURCES.resolve(file)).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.toSet());
    }

    private static SuiteProcess startProcess() {
        return new SuiteProcess(classPath, testJars, directory);
    }

    @Test
    void exactlyTheTestsPassThatAreNotExcluded() throws Exception {
        Set<String> excluded = list("excluded.txt");
        List<String> all;
        try (SuiteProcess process = startProcess()) {
            all = process.tests();
        }
        assertThat(all).containsAll(excluded);
        assertThat(Files.readString(COMPATIBILITY)).contains("has " + all.size() + " integration tests", excluded.size() + " are");

        List<String> selected = select(all);
        List<Result> results = run(selected);
        assertThat(results).isNotEmpty().hasSameSizeAs(selected);

        // Kafka's tests have deadlines of a few seconds, so the others must not slow down one that decides.
        Predicate<Result> isUnexpected = result -> result.failures().isEmpty() == excluded.contains(result.test());
        Queue<String> doubtful = results.stream().filter(isUnexpected).map(Result::test).collect(Collectors.toCollection(ArrayDeque::new));
        List<Result> alone = doubtful.isEmpty() ? List.of() : runWhileDue(doubtful);
        assertThat(alone.stream().filter(isUnexpected)).as("tests that fail, and excluded ones that pass").isEmpty();
    }

    private static List<String> select(List<String> all) throws IOException {
        String pattern = System.getProperty("suite", LONG ? ".*" : String.join("|", list("ci.txt")));
        return all.stream().filter(test -> test.matches(pattern)).toList();
    }

    private static List<Result> run(List<String> tests) throws Exception {
        Queue<String> due = new ConcurrentLinkedQueue<>(tests);
        Callable<List<Result>> worker = () -> runWhileDue(due);
        ExecutorService threads = Executors.newFixedThreadPool(PROCESSES);
        try {
            List<Result> results = new ArrayList<>();
            for (Future<List<Result>> each : threads.invokeAll(Collections.nCopies(Math.min(PROCESSES, tests.size()), worker))) {
                results.addAll(each.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<Result> runWhileDue(Queue<String> due) {
        List<Result> results = new ArrayList<>();
        try (SuiteProcess process = startProcess()) {
            for (String test = due.poll(); test != null; test = due.poll()) {
                long startNanos = System.nanoTime();
                Result result = process.run(test);
                System.out.printf("Kafka's suite: %s, %d ms, passed: %d, failed: %s%n", test, (System.nanoTime() - startNanos) / 1_000_000,
                        result.passed(), result.failures());
                results.add(result);
            }
        }
        return results;
    }
}
