package org.milena.broker.ejb;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.JmsOperations.Definition;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.State;
import org.milena.jms.MilenaConnectionFactory;
import org.milena.testing.Wait;

/** What must be found in data of format 5, which release 0.4 wrote. The programs in {@link org.milena.broker.ejb.writers} describe its additions. */
abstract class Format5Contract extends Format4Contract {

    private static final Instant FIRST_HISTORY_TIME = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant LATE = Instant.parse("2400-01-01T00:00:00Z");
    private static final ListQuery ALL = new ListQuery("", 0, 100);

    Format5Contract(Fixture fixture) {
        super(fixture);
    }

    @Override
    List<String> releasedTopics() {
        return Stream.concat(super.releasedTopics().stream(), Stream.of("history", "ledger", "reminders", "overtaken", "jms--u002FAuftr--u00E4ge",
                "tasks", "tasks.DLT", "failing", "failing.DLT", "failing.DLT.DLT", "prices", "prices.DLT")).toList();
    }

    /** The offsets below 128 are in a page of the manifest. */
    @Test
    void aTieredTopicHasAllItsRecordsAndContinuesItsManifest() throws Exception {
        List<String> released = IntStream.range(122, 260).mapToObj(i -> "h" + i).toList();
        assertThat(offset("history", OffsetSpec.earliest())).isEqualTo(122);
        assertThat(offset("history", OffsetSpec.earliestLocal())).isEqualTo(259);
        assertThat(read("history")).extracting(ConsumerRecord::value).isEqualTo(released);
        assertThat(offset("history", OffsetSpec.forTimestamp(FIRST_HISTORY_TIME.plusSeconds(125 * 60 - 1).toEpochMilli()))).isEqualTo(125);

        alter(ConfigResource.Type.TOPIC, "history", "segment.ms", "1");
        // A leader with the old config would append to the release's segment, which local retention then keeps as the last one.
        Wait.until("every replica has the config", () -> brokers().all().stream()
                .allMatch(broker -> broker.logs().log(new TopicPartition("history", 0)).orElseThrow().config().segmentMs() == 1));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", brokers().bootstrap()),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("history", 0, UpgradedBrokers.START.toEpochMilli(), null, "new")).get(PATIENCE_S, SECONDS);
        }

