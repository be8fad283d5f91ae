package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.Topic;

/** Tests the topic operations of the console, and compares their results with those of Kafka's admin client on the same broker. */
class TopicRequestsTest extends OperationsFixture {

    private TopicOperations topics() {
        return operations().topics();
    }

    private void create(String name, int partitions) throws Exception {
        get(topics().create(ANNA, new NewTopic(name, partitions, -1, Map.of())));
    }

    @Test
    void aTopicIsCreatedListedAndDeleted() throws Exception {
        get(topics().create(ANNA, new NewTopic("orders", 3, 1, Map.of("retention.ms", "60000"))));
        TopicDescription adminView = admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders");
        assertThat(adminView.partitions()).hasSize(3);
        assertThat(get(topics().list(ANNA, new ListQuery("", 0, 10))))
                .isEqualTo(new Page<>(List.of(new Topic("orders", adminView.topicId().toString(), false, 3, 0)), 1));
        get(topics().delete(ANNA, "orders"));
        assertThat(admin.listTopics().names().get()).isEmpty();
        assertThat(get(topics().list(ANNA, new ListQuery("", 0, 10)))).isEqualTo(new Page<>(List.of(), 0));
        assertThat(audit.messages()).containsExactly("CreateTopics" + BY_ANNA + "done \"orders\"", "DeleteTopics" + BY_ANNA + "done \"orders\"");
    }

    @Test
    void theTopicDescriptionMatchesTheAdminClient() throws Exception {
        create("orders", 2);
        TopicDescription adminView = admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders");
        TopicOperations.TopicDescription actual = get(topics().describe(ANNA, "orders"));
        assertThat(actual.id()).isEqualTo(adminView.topicId().toString());
        assertThat(actual.partitions()).hasSize(2).zipSatisfy(adminView.partitions(), (partition, info) -> {
            assertThat(partition.index()).isEqualTo(info.partition());
            assertThat(partition.leader()).isEqualTo(info.leader().id());
            assertThat(partition.replicas()).isEqualTo(info.replicas().stream().map(node -> node.id()).toList());
            assertThat(partition.inSync()).isEqualTo(info.isr().stream().map(node -> node.id()).toList());
        });
        assertFails(topics().describe(ANNA, "bills"), "UNKNOWN_TOPIC_OR_PARTITION", "Topic bills can't be described: There is no topic bills");
    }

    @Test
    void aListIsSearchedAndPaged() throws Exception {
        for (int i = 0; i < 5; i++) {
            create("orders-" + i, 1);
        }
        create("Bills", 1);
        assertThat(names(new ListQuery("", 0, 3))).isEqualTo(new Page<>(List.of("Bills", "orders-0", "orders-1"), 6));
        assertThat(names(new ListQuery("ORDERS", 3, 10))).isEqualTo(new Page<>(List.of("orders-3", "orders-4"), 5));
        assertThat(names(new ListQuery("ill", 0, 10))).isEqualTo(new Page<>(List.of("Bills"), 1));
        assertThat(names(new ListQuery("", 7, 10))).isEqualTo(new Page<>(List.of(), 6));
        assertThat(names(new ListQuery("", 0, 0))).isEqualTo(new Page<>(List.of(), 6));
    }

    private Page<String> names(ListQuery query) throws Exception {
        Page<Topic> page = get(topics().list(ANNA, query));
        return new Page<>(page.entries().stream().map(Topic::name).toList(), page.total());
    }

