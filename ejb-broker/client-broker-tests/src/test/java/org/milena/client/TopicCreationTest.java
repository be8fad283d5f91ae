package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.OutboundRecord;

/** Tests that topics are created from their definitions and never altered afterwards. Kafka's admin client verifies the results. */
@Timeout(120)
class TopicCreationTest {

    private static final int TIMEOUT_MS = 30_000;

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("num.partitions", "2"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static TopicDefinition definition(String name, int partitions, Map<String, String> configs) {
        return new TopicDefinition(name, partitions, TopicDefinition.BROKER_DEFAULT, configs);
    }

    private static int partitions(String topic) throws Exception {
        try (Admin admin = Admin.create(broker.properties())) {
            TopicDescription description = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
            return description.partitions().size();
        }
    }

    private static String config(String topic, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(broker.properties())) {
            return admin.describeConfigs(List.of(resource)).all().get().get(resource).get(name).value();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMissingTopicIsCreatedAsDefined(Way way) throws Exception {
        String topic = "defined-" + way;
        try (Cluster cluster = new Cluster(way.to(broker), ClientConfig.DEFAULT)) {
            Map<String, String> configs = Map.of("cleanup.policy", "compact,delete", "retention.ms", "4711");
            assertThat(cluster.define(definition(topic, 5, configs), TIMEOUT_MS).isEmpty()).isTrue();
            assertThat(cluster.define(definition(topic, 5, Map.of("cleanup.policy", "delete, compact")), TIMEOUT_MS).isEmpty())
                    .as("the topic exists and matches").isTrue();
            assertThat(cluster.define(definition("default-" + way, TopicDefinition.BROKER_DEFAULT, Map.of()), TIMEOUT_MS).isEmpty()).isTrue();
        }
        assertThat(partitions(topic)).isEqualTo(5);
        assertThat(config(topic, "retention.ms")).isEqualTo("4711");
        assertThat(config(topic, "cleanup.policy")).isEqualTo("compact,delete");
        assertThat(partitions("default-" + way)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void anExistingTopicIsUnchangedAndItsDifferencesAreReportedWithCommands(Way way) throws Exception {
        String topic = "there-" + way;
        try (Cluster cluster = new Cluster(way.to(broker), ClientConfig.DEFAULT)) {
            cluster.define(definition(topic, 3, Map.of("retention.ms", "4711")), TIMEOUT_MS);
            TopicDifferences differences = cluster.define(new TopicDefinition(topic, 6, (short) 2,
                    Map.of("retention.ms", "5000", "cleanup.policy", "compact,delete", "retention", "1")), TIMEOUT_MS);
            String tool = ".sh --bootstrap-server " + broker.bootstrap() + " --alter ";
            assertThat(differences.descriptions()).containsExactly("it has 3 partitions, not 6",
                    "its replication factor is 1, not 2 (kafka-reassign-partitions.sh can change it)", "cleanup.policy is delete, not compact,delete",
                    "there is no topic config named retention", "retention.ms is 4711, not 5000");
            assertThat(differences.commands()).containsExactly("kafka-topics" + tool + "--topic " + topic + " --partitions 6",
                    "kafka-configs" + tool + "--entity-type topics --entity-name " + topic
                            + " --add-config cleanup.policy=[compact,delete],retention.ms=5000");
            TopicDifferences fewer = cluster.define(definition(topic, 1, Map.of()), TIMEOUT_MS);
            assertThat(fewer.descriptions()).containsExactly("it has 3 partitions, not 1, and the partition count cannot be reduced");
            assertThat(fewer.commands()).isEmpty();
        }
        assertThat(partitions(topic)).isEqualTo(3);
        assertThat(config(topic, "retention.ms")).isEqualTo("4711");
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedDefinitionFailsWithTheBrokersReason(Way way) throws Exception {
        try (Cluster cluster = new Cluster(way.to(broker), ClientConfig.DEFAULT)) {
            assertThatThrownBy(() -> cluster.define(definition("refused", 1, Map.of("retention", "1")), TIMEOUT_MS))
                    .isInstanceOfSatisfying(ClientException.class, e -> assertThat(e.isTemporary()).isFalse())
                    .hasMessageStartingWith("Topic refused cannot be created as declared: ").hasMessageContaining("retention")
                    .hasMessageEndingWith("(INVALID_CONFIG)");
            assertThatThrownBy(() -> cluster.define(new TopicDefinition("refused", 1, (short) 3, Map.of()), TIMEOUT_MS))
                    .isInstanceOfSatisfying(ClientException.class, e -> assertThat(e.error()).isEqualTo(Errors.INVALID_REPLICATION_FACTOR));
            assertThatThrownBy(() -> cluster.define(definition("no name", 1, Map.of()), TIMEOUT_MS))
                    .isInstanceOfSatisfying(ClientException.class, e -> assertThat(e.error()).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION))
                    .hasMessageStartingWith("Topic no name cannot be created as declared: ");
        }
    }

    @ParameterizedTest
    @EnumSource
    void producingToAMissingTopicCreatesItAsDefined(Way way) throws Exception {
        String topic = "sent-" + way;
        Map<String, TopicDefinition> definitions = Map.of(topic, definition(topic, 7, Map.of("retention.ms", "4711")),
                "refused-" + way, definition("refused-" + way, 1, Map.of("retention", "1")));
        try (Cluster cluster = new Cluster(way.to(broker), ClientConfig.DEFAULT, definitions::get)) {
            Producer producer = new Producer(cluster);
            assertThat(producer.send(List.of(OutboundRecord.to(topic).value("v"))).get(0).offset()).isZero();
            producer.send(List.of(OutboundRecord.to("undefined-" + way).value("v")));
            assertThatThrownBy(() -> producer.send(List.of(OutboundRecord.to("refused-" + way).value("v"))))
                    .hasMessageContaining("cannot be created as declared");
        }
        assertThat(partitions(topic)).isEqualTo(7);
        assertThat(config(topic, "retention.ms")).isEqualTo("4711");
        assertThat(partitions("undefined-" + way)).as("auto-created by the broker").isEqualTo(2);
    }
}