        Wait.until("the release's last segment is only remote", () -> offset("history", OffsetSpec.earliestLocal()) >= 260);
        assertThat(read("history")).extracting(ConsumerRecord::value).isEqualTo(Stream.concat(released.stream(), Stream.of("new")).toList());
    }

    @Test
    void transactionsInTheBucketKeepTheirOutcome() throws Exception {
        assertThat(offset("ledger", OffsetSpec.earliestLocal())).isEqualTo(10);
        assertThat(read("ledger")).extracting(ConsumerRecord::value)
                .containsExactly("first 1", "first 2", "second 1", "second 2", "last 1", "last 2");
    }

    @Test
    void theObjectsOfExpiredSegmentsAndOfADeletedTopicAreDeleted() throws Exception {
        List<String> topicIds = admin().describeTopics(List.of("history", "ledger")).allTopicNames().get(PATIENCE_S, SECONDS).values().stream()
                .map(topic -> topic.topicId().toString()).toList();
        List<String> obsolete = brokers().releasedObjects().stream().filter(key -> !key.contains("/owner/"))
                .filter(key -> topicIds.stream().noneMatch(key::contains) || key.matches(".*/0*12[01]-[^/]*")).toList();
        assertThat(obsolete).anyMatch(key -> key.contains("/deleted/")).anyMatch(key -> topicIds.stream().anyMatch(key::contains));

        alter(ConfigResource.Type.BROKER, "", "milena.remote.delete.delay.ms", "0");

        Wait.untilAsserted("the deletions", () -> assertThat(obsolete).noneMatch(key -> Files.exists(brokers().bucket().resolve(key))));
    }

    private long offset(String topic, OffsetSpec spec) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin().listOffsets(Map.of(partition, spec)).partitionResult(partition).get(PATIENCE_S, SECONDS).offset();
    }

    private void alter(ConfigResource.Type type, String name, String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change))).all().get(PATIENCE_S, SECONDS);
    }

    /**
     * Of every three offsets below 450, the first was accepted, the second has become due, and the third is due in 2400. But offset 3 was
     * released into a backoff, and an operator chose to deliver offset 5. Offset 450 has the key of offset 2.
     */
    @Test
    void waitingRecordsAreDeliveredWhenTheyAreDueAndOnlyThen() {
        Map<Long, Integer> due = new HashMap<>(Map.of(3L, 2, 5L, 1));
        LongStream.range(0, 450).filter(offset -> offset % 3 == 1).forEach(offset -> due.put(offset, 1));

        assertThat(deliveryCounts("reminding", "reminders", counts -> counts.keySet().containsAll(due.keySet()))).isEqualTo(due);

        Wait.untilAsserted("the remaining records", () -> {
            List<UnfinishedRecord> waiting = get(shareGroups().unfinishedRecords(ADMIN, "reminding", new PartitionName("reminders", 0), 0, 1000))
                    .records();
            assertThat(waiting).filteredOn(record -> record.offset() < 450).hasSize(149).allSatisfy(record -> {
                assertThat(record.offset() % 3).isEqualTo(2);
                assertThat(record.state()).isEqualTo(State.DELAYED);
                assertThat(record.due()).isEqualTo(LATE.plusSeconds(record.offset()));
            });
            assertThat(waiting).filteredOn(record -> record.offset() >= 450).extracting(UnfinishedRecord::offset, UnfinishedRecord::state)
                    .containsExactly(tuple(450L, State.WAITING_FOR_KEY), tuple(451L, State.INVALID_TIME));
        });
    }

    @Test
    void aShareGroupKeepsItsCountOfSkippedRecords() {
        Wait.untilAsserted("the count", () -> assertThat(get(shareGroups().queueStatus(ADMIN, "slow")).skipped()).isEqualTo(3));
    }

    private ShareGroupOperations shareGroups() {
        return brokers().first().operations().shareGroups();
    }

    /** A coordinator that is loading fails an assertion, so that the caller waits for it. */
    private static <T> T get(CompletionStage<T> result) {
        assertThat(result).succeedsWithin(Duration.ofSeconds(PATIENCE_S));
        return result.toCompletableFuture().join();
    }

    @Test
    void aStreamsGroupKeepsItsTopology() throws Exception {
        assertThat(admin().describeStreamsGroups(List.of("streaming")).all().get(PATIENCE_S, SECONDS).get("streaming").subtopologies())
                .flatExtracting(StreamsGroupSubtopologyDescription::sourceTopics).containsExactly("codecs");
    }

    @Test
    void jmsDestinationsAndSubscriptionsKeepTheirDefinitions() throws Exception {
        JmsOperations jms = brokers().first().operations().jms();

        Wait.untilAsserted("the definitions", () -> {
            assertThat(get(jms.queues(ADMIN, ALL)).entries()).extracting(queue -> queue.destination().name())
                    .contains("jms/Aufträge", "tasks", "failing", "failing.DLT").doesNotContain("prices");
            assertThat(get(jms.topics(ADMIN, ALL)).entries()).flatExtracting(JmsOperations.Topic::subscriptions)
                    .extracting(JmsOperations.Subscription::definition)
                    .extracting(Definition::name, Definition::clientId, Definition::durable, Definition::shared, Definition::selector)
                    .containsExactlyInAnyOrder(tuple("europe", "Kasse 1", true, false, "region = 'eu'"), tuple("audit", null, true, true, null));
        });
        assertThat(config(ConfigResource.Type.TOPIC, "prices", "milena.retention.groups").split(",")).hasSize(2).contains("audit:jms-durable");
    }

    @Test
    void jmsMessagesKeepTheirBodiesFieldsAndProperties() throws JMSException {
        try (MilenaConnectionFactory factory = jmsFactory(); JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("jms/Aufträge"));

            Message text = receive(consumer);
            assertThat(text.getBody(String.class)).isEqualTo("Köln 5 €");
            assertThat(text.getJMSMessageID()).startsWith("ID:");
            assertThat(text.getJMSPriority()).isEqualTo(7);
            assertThat(text.getJMSExpiration() - text.getJMSTimestamp()).isEqualTo(Duration.ofDays(300 * 365).toMillis());
            assertThat(text.getJMSType()).isEqualTo("order");
            assertThat(text.getJMSCorrelationID()).isEqualTo("c-17");
            assertThat(((Queue) text.getJMSReplyTo()).getQueueName()).isEqualTo("jms/replies");
            Map<String, Object> properties = Map.of("JMSXGroupID", "고객", "region", "eu", "urgent", true, "attempt", 2, "weight", 0.5f, "serial", 9L);
            for (String name : properties.keySet()) {
                assertThat(text.getObjectProperty(name)).as(name).isEqualTo(properties.get(name));
            }

            assertThat(receive(consumer).getBody(byte[].class)).containsExactly(0, -1, 2);
            Object map = receive(consumer).getBody(Map.class);
            assertThat(map).isEqualTo(Map.of("item", "bolt", "count", 3L, "weight", 0.5f, "grade", 'A'));
            StreamMessage stream = (StreamMessage) receive(consumer);
            assertThat(List.of(stream.readObject(), stream.readObject(), stream.readObject())).containsExactly("bolt", (short) 3, Double.NaN);
            assertThat(receive(consumer).getBody(LocalDate.class)).isEqualTo(LocalDate.of(2026, 12, 31));
            assertThat(receive(consumer).getBody(Object.class)).isNull();
        }
    }

    /** The queue's first message is delayed by centuries, and its second was consumed. */
    @Test
    void jmsQueuesKeepTheirDeliveryStateAndDeadLetters() throws JMSException {
        try (MilenaConnectionFactory factory = jmsFactory(); JMSContext context = factory.createContext()) {
            JMSConsumer tasks = context.createConsumer(context.createQueue("tasks"));
            Message redelivered = receive(tasks);
            assertThat(redelivered.getBody(String.class)).isEqualTo("rolled back");
            assertThat(redelivered.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
            assertRemaining(tasks, "new");

            assertRemaining(context.createConsumer(context.createQueue("failing")));
            assertRemaining(context.createConsumer(context.createQueue("failing.DLT")), "poison");
        }
    }

    @Test
    void durableSubscriptionsKeepTheirUnconsumedMessages() throws JMSException {
        try (MilenaConnectionFactory factory = jmsFactory(); JMSContext unshared = factory.createContext();
             JMSContext shared = factory.createContext()) {
            unshared.setClientID("Kasse 1");

            assertRemaining(unshared.createDurableConsumer(unshared.createTopic("prices"), "europe", "region = 'eu'", false), "eu 2");
            assertRemaining(shared.createSharedDurableConsumer(shared.createTopic("prices"), "audit"), "eu 1", "us 1", "eu 2");
        }
    }

    private MilenaConnectionFactory jmsFactory() {
        return new MilenaConnectionFactory(brokers().bootstrap());
    }

    private static Message receive(JMSConsumer consumer) {
        Message message = consumer.receive(Wait.TIMEOUT.toMillis());
        assertThat(message).as("the next message").isNotNull();
        return message;
    }

    private static void assertRemaining(JMSConsumer consumer, String... texts) throws JMSException {
        for (String text : texts) {
            assertThat(receive(consumer).getBody(String.class)).isEqualTo(text);
        }
        assertThat(consumer.receiveNoWait()).isNull();
    }
}
