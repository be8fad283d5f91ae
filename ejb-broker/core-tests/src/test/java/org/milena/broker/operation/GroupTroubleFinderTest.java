package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.MissedRecords;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.GroupOperations.StuckGroup;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.LagHistory.Sample;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.operation.lag.PartitionWatch;
import org.milena.testing.Wait;

/** Tests the detection of stalled groups, groups that an open transaction blocks, and records that were deleted before they were read. */
class GroupTroubleFinderTest extends OperationsFixture {

    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    private void produce(String topic, int records, long ageMs) throws Exception {
        get(operations().topics().create(ANNA, new NewTopic(topic, 1, 1, Map.of())));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() - ageMs, "key", "value")).get();
            }
        }
    }

    /** Returns a consumer that has joined the group and committed {@code offset}. It remains a member until it is closed. */
    private KafkaConsumer<String, String> join(String group, String topic, long offset) {
        Properties properties = broker.properties();
        properties.putAll(Map.of("group.id", group, "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        while (consumer.assignment().isEmpty()) {
            consumer.poll(Duration.ofMillis(50));
        }
        consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)));
        return consumer;
    }

    private void commitAndLeave(String group, String topic, long offset) {
        join(group, topic, offset).close();
    }

    /** Stall detection counts samples rather than elapsed time, so the test does not have to wait. */
    private void sampleFiveMinutes() throws Exception {
        for (int i = 0; i < PartitionWatch.STALL_SAMPLES + 2; i++) {
            get(operations().lagSampler().sample());
        }
    }

    private List<StuckGroup> stuck(NameLimits limits) throws Exception {
        return get(operations().groups().troubles(ANNA, limits)).stuck();
    }

    @Test
    void onlyAnActiveGroupWhoseOffsetDoesNotAdvanceIsStuck() throws Exception {
        produce("orders", 20, HOUR_MS);
        get(operations().groups().setOffsets(ANNA, "never-joined", List.of(new NewOffset("orders", 0, 0)), Members.NEW_GROUP));
        commitAndLeave("reader", "orders", 20);
        try (KafkaConsumer<String, String> member = join("shop", "orders", 18)) {
            assertThat(stuck(NameLimits.NONE)).as("old record timestamps do not indicate a stall").isEmpty();
            sampleFiveMinutes();

            assertThat(stuck(NameLimits.NONE)).extracting(StuckGroup::group).containsExactly("shop");
            assertThat(stuck(new NameLimits(topic -> true, group -> !group.equals("shop")))).isEmpty();
            assertThat(stuck(new NameLimits(topic -> !topic.equals("orders"), group -> true))).isEmpty();
            assertThat(get(operations().groups().lagHistories(ANNA, List.of("shop"))).get(0).samples()).last().extracting(Sample::lag).isEqualTo(2L);

            member.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(19)));
            assertThat(stuck(NameLimits.NONE)).as("before the next sample").isEmpty();
        }
    }

    @Test
    void markersAndAbortedRecordsAreNotLagAndAnOpenTransactionBlocksTheGroup() throws Exception {
        produce("orders", 0, 0);
        try (KafkaProducer<String, String> producer =
                     new KafkaProducer<>(broker.properties("transactional.id", "open"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "committed")).get();
            producer.commitTransaction();
            awaitLastStableOffset(2);
            try (KafkaConsumer<String, String> member = join("shop", "orders", 1)) {
                assertThat(progress()).isEqualTo(new Progress("orders", 0, 1, 0, 2, Duration.ZERO));
                assertThat(progress().lag()).isZero();

                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", 0, System.currentTimeMillis() + HOUR_MS, "key", "from the future")).get();
                sampleFiveMinutes();
                assertThat(progress()).matches(progress -> progress.held() && progress.lag() == 2);
                assertThat(stuck(NameLimits.NONE)).isEmpty();

                producer.abortTransaction();
                awaitLastStableOffset(4);
                assertThat(progress()).isEqualTo(new Progress("orders", 0, 1, 0, 4, Duration.ZERO));

                producer.beginTransaction();
                producer.sendOffsetsToTransaction(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(4)), member.groupMetadata());
                get(operations().lagSampler().sample());
                assertThat(get(operations().groups().lagHistories(ANNA, List.of("shop"))).get(0).pending()).extracting(PendingOffset::topic)
                        .containsExactly("orders");
                producer.abortTransaction();
            }
        }
    }

    private Progress progress() throws Exception {
        return get(operations().groups().progress(ANNA, "shop")).get(0);
    }

    /** The EndTxn response reaches the producer before the marker is written to the partition. */
    private void awaitLastStableOffset(long offset) throws Exception {
        Wait.forValue("the marker", () -> get(operations().records().offsets(ANNA, "orders", 0)), offsets -> offsets.stableEnd() == offset);
    }

    @Test
    void recordsDeletedBeforeAGroupReadThemAreReported() throws Exception {
        produce("orders", 9, 0);
        commitAndLeave("shop", "orders", 2);
        commitAndLeave("fast", "orders", 7);
        commitAndLeave("at-a-marker-perhaps", "orders", 6);
        get(operations().groups().setOffsets(ANNA, "notes", List.of(new NewOffset("orders", 0, 0)), Members.NEW_GROUP));
        get(operations().records().deleteBefore(ANNA, "orders", 0, 7));

        assertThat(get(operations().groups().troubles(ANNA, NameLimits.NONE)))
                .isEqualTo(new Troubles(List.of(), List.of(new MissedRecords("shop", "orders", 5))));
        assertThat(get(operations().groups().troubles(ANNA, new NameLimits(topic -> false, group -> true))).missed()).isEmpty();
    }
}
