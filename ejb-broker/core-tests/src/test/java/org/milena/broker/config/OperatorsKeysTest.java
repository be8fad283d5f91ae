package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.network.WireClient;
import org.milena.testing.Wait;

/** Tests the dynamic configs that an operator changes on an overloaded broker. They take effect immediately and survive a restart. */
class OperatorsKeysTest {

    static final List<String> KEYS = List.of("max.connections", "max.connections.per.ip", "log.cleaner.threads", "log.cleaner.backoff.ms",
            "log.cleaner.dedupe.buffer.size", "log.cleaner.io.max.bytes.per.second",
            "leader.replication.throttled.rate", "follower.replication.throttled.rate");

    private static final long HOUR = 3_600_000;

    @TempDir
    Path dir;

    private static ConfigEntry entry(LiveBroker broker, String key) throws Exception {
        ConfigResource resource = new ConfigResource(Type.BROKER, "1");
        return LiveBroker.get(broker.admin().describeConfigs(List.of(resource)).all()).get(resource).get(key);
    }

    @Test
    void configsReportTheirSourceAndSurviveARestart() throws Exception {
        LiveBroker broker = LiveBroker.start(dir);
        try {
            for (String key : KEYS) {
                String value = broker.embedded().broker().config().get().effective(key);
                broker.alter(Type.BROKER, "", key, value);
                assertThat(entry(broker, key).isReadOnly()).as(key).isFalse();
                assertThat(entry(broker, key).source()).as(key).isEqualTo(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
                broker.alter(Type.BROKER, "1", key, value);
                assertThat(entry(broker, key).source()).as(key).isEqualTo(ConfigSource.DYNAMIC_BROKER_CONFIG);
            }
            broker.alter(Type.BROKER, "1", "max.connections.per.ip", "7");
            broker.close();
            broker = broker.again();
            assertThat(entry(broker, "max.connections.per.ip").value()).isEqualTo("7");
            assertConnectionLimit(broker, "max.connections.per.ip", 7);
        } finally {
            broker.close();
        }
    }

    @Test
    void badValuesAreRefusedAsOnKafka() throws Exception {
        try (LiveBroker broker = LiveBroker.start(dir, "log.cleaner.threads", "4")) {
            for (String[] refused : new String[][] {
                {"max.connections", "-1", "Invalid value -1 for configuration max.connections: Value must be at least 0"},
                {"max.connections.per.ip", "many", "Invalid value many for configuration max.connections.per.ip: Not a number of type INT"},
                {"log.cleaner.threads", "0", "Log cleaner threads should be at least 1"},
                {"log.cleaner.threads", "1", "Log cleaner threads cannot be reduced to less than half the current value 4"},
                {"log.cleaner.threads", "9", "Log cleaner threads cannot be increased to more than double the current value 4"},
                {"log.cleaner.io.max.bytes.per.second", "0",
                    "Invalid value 0.0 for configuration log.cleaner.io.max.bytes.per.second: Value must be at least 1"}}) {
                for (String resource : List.of("", "1")) {
                    assertThatThrownBy(() -> broker.alter(Type.BROKER, resource, refused[0], refused[1]))
                            .isInstanceOf(InvalidRequestException.class).hasMessage(refused[2]);
                }
            }
            broker.alter(Type.BROKER, "", "log.cleaner.threads", "8");
            assertThatThrownBy(() -> broker.alter(Type.BROKER, "1", "log.cleaner.threads", "3")).hasMessageEndingWith("half the current value 8");
        }
    }

    @Test
    void connectionLimitsTakeEffectImmediately() throws Exception {
        try (LiveBroker broker = LiveBroker.start(dir)) {
            for (String key : List.of("max.connections", "max.connections.per.ip")) {
                assertThat(acceptedConnections(broker, 10)).isEqualTo(10);
                broker.alter(Type.BROKER, "", key, "6");
                assertConnectionLimit(broker, key, 6);
                broker.alter(Type.BROKER, "1", key, "1000");
                assertThat(acceptedConnections(broker, 10)).as("the per-broker config overrides the default").isEqualTo(10);
                broker.alter(Type.BROKER, "1", key, null);
                assertConnectionLimit(broker, key, 6);
                broker.alter(Type.BROKER, "", key, null);
            }
        }
    }

    /** Creates a topic that is due for compaction: a closed segment holds two values of the same key. */
    private static String createDirtyTopic(LiveBroker broker) throws Exception {
        String topic = broker.topic(Map.of("cleanup.policy", "compact", "segment.ms", String.valueOf(HOUR)));
        broker.produced(topic, new SimpleRecord(broker.now(), "k".getBytes(), "old".getBytes()));
        broker.produced(topic, new SimpleRecord(broker.now(), "k".getBytes(), "new".getBytes()));
        broker.advance(2 * HOUR);
        broker.housekeep();
        return topic;
    }

    private static long throttledCleaners(LiveBroker broker) {
        return broker.threads("milena-cleaner").stream().filter(thread -> Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().endsWith("Throttle"))).count();
    }

    @Test
    void cleanerThreadsAndThrottleCanBeRaisedDuringCompaction() throws Exception {
        try (LiveBroker broker = LiveBroker.start(dir, "log.dirs", dir.resolve("a") + "," + dir.resolve("b"), "log.cleaner.backoff.ms", "20",
                "log.cleaner.io.max.bytes.per.second", "1")) {
            List<String> topics = List.of(createDirtyTopic(broker), createDirtyTopic(broker));
            Wait.until("one cleaner thread is throttled to a byte per second", () -> throttledCleaners(broker) == 1);
            broker.alter(Type.BROKER, "", "log.cleaner.threads", "2");
            Wait.until("two cleaner threads are compacting", () -> throttledCleaners(broker) == 2);
            broker.alter(Type.BROKER, "1", "log.cleaner.io.max.bytes.per.second", "1000000");
            for (String topic : topics) {
                Wait.until("compaction", () -> broker.values(topic).equals(List.of("new")));
            }
        }
    }

    /**
     * The clients of {@link LiveBroker} hold up to three connections. Retries only if too few connections are accepted, because the broker may still
     * count those that were just closed.
     */
    private static void assertConnectionLimit(LiveBroker broker, String key, int limit) {
        int accepted = Wait.forValue("connections are accepted up to " + key, () -> acceptedConnections(broker, 10), count -> count >= limit - 3);
        assertThat(accepted).as(key).isLessThan(limit);
    }

    private static int acceptedConnections(LiveBroker broker, int attempts) throws Exception {
        List<WireClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < attempts; i++) {
                WireClient client = new WireClient(broker.embedded().port());
                clients.add(client);
                try {
                    sendApiVersions(client);
                } catch (IOException refused) {
                    return i;
                }
            }
            return attempts;
        } finally {
            for (WireClient client : clients) {
                client.close();
            }
        }
    }

    private static void sendApiVersions(WireClient client) throws IOException {
        client.call(ApiKeys.API_VERSIONS, 3, new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1"));
    }
}