    @Test
    void configsMatchTheAdminClient() throws Exception {
        create("orders", 1);
        get(topics().alterSettings(ANNA, "orders", Map.of("retention.ms", "60000", "cleanup.policy", "compact")));
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        Config adminView = admin.describeConfigs(Set.of(resource)).all().get().get(resource);
        List<Setting> actual = get(topics().settings(ANNA, "orders"));
        assertThat(actual.stream().collect(Collectors.toMap(Setting::name, Setting::value)))
                .isEqualTo(adminView.entries().stream().collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)));
        assertThat(actual).filteredOn(setting -> setting.source().equals("TOPIC_CONFIG")).extracting(Setting::name)
                .containsExactly("cleanup.policy", "retention.ms");
        assertThat(audit.messages()).hasSize(2).last().asString()
                .isEqualTo("IncrementalAlterConfigs" + BY_ANNA + "done \"topic orders: cleanup.policy, retention.ms\"");
        Map<String, String> toDefault = new java.util.HashMap<>();
        toDefault.put("retention.ms", null);
        get(topics().alterSettings(ANNA, "orders", toDefault));
        assertThat(get(topics().settings(ANNA, "orders"))).filteredOn(setting -> setting.name().equals("retention.ms"))
                .extracting(Setting::value).containsExactly("604800000");
    }

    @Test
    void partitionsAreAdded() throws Exception {
        create("orders", 1);
        get(topics().addPartitions(ANNA, "orders", 4));
        assertThat(admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders").partitions()).hasSize(4);
        assertThat(audit.messages()).last().isEqualTo("CreatePartitions" + BY_ANNA + "done \"orders to 4\"");
    }

    /** The reasons in the messages are those of the exceptions that Kafka's client throws. */
    @Test
    void aFailureHasKafkasErrorAndMessage() throws Exception {
        create("orders", 2);
        OperationException exists = assertFails(topics().create(ANNA, new NewTopic("orders", 1, 1, Map.of())), "TOPIC_ALREADY_EXISTS",
                "Topic orders can't be created: Topic 'orders' already exists.");
        assertThat(exists.code()).isEqualTo(Errors.TOPIC_ALREADY_EXISTS.code());
        assertThat(exists.retriable()).isFalse();
        assertThat(audit.messages()).last().isEqualTo("CreateTopics" + BY_ANNA + "TOPIC_ALREADY_EXISTS \"orders\"");
        Throwable adminError = catchThrowable(() ->
                admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(1))).all().get());
        assertFails(topics().addPartitions(ANNA, "orders", 1), "INVALID_PARTITIONS",
                "The partition count of topic orders can't be increased to 1: " + adminError.getCause().getMessage());
        assertFails(topics().create(ANNA, new NewTopic("bills", 1, 65_537, Map.of())), "INVALID_REPLICATION_FACTOR",
                "Topic bills can't be created: The replication factor 65537 is out of range");
        assertFails(topics().electLeader(ANNA, "orders", 0, false), "ELECTION_NOT_NEEDED",
                "No leader can be elected for partition orders-0: " + Errors.ELECTION_NOT_NEEDED.message());
        assertFails(topics().delete(ANNA, "bills"), "UNKNOWN_TOPIC_OR_PARTITION",
                "Topic bills can't be deleted: " + Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
    }

    @Test
    void lineBreaksInANameAreEscapedInTheAuditLog() {
        assertFails(topics().delete(ANNA, "a\nINFO CreateTopics by User:eve: done \"b\"\u2028"), "UNKNOWN_TOPIC_OR_PARTITION",
                "Topic a\nINFO CreateTopics by User:eve: done \"b\"\u2028 can't be deleted: " + Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
        assertThat(audit.messages()).containsExactly("DeleteTopics" + BY_ANNA
                + "UNKNOWN_TOPIC_OR_PARTITION \"a\\nINFO CreateTopics by User:eve: done \\\"b\\\"\\u2028\"");
    }

    /** All topic names of one large request are logged, split across several lines so that the line length is bounded. */
    @Test
    void changesByKafkaClientsAreAudited() throws Exception {
        admin.createTopics(IntStream.range(0, 101)
                .mapToObj(i -> new org.apache.kafka.clients.admin.NewTopic("t" + i, 1, (short) 1)).toList()).all().get();
        assertThat(audit.messages()).hasSize(2).allMatch(line -> line.matches(
                "CreateTopics by User:ANONYMOUS from 127\\.0\\.0\\.1 through PLAINTEXT, client \"adminclient-\\d+\": done \"t.*"));
        assertThat(String.join(", ", audit.messages()).split("\"t\\d+\"", -1)).hasSize(102);
        admin.describeTopics(List.of("t1")).allTopicNames().get();
        admin.listOffsets(Map.of(new TopicPartition("t1", 0), org.apache.kafka.clients.admin.OffsetSpec.latest())).all().get();
        assertThat(audit.messages()).as("read-only requests are not audited").hasSize(2);
    }
}
