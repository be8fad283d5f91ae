package org.milena.broker.faults;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A cursor over the batches or records in the segment files of one replica. The replica's broker may be running or stopped. */
final class ReplicaLogReader implements Closeable {

    private static final String SEGMENT_FILE_PATTERN = "\\d{20}\\.log";

    private final int node;
    private final long start;
    private final long end;
    private final Deque<Path> segments = new ArrayDeque<>();
    private FileRecords currentSegment;
    private Iterator<? extends RecordBatch> batches = Collections.emptyIterator();
    private RecordBatch batch;
    /** The records of the current batch; null until {@link #nextRecord} is called. */
    private Iterator<Record> records;
    private Record record;

    /** Starts at the batch that contains offset {@code start}, or else at the next batch, and ends before offset {@code end}. */
    ReplicaLogReader(int node, Path logDir, TopicPartition partition, long start, long end) throws IOException {
        this.node = node;
        this.start = start;
        this.end = end;
        try (Stream<Path> files = Files.list(logDir.resolve(partition.toString()))) {
            files.filter(file -> file.getFileName().toString().matches(SEGMENT_FILE_PATTERN)).sorted().forEach(segments::add);
        }
        nextBatch();
    }

    /** Returns the id of the broker that holds this replica. */
    int node() {
        return node;
    }

    /** Returns the current batch, or null after the last one. */
    RecordBatch batch() {
        return batch;
    }

    /** Returns a copy of the current batch's bytes. */
    ByteBuffer bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
        batch.writeTo(bytes);
        return bytes.flip();
    }

    /** Returns the record that {@link #nextRecord} has advanced to, or null after the last one. */
    Record record() {
        return record;
    }

    /** Advances to the next record, or to the first one on the first call. Do not mix this method with calls of {@link #nextBatch}. */
    void nextRecord() throws IOException {
        while (batch != null && (records == null || !records.hasNext())) {
            if (records != null) {
                nextBatch();
            }
            records = batch == null ? null : batch.iterator();
        }
        record = batch == null ? null : records.next();
    }

    /** Advances to the next batch. */
    void nextBatch() throws IOException {
        do {
            while (!batches.hasNext() && !segments.isEmpty()) {
                close();
                currentSegment = FileRecords.open(segments.remove().toFile(), false);
                batches = currentSegment.batches().iterator();
            }
            batch = batches.hasNext() ? batches.next() : null;
        } while (batch != null && batch.lastOffset() < start);
        if (batch != null && batch.baseOffset() >= end) {
            batch = null;
        }
    }

    @Override
    public void close() throws IOException {
        if (currentSegment != null) {
            currentSegment.close();
        }
    }
}
