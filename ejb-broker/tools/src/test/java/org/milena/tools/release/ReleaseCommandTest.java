package org.milena.tools.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.log.LogConfig;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.tools.common.Terminal;

/** The command against a broker with held topics, eight days after their records were written. */
class ReleaseCommandTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final Instant WRITTEN = Instant.now();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private EmbeddedBroker broker;

    @BeforeEach
    void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory);
        create("orders", Map.of("milena.cleanup.held", "true", "retention.bytes", "1000"));
        create("prices", Map.of("milena.cleanup.held", "true", "cleanup.policy", "compact"));
        create("free", Map.of());
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void create(String topic, Map<String, String> configs) {
        broker.broker().operations().topics().create(ANNA, new NewTopic(topic, 2, 1, configs)).toCompletableFuture().join();
        for (int partition : List.of(0, 0, 1)) {
            NewRecord message = new NewRecord(partition, WRITTEN, new byte[1], new byte[1], List.of());
            broker.broker().operations().records().send(ANNA, topic, message).toCompletableFuture().join();
        }
    }

    private int run(String typed, String... options) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Clock clock = Clock.fixed(WRITTEN.plus(Duration.ofDays(8)), ZoneOffset.UTC);
        return new ReleaseCommand(new Terminal(new BufferedReader(new StringReader(typed)), out, out), clock)
                .run(Stream.concat(Stream.of("--bootstrap-server", broker.bootstrap()), Stream.of(options)).toArray(String[]::new));
    }

    private List<String> held() {
        return broker.broker().metadata().image().topicsByName().values().stream().filter(topic -> LogConfig.isCleanupHeld(topic.configs()))
                .map(topic -> topic.name()).sorted().toList();
    }

    @Test
    void withoutAConfirmationItOnlyShowsWhatWillGo() {
        assertThat(run("yes")).isOne();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("orders: retention.ms deletes", "(about 3)", "beyond 1000 bytes",
                "prices: compaction keeps", "nothing was changed").doesNotContain("free");
        assertThat(held()).containsExactly("orders", "prices");
    }

    @Test
    void itReleasesTheNamedTopicsOrAll() {
        assertThat(run("", "--topic", "prices,free", "--yes")).isZero();
        assertThat(held()).containsExactly("orders");
        assertThat(run("release")).isZero();
        assertThat(held()).isEmpty();
    }

    @Test
    void anUnknownTopicReleasesNothing() {
        assertThat(run("", "--topic", "orders,odrers", "--yes")).isOne();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("topic odrers: UNKNOWN_TOPIC_OR_PARTITION");
        assertThat(held()).containsExactly("orders", "prices");
    }
}
