package org.milena.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.KafkaPeer;
import org.milena.testing.LongRun;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Jvm;

/**
 * Runs the cases for {@code group.protocol=streams} of Kafka's Streams integration tests, from their Maven artifact. A class that has failures on
 * Milena also runs on Apache Kafka, and only the cases that fail there too are excused.
 *
 * <p>{@code KafkaStreamsTelemetryIntegrationTest} is omitted, because it needs a plugin inside the broker's JVM.
 */
@LongRun
class KafkaStreamsSuiteTest {

    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final String PREFIX = "suite: ";
    /** What the tests expect of their brokers. */
    private static final Map<String, String> CONFIG = Map.of("group.streams.min.session.timeout.ms", "100",
            "group.streams.min.heartbeat.interval.ms", "100", "group.min.session.timeout.ms", "0", "group.initial.rebalance.delay.ms", "0",
            "offsets.topic.num.partitions", "5", "transaction.state.log.num.partitions", "5", "auto.create.topics.enable", "true");

    @TempDir
    private static Path directory;
    private static List<Path> classPath;

    /** Starts a broker, adds it to those that are to be closed, and returns its address. */
    private interface BrokerStart {
        String start(Path data, Map<String, String> config, List<AutoCloseable> running) throws IOException;
    }

    /** The unique ids of the cases, and the end of the output. */
    private record Results(List<String> passed, List<String> failed, String description) {
    }

    /** The two adapters are compiled here, because the suite's Kafka classes must stay off the class path of the other tests. */
    @BeforeAll
    static void compileAdapters() throws IOException {
        Path classes = directory.resolve("classes");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("org.junit.jupiter.api.extension.Extension"), "SuiteRunner");
        classPath = Stream.of(List.of(classes), Jvm.kafkaClassPath("streams-suite"), Jvm.kafkaClassPath("tools")).flatMap(List::stream).toList();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-nowarn", "-d", classes.toString(),
                "-cp", classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "src/test/resources/streams-suite/SuiteRunner.java", "src/test/resources/streams-suite/EmbeddedKafkaCluster.java")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"StandbyTaskCreation", "InternalTopic", "IQv2EndpointToPartitions", "RebalanceProtocolMigration",
        "HandlingSourceTopicDeletion", "JoinWithIncompleteMetadata", "KStreamRepartition", "StreamsUncaughtExceptionHandler", "Eos", "Restore",
        "SmokeTestDriver", "IQv2", "IQv2VersionedStore", "Metrics", "RocksDBMetrics", "IQv2Store"})
    void whatPassesOnKafkaPassesOnMilena(String name) throws Exception {
        Results milena = run(name, (data, config, running) -> {
            EmbeddedBroker broker = EmbeddedBroker.start(data, new InMemoryMetadataStore(), config);
            running.add(broker);
            return broker.bootstrap();
        });
        System.out.println(name + " on Milena: " + milena.passed().size() + " passed, failed: " + milena.failed());
        if (!milena.failed().isEmpty()) {
            Results kafka = run(name, (data, config, running) -> {
                KafkaPeer peer = new KafkaPeer(data).configure(config);
                running.add(peer);
                peer.start();
                return peer.bootstrap();
            });
            System.out.println(name + " on Kafka: " + kafka.passed().size() + " passed, failed: " + kafka.failed());
            assertThat(milena.failed()).withFailMessage(milena::description).isSubsetOf(kafka.failed());
        }
        assertThat(milena.passed()).withFailMessage(milena::description).isNotEmpty();
    }

    private static Results run(String name, BrokerStart brokers) throws Exception {
        List<AutoCloseable> running = new ArrayList<>();
        try (ExternalProcess suite = Jvm.start(classPath, "SuiteRunner",
                List.of("org.apache.kafka.streams.integration." + name + "IntegrationTest"))) {
            for (int started = 0; ; started++) {
                int known = started;
                suite.await("the next broker or the end", PATIENCE, out -> lines(out, "start").size() > known || !lines(out, "end").isEmpty());
                close(running);
                List<String> starts = lines(suite.out(), "start");
                if (starts.size() == started) {
                    List<String> failed = lines(suite.out(), "failed");
                    return new Results(lines(suite.out(), "passed"), failed, suite.describe("has failed " + failed));
                }
                suite.write(List.of(brokers.start(Files.createTempDirectory(directory, name), config(starts.get(started)), running)));
            }
        } finally {
            close(running);
        }
    }

    /** There is only one broker, whatever the test asks for. */
    private static Map<String, String> config(String requested) {
        Map<String, String> config = new HashMap<>(CONFIG);
        Stream.of(requested.split(" ")).map(pair -> pair.split("=", 2)).filter(pair -> pair.length == 2 && !pair[0].endsWith("replication.factor"))
                .forEach(pair -> config.put(pair[0], pair[1]));
        return config;
    }

    private static List<String> lines(List<String> out, String kind) {
        return out.stream().filter(line -> line.startsWith(PREFIX + kind)).map(line -> line.substring((PREFIX + kind).length()).trim()).toList();
    }

    private static void close(List<AutoCloseable> running) throws Exception {
        while (!running.isEmpty()) {
            running.remove(0).close();
        }
    }
}
