package org.milena.sql.engine.catalog;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.Shape.Sample;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sample of a topic's newest committed keys and values, oldest first and without nulls.
 *
 * @param keyPartitions the partition of each key
 */
public record RecentRecords(List<Sample> keys, List<Integer> keyPartitions, List<Sample> values) {

    static final RecentRecords NONE = new RecentRecords(List.of(), List.of(), List.of());

    private static final Logger LOG = LoggerFactory.getLogger(RecentRecords.class);
    private static final int MAX_RECORDS = 500;
    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_PARTITIONS = 20;
    private static final int WIDENING = 32;
    private static final int OLDEST_PER_PARTITION = MAX_RECORDS / MAX_PARTITIONS;
    private static final int OLDEST_BYTES_PER_PARTITION = 32 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration OLDEST_TIMEOUT = Duration.ofSeconds(15);

    /** Returns a consumer of committed records that belongs to no group and creates no topic. */
    public static Consumer<byte[], byte[]> consumer(Connection connection) {
        return consumer(connection.properties());
    }

    private static Consumer<byte[], byte[]> consumer(Properties properties) {
        properties.putAll(Map.of("isolation.level", "read_committed", "allow.auto.create.topics", "false", "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", "20", "fetch.max.bytes", Integer.toString(MAX_BYTES), "enable.metrics.push", "false"));
        return new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    public static RecentRecords read(Connection connection, List<TopicPartition> all) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (Consumer<byte[], byte[]> consumer = consumer(connection)) {
            consumer.assign(all);
            Map<TopicPartition, Long> starts = consumer.beginningOffsets(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            List<TopicPartition> partitions = all.stream().filter(partition -> ends.get(partition) > starts.get(partition))
                    .limit(MAX_PARTITIONS).toList();
            long longest = partitions.stream().mapToLong(partition -> ends.get(partition) - starts.get(partition)).max().orElse(0);
            // The last offsets can be tombstones, aborted records and transaction markers.
            for (long window = MAX_RECORDS / Math.max(1, partitions.size()); ; window *= WIDENING) {
                consumer.assign(partitions);
                for (TopicPartition partition : partitions) {
                    consumer.seek(partition, Math.max(starts.get(partition), ends.get(partition) - window));
                }
                RecentRecords sample = of(poll(consumer, ends, deadline));
                if (!sample.values.isEmpty() || window >= longest) {
                    return sample;
                }
            }
        }
    }

    /**
     * Returns a sample of the other end of the topic: the first records that each partition still has. It leaves out those that cannot be read now,
     * because they may be in a bucket that the statement does not need.
     */
    static RecentRecords oldest(Connection connection, List<TopicPartition> all) {
        long deadline = System.nanoTime() + OLDEST_TIMEOUT.toNanos();
        Properties properties = connection.properties();
        properties.put("max.partition.fetch.bytes", Integer.toString(OLDEST_BYTES_PER_PARTITION));
        List<ConsumerRecord<byte[], byte[]>> first = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = consumer(properties)) {
            consumer.assign(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            Set<TopicPartition> unread = all.stream().filter(each -> ends.get(each) > 0).limit(MAX_PARTITIONS).collect(Collectors.toSet());
            while (!unread.isEmpty() && System.nanoTime() - deadline < 0) {
                consumer.assign(unread);
                ConsumerRecords<byte[], byte[]> polled = consumer.poll(Duration.ofMillis(50));
                polled.partitions().forEach(partition -> polled.records(partition).stream().limit(OLDEST_PER_PARTITION).forEach(first::add));
                unread.removeIf(partition -> polled.partitions().contains(partition) || consumer.position(partition) >= ends.get(partition));
            }
        } catch (InterruptException e) {
            throw e;
        } catch (KafkaException e) {
            LOG.debug("The oldest records of {} cannot be read, so a statement may lack its warnings about them", all, e);
        }
        return of(first);
    }

    /** Returns the values at offset 0 of the partitions, oldest first. */
    static List<Sample> firstValues(Connection connection, List<TopicPartition> all) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        List<ConsumerRecord<byte[], byte[]>> first = new ArrayList<>();
        try (Consumer<byte[], byte[]> consumer = consumer(connection)) {
            consumer.assign(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            for (TopicPartition partition : all.stream().filter(each -> ends.get(each) > 0).limit(MAX_PARTITIONS).toList()) {
                consumer.assign(List.of(partition));
                consumer.seekToBeginning(List.of(partition));
                poll(consumer, Map.of(partition, 1L), deadline).stream().filter(record -> record.offset() == 0).forEach(first::add);
            }
        }
        return of(first).values();
    }

    private static List<ConsumerRecord<byte[], byte[]>> poll(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, long deadline) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        Set<TopicPartition> unfinished = new HashSet<>(consumer.assignment());
        long bytes = 0;
        while (!unfinished.isEmpty() && records.size() < MAX_RECORDS && bytes < MAX_BYTES) {
            if (System.nanoTime() - deadline > 0) {
                throw new TimeoutException("its newest records were not read within " + TIMEOUT.toSeconds() + " seconds");
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(50))) {
                if (record.value() != null || records.isEmpty()) {
                    records.add(record);
                    bytes += Math.max(0, record.serializedKeySize()) + Math.max(0, record.serializedValueSize());
                }
            }
            if (unfinished.removeIf(partition -> consumer.position(partition) >= ends.get(partition))) {
                consumer.assign(unfinished);
            }
        }
        return records;
    }

    private static RecentRecords of(List<ConsumerRecord<byte[], byte[]>> records) {
        RecentRecords sample = new RecentRecords(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        records.sort(Comparator.<ConsumerRecord<byte[], byte[]>>comparingLong(ConsumerRecord::timestamp).thenComparing(ConsumerRecord::partition));
        for (ConsumerRecord<byte[], byte[]> record : records) {
            add(sample.keys, record.key(), record.headers().lastHeader(RecordPart.KEY.headerName()));
            if (record.key() != null) {
                sample.keyPartitions.add(record.partition());
            }
            add(sample.values, record.value(), record.headers().lastHeader(RecordPart.VALUE.headerName()));
        }
        return sample;
    }

    private static void add(List<Sample> samples, byte[] content, Header schemaHeader) {
        if (content != null) {
            samples.add(new Sample(content, schemaHeader == null ? null : schemaHeader.value()));
        }
    }
}
