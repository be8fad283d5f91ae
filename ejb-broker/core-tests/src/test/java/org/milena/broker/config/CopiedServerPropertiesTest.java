package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a {@code server.properties} file copied from Apache Kafka is a valid Milena configuration. */
class CopiedServerPropertiesTest {

    /** The configs that the files of all Kafka releases have in common. */
    private static final String COMMON = """
            num.network.threads=3
            num.io.threads=8
            socket.send.buffer.bytes=102400
            socket.receive.buffer.bytes=102400
            socket.request.max.bytes=104857600
            num.partitions=1
            num.recovery.threads.per.data.dir=1
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            log.retention.hours=168
            log.retention.check.interval.ms=300000
            """;

    private static final String KRAFT_COMMON = COMMON + """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            inter.broker.listener.name=PLAINTEXT
            advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL
            log.dirs=/tmp/kraft-combined-logs
            log.segment.bytes=1073741824
            """;

    private static final String KAFKA_4 = KRAFT_COMMON + """
            controller.quorum.bootstrap.servers=localhost:9093
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            """;

    private static final String KAFKA_3_WITH_KRAFT = KRAFT_COMMON + "controller.quorum.voters=1@localhost:9093\n";

    private static final String KAFKA_3_WITH_ZOOKEEPER = COMMON + """
            broker.id=0
            log.dirs=/tmp/kafka-logs
            zookeeper.connect=localhost:2181
            zookeeper.connection.timeout.ms=18000
            group.initial.rebalance.delay.ms=0
            """;

