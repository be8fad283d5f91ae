package org.milena.sql.engine.source;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.consumer.Consumer;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.TopicPartition;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.errors.TimeoutException;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.runtime.execution.SuppressRestartsException;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.utils.ProjectedRowData;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.util.IOUtils;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.engine.drop.UnreadableRecords;
import org.milena.sql.engine.format.UnreadableException;
import org.rocksdb.RocksDBException;

/** The current rows of an upsert table, which {@link #catchUp} reads from all partitions of its topic. One thread at a time uses it. */
final class TableCopy implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration STALL_LIMIT = Duration.ofMinutes(1);

    private final String topic;
    private final long maxBytes;
    private final UnreadableRecords unreadable;
    private final RecordRows rows;
    private final TopicIdentity identity;
    private final ProjectedRowData key;
    private final RowStore store;
    private final Properties client;
    private Consumer<byte[], byte[]> consumer;

    /** @param keyColumns the positions of the primary key in the rows */
    TableCopy(Scan scan, RowType rowType, int[] keyColumns, long maxBytes, UnreadableRecords unreadable) throws IOException, RocksDBException {
        this.topic = scan.layout().topic();
        this.maxBytes = maxBytes;
        this.unreadable = unreadable;
        this.rows = new RecordRows(scan);
        this.identity = new TopicIdentity(scan.connection(), topic);
        this.key = ProjectedRowData.from(keyColumns);
        this.client = scan.connection().relocatedProperties();
        // A request for the end offsets queues behind a waiting fetch.
        client.putAll(Map.of("isolation.level", "read_committed", "allow.auto.create.topics", "false", "auto.offset.reset", "earliest",
                "fetch.max.wait.ms", "5", "fetch.max.bytes", Integer.toString(4 << 20), "enable.metrics.push", "false"));
        this.store = new RowStore(new RowDataSerializer(Arrays.stream(keyColumns).mapToObj(column -> rowType.getTypeAt(column).copy(true))
                .toArray(LogicalType[]::new)), new RowDataSerializer(rowType.getChildren().stream().map(type -> type.copy(true))
                .toArray(LogicalType[]::new)));
    }

    /** Reads all records that a {@code read_committed} consumer can see now. It throws if the topic has been replaced, or stays unavailable. */
    void catchUp() throws RocksDBException {
        List<TopicPartition> partitions = identity.verify().partitions().stream().map(each -> new TopicPartition(topic, each.partition())).toList();
        if (consumer == null) {
            consumer = new KafkaConsumer<>(client, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }
        if (partitions.size() > consumer.assignment().size()) {
            consumer.assign(partitions);
        }
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        if (lag(ends) > 0) {
            readTo(ends);
            identity.verify();
            unreadable.deadLetters().flush();
            store.forgetOldDeletions();
        }
    }

    void reportWarnings(MetricGroup metrics) {
        rows.reportWarnings(metrics);
    }

    private void readTo(Map<TopicPartition, Long> ends) throws RocksDBException {
        long progressAt = System.nanoTime();
        long lag = lag(ends);
        while (lag > 0) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                apply(record, ends.size() > 1);
            }
            if (store.diskBytes() > maxBytes) {
                throw new SuppressRestartsException(new TableProblem("The stream-table join's copy of " + topic + " exceeds the limit of " + maxBytes
                        + " bytes on a query's state. Join a smaller table, or raise the limit and resume the query."));
            }
            long before = lag;
            lag = lag(ends);
            if (lag < before) {
                progressAt = System.nanoTime();
            } else if (System.nanoTime() - progressAt > STALL_LIMIT.toNanos()) {
                throw new TimeoutException("The table " + topic + " cannot be read to its end");
            }
        }
    }

    private long lag(Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().mapToLong(end -> Math.max(0, end.getValue() - consumer.position(end.getKey()))).sum();
    }

    private void apply(ConsumerRecord<byte[], byte[]> record, boolean unordered) throws RocksDBException {
        try {
            RowData row = rows.row(record);
            if (row != null) {
                store.apply(key.replaceRow(row), row, new RecordOrigin(record.partition(), record.timestamp()), unordered);
            }
        } catch (UnreadableException e) {
            unreadable.reject(record, e.getMessage());
        }
    }

    /** Returns null if the key has no row. */
    RowData get(RowData primaryKey) throws RocksDBException {
        return store.get(primaryKey);
    }

    @Override
    public void close() {
        IOUtils.closeAllQuietly(store, consumer, identity, unreadable.deadLetters());
    }
}
