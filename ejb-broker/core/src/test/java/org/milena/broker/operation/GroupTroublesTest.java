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
import org.milena.broker.api.operation.GroupOperations.StuckGroup;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.testing.Wait;

/** Groups that somebody should look at, among those that nobody uses any more. */
class GroupTroublesTest extends OperationsFixture {

    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    private void produce(String topic, int records, long ageMs) throws Exception {
        get(operations().topics().create(ANNA, new NewTopic(topic, 1, 1, Map.of())));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() - ageMs, "key", "value")).get();
            }
        }
    }

    /** A member that reads, commits an offset and ends, as one does that fails at the next record. */
    private void readTo(String group, String topic, long offset) {
        Properties properties = broker.properties();
        properties.putAll(Map.of("group.id", group, "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (consumer.assignment().isEmpty()) {
                consumer.poll(Duration.ofMillis(50));
            }
            consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)));
        }
    }

    @Test
    void aGroupWhoseMembersEndAtARecordIsFoundAmongThoseThatNobodyUses() throws Exception {
        produce("orders", 20, HOUR_MS);
        produce("news", 3, 0);
        for (int i = 0; i < Troubles.MOST + 1; i++) {
            get(operations().groups().setOffsets(ANNA, "left-behind-" + i, List.of(new NewOffset("orders", 0, 0)), Members.NEW_GROUP));
        }
        readTo("shop", "orders", 19);
        readTo("reader", "orders", 20);
        readTo("newsletter", "news", 1);

        Troubles troubles = get(operations().groups().troubles(ANNA, NameLimits.NONE));

        assertThat(troubles.stuck()).extracting(StuckGroup::group).containsExactly("shop");
        assertThat(troubles.stuck().get(0).waited()).isBetween(Duration.ofHours(1), Duration.ofHours(2));
        assertThat(troubles.missed()).isEmpty();
        assertThat(get(operations().groups().troubles(ANNA, new NameLimits(topic -> true, group -> !group.equals("shop")))).stuck()).isEmpty();
        assertThat(get(operations().groups().troubles(ANNA, new NameLimits(topic -> !topic.equals("orders"), group -> true))).stuck()).isEmpty();
    }

    @Test
    void aGroupThatWaitsForATransactionToEndIsNotStuckAtARecord() throws Exception {
        produce("orders", 2, HOUR_MS);
        readTo("shop", "orders", 2);
        Properties properties = broker.properties();
        properties.put("transactional.id", "open");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", 0, System.currentTimeMillis() - HOUR_MS, "key", "value")).get();
            assertThat(get(operations().groups().progress(ANNA, "shop"))).allMatch(progress -> progress.held() && progress.lag() == 1);
            assertThat(get(operations().groups().troubles(ANNA, NameLimits.NONE)).stuck()).isEmpty();
            producer.commitTransaction();
            awaitStuckGroup("shop");
        }
    }

    /** A producer hears of the decision before it stands in the partitions. */
    private void awaitStuckGroup(String group) throws Exception {
        List<StuckGroup> stuck = Wait.forValue("a stuck group", () -> get(operations().groups().troubles(ANNA, NameLimits.NONE)).stuck(),
                groups -> !groups.isEmpty());
        assertThat(stuck).extracting(StuckGroup::group).containsExactly(group);
    }

    @Test
    void recordsThatWereDeletedBeforeAGroupHadReadThemAreTold() throws Exception {
        produce("orders", 9, 0);
        readTo("shop", "orders", 2);
        readTo("fast", "orders", 7);
        get(operations().groups().setOffsets(ANNA, "notes", List.of(new NewOffset("orders", 0, 0)), Members.NEW_GROUP));
        get(operations().records().deleteBefore(ANNA, "orders", 0, 7));

        assertThat(get(operations().groups().troubles(ANNA, NameLimits.NONE)))
                .isEqualTo(new Troubles(List.of(), List.of(new MissedRecords("shop", "orders", 5))));
        assertThat(get(operations().groups().troubles(ANNA, new NameLimits(topic -> false, group -> true))).missed()).isEmpty();
    }
}