    private static Map<String, String> read(String file) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(file));
        Map<String, String> result = new HashMap<>();
        properties.stringPropertyNames().forEach(name -> result.put(name, properties.getProperty(name)));
        return result;
    }

    @Test
    void theFileOfKafka4Works() throws IOException {
        BrokerConfig config = BrokerConfig.of(read(KAFKA_4));
        assertThat(config.nodeId()).isEqualTo(1);
        assertThat(config.listeners()).as("without the controller listener").containsExactly(new Endpoint("PLAINTEXT", "", 9092));
        assertThat(config.advertisedListeners()).containsExactly(new Endpoint("PLAINTEXT", "localhost", 9092));
        assertThat(config.logDirs()).containsExactly(Path.of("/tmp/kraft-combined-logs"));
        assertThat(KeysWithoutEffect.ignoredKeysMessage(read(KAFKA_4)))
                .contains("These Apache Kafka configs have no effect in Milena and are ignored: "
                + "controller.listener.names, controller.quorum.bootstrap.servers, process.roles, share.coordinator.state.topic.min.isr, "
                + "share.coordinator.state.topic.replication.factor");
    }

    @Test
    void theFilesOfKafka3Work() throws IOException {
        assertThat(BrokerConfig.of(read(KAFKA_3_WITH_KRAFT)).listeners()).containsExactly(new Endpoint("PLAINTEXT", "", 9092));
        BrokerConfig config = BrokerConfig.of(read(KAFKA_3_WITH_ZOOKEEPER));
        assertThat(config.nodeId()).isZero();
        assertThat(config.intValue("group.initial.rebalance.delay.ms")).isZero();
        assertThat(KeysWithoutEffect.ignoredKeysMessage(read(KAFKA_3_WITH_ZOOKEEPER)).orElseThrow())
                .endsWith("are ignored: zookeeper.connect, zookeeper.connection.timeout.ms");
    }

    /** This is the usual setup for a host that has a separate network for brokers and tools. */
    @Test
    @Proves("listener.security.protocol.map")
    void listenersMayHaveCustomNames() throws IOException {
        BrokerConfig config = BrokerConfig.of(read(COMMON + """
                process.roles=broker,controller
                node.id=1
                listeners=INTERNAL://:19092,EXTERNAL://:9092,CONTROLLER://:9093
                advertised.listeners=EXTERNAL://kafka.example.com:9092
                inter.broker.listener.name=INTERNAL
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
                """));
        assertThat(config.listeners()).containsExactly(new Endpoint("INTERNAL", "", 19092), new Endpoint("EXTERNAL", "", 9092));
        assertThat(config.advertisedListeners()).extracting(Endpoint::name, Endpoint::port)
                .containsExactly(tuple("EXTERNAL", 9092), tuple("INTERNAL", 19092));
        assertThat(config.advertisedListeners().get(0).host()).isEqualTo("kafka.example.com");
    }

    @Test
    void noKeysAreReportedAsIgnoredIfAllTakeEffect() throws IOException {
        assertThat(KeysWithoutEffect.ignoredKeysMessage(read(COMMON))).isEmpty();
    }

    /** In Kafka, -1 is the default of both {@code broker.id} and {@code queued.max.request.bytes}. */
    @Test
    void minusOneIsAcceptedWhereKafkaAcceptsIt() {
        assertThat(BrokerConfig.of(Map.of("broker.id", "-1", "node.id", "5")).nodeId()).isEqualTo(5);
        assertThat(BrokerConfig.of(Map.of("broker.id", "-1")).nodeId()).isEqualTo(1);
        assertThat(BrokerConfig.of(Map.of("queued.max.request.bytes", "-1")).longValue("queued.max.request.bytes")).isEqualTo(-1);
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("queued.max.request.bytes", "1000"))).isInstanceOf(ConfigException.class)
                .hasMessage("Invalid value 1000 for configuration queued.max.request.bytes: Value must be at least 1048576");
    }

    private static Map<String, String> withTieredStorage() throws IOException {
        Map<String, String> file = read(COMMON);
        file.putAll(read("""
                remote.log.storage.system.enable=true
                remote.log.storage.manager.class.name=com.example.Plugin
                remote.log.storage.manager.class.path=/opt/plugin/*
                rsm.config.storage.s3.bucket.name=history
                remote.log.metadata.manager.listener.name=PLAINTEXT
                rlmm.config.remote.log.metadata.topic.replication.factor=3
                remote.log.manager.expiration.thread.pool.size=4
                remote.log.manager.copy.quota.window.num=5
                remote.log.index.file.cache.total.size.bytes=1000000
                follower.fetch.last.tiered.offset.enable=true
                remote.log.reader.threads=4
                """));
        return file;
    }

    @Test
    void aPluginForTieredStorageIsRefusedUntilMilenaHasItsOwnBucket() throws IOException {
        Map<String, String> file = withTieredStorage();
        assertThatThrownBy(() -> BrokerConfig.of(file)).isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("needs no plugin", "cannot read the objects", "milena.remote.url");
        file.put("milena.remote.url", "file:/history");
        assertThat(BrokerConfig.of(file).intValue("remote.log.reader.threads")).isEqualTo(4);
        assertThat(KeysWithoutEffect.ignoredKeysMessage(file).orElseThrow()).doesNotContain("remote.log.reader.threads", "system.enable")
                .contains("manager.class.name", "rsm.config.", "rlmm.config.", "follower.fetch.last.tiered.offset.enable");
    }

    @Test
    void thePluginOfDisabledTieredStorageIsIgnored() throws IOException {
        Map<String, String> file = withTieredStorage();
        file.put("remote.log.storage.system.enable", "false");
        assertThat(BrokerConfig.of(file).flag("remote.log.storage.system.enable")).isFalse();
    }

    @Test
    void aLocalRetentionAboveTheTotalIsRefusedWithTieredStorage() throws IOException {
        Map<String, String> file = withTieredStorage();
        file.putAll(Map.of("milena.remote.url", "file:/history", "log.retention.hours", "1", "log.local.retention.ms", "3600001"));
        assertThatThrownBy(() -> BrokerConfig.of(file)).hasMessageContainingAll("log.local.retention.ms", "must not be more than", "3600000");
    }

    /** Ignoring such a key would let the operator rely on a feature that Milena does not have. A misspelled key is refused too. */
    @ParameterizedTest
    @CsvSource({"delegation.token.secret.key, secret", "log.cleaner.enable, false", "rsm.config.encryption.enabled, true",
        "create.topic.policy.class.name, Policy", "zokeeper.connect, localhost"})
    void anUnsupportedKeyThatAffectsSecurityOrRetentionIsRefused(String key, String value) throws IOException {
        Map<String, String> file = read(KAFKA_4);
        file.put(key, value);
        assertThatThrownBy(() -> BrokerConfig.of(file)).isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("Unknown configuration " + key + ": Milena has no such key. Correct or remove it.");
    }

    @Test
    void aControllerOnlyConfigIsRefused() {
        Map<String, String> file = Map.of("process.roles", "controller", "listeners", "CONTROLLER://:9093",
                "controller.listener.names", "CONTROLLER");
        assertThatThrownBy(() -> BrokerConfig.of(file)).isInstanceOf(ConfigException.class)
                .hasMessage("Invalid value  for configuration listeners: At least one listener is needed, as PLAINTEXT://host:port");
    }

    @Test
    void aListenerNotInControllerListenerNamesIsNotIgnored() {
        assertThatThrownBy(() -> BrokerConfig.of(name -> Optional.ofNullable(Map.of("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093").get(name)),
                Path.of("/data"))).isInstanceOf(ConfigException.class).hasMessageContaining("CONTROLLER");
    }
}
