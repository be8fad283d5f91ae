package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Remark;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.OutboundRecord;
import org.milena.testing.Wait;

/**
 * Tests resetting the offsets of an active group whose consumer keeps failing on one record. An operator skips the record in one step, without
 * restarting the consumer.
 */
@Timeout(120)
class StuckGroupTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");
    private static final String POISON = "v2";

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("group.consumer.min.heartbeat.interval.ms", "50",
                "group.consumer.heartbeat.interval.ms", "100"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static GroupOperations groups() {
        return broker.broker().operations().groups();
    }

    private static void produce(String topic) throws Exception {
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
        try (Cluster cluster = new Cluster(Way.IN_VM.to(broker), ClientConfig.DEFAULT)) {
            new Producer(cluster).send(IntStream.range(0, 5).mapToObj(i -> OutboundRecord.to(topic).partition(0).value("v" + i)).toList());
        }
    }

    /** Shifts the group's offset by one, with the same operations as the console's dialog. */
    private static void skipPoisonRecord(String topic) throws Exception {
        List<PlannedOffset> plan = groups().planOffsets(ANNA, "g-" + topic, List.of(new PartitionName(topic, 0)), new OffsetTarget.ShiftedBy(1))
                .toCompletableFuture().get(30, TimeUnit.SECONDS);
        assertThat(plan).containsExactly(new PlannedOffset(topic, 0, 2, 3, Remark.NONE));
        assertThat(groups().setOffsets(ANNA, "g-" + topic, plan.stream().map(each -> new NewOffset(each.topic(), each.partition(), each.after()))
                .toList(),
                Members.REJOIN).toCompletableFuture().get(30, TimeUnit.SECONDS)).isEqualTo(1);
    }

    private static long committedOffset(String topic) throws Exception {
        return groups().progress(ANNA, "g-" + topic).toCompletableFuture().get(30, TimeUnit.SECONDS).get(0).offset();
    }

    private static Properties consumerConfig(String topic, String protocol, String instance) {
        Map<String, String> properties = new HashMap<>(Map.of("group.id", "g-" + topic, "group.protocol", protocol, "auto.offset.reset", "earliest",
                "enable.auto.commit", "false"));
        if (instance != null) {
            properties.put("group.instance.id", instance);
        }
        if (protocol.equals("classic")) {
            properties.put("heartbeat.interval.ms", "100");
        }
        return broker.properties(properties.entrySet().stream().flatMap(each -> java.util.stream.Stream.of(each.getKey(), each.getValue()))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"classic,", "classic,till", "consumer,", "consumer,till"})
    void aKafkaConsumerResumesWithoutARestart(String protocol, String instance) throws Exception {
        String topic = "stuck-" + protocol + "-" + instance;
        produce(topic);
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> processed = new ArrayList<>();
        int failures = 0;
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(consumerConfig(topic, protocol, instance), new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (processed.size() < 4) {
                for (ConsumerRecord<String, String> record : poll(consumer)) {
                    if (record.value().equals(POISON)) {
                        failures++;
                        seekBack(consumer, partition, record.offset());
                        break;
                    }
                    processed.add(record.value());
                }
                if (failures != 3) {
                    commit(consumer);
                    continue;
                }
                failures++;
                consumer.commitSync();
                skipPoisonRecord(topic);
                commit(consumer);
                assertThat(committedOffset(topic)).as("the consumer cannot overwrite the reset offset").isEqualTo(3);
            }
            consumer.commitSync();
        }
        assertThat(processed).containsExactly("v0", "v1", "v3", "v4");
        assertThat(committedOffset(topic)).isEqualTo(5);
    }

    /** Kafka's new consumer throws if its background thread drops a partition while the application thread collects that partition's records. */
    private static Iterable<ConsumerRecord<String, String>> poll(KafkaConsumer<String, String> consumer) {
        try {
            return consumer.poll(Duration.ofMillis(100));
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageStartingWith("No current assignment");
            return List.of();
        }
    }

    /** Kafka's new consumer may lose the partition between the poll and the seek. It then resumes from the committed offset. */
    private static void seekBack(KafkaConsumer<String, String> consumer, TopicPartition partition, long offset) {
        try {
            consumer.seek(partition, offset);
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageStartingWith("No current assignment");
        }
    }

    /** Tolerates a failed commit, as applications do: a consumer that has lost its partitions continues with its next assignment. */
    private static void commit(KafkaConsumer<String, String> consumer) {
        try {
            consumer.commitSync();
        } catch (CommitFailedException e) {
            assertThat(e).as("the next poll joins again").hasMessageFindingMatch("member|not part of an active group");
        }
    }

    /** The connector uses this client to deliver records to message-driven beans. */
    @Test
    void theConnectorsConsumerResumesWithoutARestart() throws Exception {
        produce("beans");
        try (Member member = new Member(broker, Way.IN_VM, ConsumerConfig.of("g-beans", List.of("beans")))) {
            PartitionFeed stuck = member.feed("beans-0");
            member.take("beans-0", 2);
            stuck.commit(GroupOffset.at(2), 5_000);
            skipPoisonRecord("beans");
            assertThatThrownBy(() -> stuck.commit(GroupOffset.at(2), 5_000)).isInstanceOf(ClientException.class);
            Wait.until("the partition has a new feed", () -> member.feeds.containsKey("beans-0") && member.feeds.get("beans-0") != stuck);
            assertThat(member.feed("beans-0").start().offset()).isEqualTo(3);
            assertThat(member.take("beans-0", 2)).extracting(ConsumedRecord::offset).containsExactly(3L, 4L);
            member.feed("beans-0").commit(GroupOffset.at(5), 5_000);
            assertThat(committedOffset("beans")).isEqualTo(5);
        }
    }
}
