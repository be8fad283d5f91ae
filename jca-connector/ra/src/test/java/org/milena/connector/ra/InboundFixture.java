package org.milena.connector.ra;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;

/** A resource adapter that feeds a bean from a broker; the bean is deployed with {@link #deploy}. */
final class InboundFixture implements AutoCloseable {

    /** Frequent heartbeats and checks for expired transactions. Sessions keep their default length, which a busy machine does not exceed. */
    static final Map<String, String> BROKER = Map.of("group.consumer.min.session.timeout.ms", "500",
            "group.consumer.min.heartbeat.interval.ms", "50", "group.consumer.heartbeat.interval.ms", "100", "num.partitions", "1",
            "transaction.abort.timed.out.transaction.cleanup.interval.ms", "100");

    /** Thrown once in place of a thread. */
    final AtomicReference<Error> refusal = new AtomicReference<>();
    final MilenaResourceAdapter adapter = new MilenaResourceAdapter(new OwnThreads() {
        @Override
        public void execute(Runnable task) {
            Error refused = refusal.getAndSet(null);
            if (refused != null) {
                throw refused;
            }
            super.execute(task);
        }
    });
    final RecordActivationSpec spec;
    private final EmbeddedBroker broker;
    private FakeEndpoints endpoints;

    InboundFixture(EmbeddedBroker broker, RecordActivationSpec spec, String topic) {
        this.broker = broker;
        this.spec = spec;
        adapter.start(new FakeServer());
        spec.setBootstrapServers(broker.bootstrap());
        spec.setGroupId("g-" + topic);
        spec.setTopics(topic);
        spec.setResourceManager("this-server");
        spec.setRetryBackoffMs("10");
        spec.setRedeliveryBackoffMs("20");
        spec.setRedeliveryBackoffMaxMs("100");
    }

    FakeEndpoints deploy(Object bean, boolean transacted) throws Exception {
        return deploy(new FakeEndpoints(bean, transacted));
    }

    FakeEndpoints deploy(FakeEndpoints beans) throws Exception {
        endpoints = beans;
        adapter.endpointActivation(beans, spec);
        return beans;
    }

    void undeploy() {
        adapter.endpointDeactivation(endpoints, spec);
    }

    /** As if the server died: nothing is finished, nothing told to the broker. Threads that are in a bean stay there. */
    void crash() throws Exception {
        adapter.clients().close();
        try (Admin admin = Admin.create(broker.properties())) { // instead of waiting for the session timeout
            admin.removeMembersFromConsumerGroup(spec.getGroupId(), new RemoveMembersFromConsumerGroupOptions()).all().get();
        }
    }

    @Override
    public void close() {
        undeploy();
        adapter.stop();
    }

    static void topic(EmbeddedBroker broker, String name, int partitions) throws Exception {
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1))).all().get();
        }
    }

    static void send(EmbeddedBroker broker, String topic, int partition, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("linger.ms", "0"), new StringSerializer(),
                new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, partition, "k", value)).get();
            }
        }
    }

    static String[] values(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> "v" + i).toArray(String[]::new);
    }

    /** So many records of the topic's first partition, as a {@code read_committed} consumer sees them. */
    static List<ConsumerRecord<String, String>> read(EmbeddedBroker broker, String topic, int count) {
        return TopicContents.committed(broker, topic).partition(0).exactly(count);
    }

    static String header(ConsumerRecord<String, String> record, String name) {
        return record.headers().lastHeader(name) == null ? null : new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    /** The group's offset and its metadata, or null. */
    static OffsetAndMetadata committed(EmbeddedBroker broker, String topic, int partition) {
        try (Admin admin = Admin.create(broker.properties())) {
            TopicContents.awaitMarkers(admin);
            return admin.listConsumerGroupOffsets("g-" + topic).partitionsToOffsetAndMetadata().get().get(new TopicPartition(topic, partition));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
