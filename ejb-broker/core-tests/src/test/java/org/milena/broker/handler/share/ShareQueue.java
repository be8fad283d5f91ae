package org.milena.broker.handler.share;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.broker.network.WireClient;
import org.milena.broker.share.SharePartitionStatistics;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** A new topic whose partition is led by the given broker, and a share group of the same name that starts at offset 0. */
final class ShareQueue {

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    final String name = "queue-" + NUMBERS.incrementAndGet();
    final TopicPartition partition = new TopicPartition(name, 0);
    final Uuid topicId;
    private final EmbeddedBroker broker;
    private final Admin admin;

    /** @param configs of the group, as key, value, key, value */
    ShareQueue(EmbeddedBroker broker, Admin admin, String... configs) throws Exception {
        this.broker = broker;
        this.admin = admin;
        topicId = admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(broker.broker().config().get().nodeId()))))).topicId(name).get();
        Wait.until("the partition is led", () -> broker.broker().replicas().led(name, 0) != null);
        for (int i = 0; i < configs.length; i += 2) {
            configure(configs[i], configs[i + 1]);
        }
        resetTo(0);
    }

    void configure(String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    void resetTo(long offset) throws Exception {
        admin.alterShareGroupOffsets(name, Map.of(partition, offset)).all().get();
    }

    ShareWire member() throws IOException {
        return new ShareWire(broker.port(), name, topicId);
    }

    /** Appends one batch of records with values of this size. */
    void append(int count, int size) throws IOException {
        append(Compression.NONE, IntStream.range(0, count).mapToObj(i -> new SimpleRecord(new byte[size])).toArray(SimpleRecord[]::new));
    }

    void append(Compression compression, SimpleRecord... records) throws IOException {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(60_000);
        request.topicData().add(new ProduceRequestData.TopicProduceData().setName(name).setPartitionData(List.of(
                new ProduceRequestData.PartitionProduceData().setRecords(MemoryRecords.withRecords(compression, records)))));
        try (WireClient wire = new WireClient(broker.port())) {
            var response = (ProduceResponseData) wire.call(ApiKeys.PRODUCE, 12, request);
            if (response.responses().iterator().next().partitionResponses().get(0).errorCode() != 0) {
                throw new AssertionError(response.toString());
            }
        }
    }

    SharePartitionStatistics statistics() {
        return broker.broker().sharePartitions().statistics().stream().filter(each -> each.groupId().equals(name)).findAny().orElseThrow();
    }

    /** The durable start offset. */
    long startOffset() throws Exception {
        return admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(name).get().get(partition).startOffset();
    }

    /** Waits for so many records in partition 0 of a topic. */
    static List<ConsumerRecord<String, String>> read(EmbeddedBroker broker, String topic, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(broker.properties("auto.offset.reset", "earliest", "fetch.max.wait.ms", "10"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Wait.until(count + " records are in " + topic, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return records.size() >= count;
            });
        }
        return records;
    }
}
