package org.milena.broker.log.clean;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.milena.broker.log.CleanableLog;
import org.milena.broker.log.CleanableSegment;
import org.milena.broker.log.CleanedSegment;
import org.milena.broker.log.Disk;

/** One compaction of one log: first the newest offset of every dirty key, then segment group by group into new files. */
final class Cleaning {
    private final Disk disk;
    private final CleaningPlan plan;
    private final CleanableLog log;
    private final OffsetMap offsets;
    private final CleanerSettings settings;
    private final Throttle throttle;
    private final BufferSupplier codecBuffers = BufferSupplier.create();
    private final SegmentBatches reader;
    private final byte[] piece = new byte[RecordStream.SCRATCH_BYTES];
    private final ByteBuffer out;
    /** The base offsets of the segments that have been checked. */
    private final Set<Long> verified = new HashSet<>();

    Cleaning(Disk disk, CleaningPlan plan, OffsetMap offsets, CleanerSettings settings, Throttle throttle) {
        this.disk = disk;
        this.plan = plan;
        this.log = plan.log();
        this.offsets = offsets;
        this.settings = settings;
        this.throttle = throttle;
        this.reader = new SegmentBatches(Math.max(1024, settings.ioBufferSize() / 2), throttle);
        this.out = ByteBuffer.allocate(Math.max(1024, settings.ioBufferSize() / 2));
    }

    /** The log was closed, deleted or changed under the cleaning; nothing is lost, the next round starts over. */
    static final class Abandoned extends RuntimeException {
        Abandoned(String why) {
            super(why, null, false, false);
        }
    }

    /** @return the first offset that is not clean now */
    long run(long nowMs) throws IOException, InterruptedException {
        mapDirtyKeys();
        long end = offsets.latestOffset() + 1;
        List<List<CleanableSegment>> groups = plan.groups(end);
        CleanedTransactions transactions = new CleanedTransactions(log.abortedTransactions(0, plan.firstUncleanable()));
        for (List<CleanableSegment> group : groups) {
            clean(group, transactions, nowMs);
        }
        return Math.max(end, plan.firstDirty());
    }

    private void mapDirtyKeys() throws IOException, InterruptedException {
        offsets.clear();
        List<CleanableSegment> dirty = plan.dirtySegments();
        if (dirty.isEmpty()) {
            throw new Abandoned("retention has already deleted its dirty segments");
        }
        CleanedTransactions transactions = new CleanedTransactions(log.abortedTransactions(dirty.get(0).baseOffset(), plan.firstUncleanable()));
        for (int i = 0; i < dirty.size(); i++) {
            verify(dirty.get(i));
            boolean whole = reader.read(dirty.get(i), batches -> {
                ensureWanted();
                for (RecordBatch batch : batches.batches()) {
                    if (!mapKeys(batch, transactions)) {
                        return -1;
                    }
                }
                return batches.sizeInBytes();
            });
            if (!whole) {
                return;
            }
            offsets.updateLatestOffset(plan.endOf(dirty, i) - 1);
        }
    }

    private void verify(CleanableSegment segment) throws IOException, InterruptedException {
        if (verified.add(segment.baseOffset())) {
            throttle.account(segment.verify());
        }
    }

    /** False when the map is full; the batch then counts as not read. */
    private boolean mapKeys(RecordBatch batch, CleanedTransactions transactions) throws IOException {
        if (batch.isControlBatch()) {
            transactions.isObsolete(batch);
        } else if (!transactions.isAborted(batch) && batch.lastOffset() >= plan.firstDirty()) {
            boolean mapped = batch.magic() < RecordBatch.MAGIC_VALUE_V2 ? mapOldRecords(batch) : mapRecords((DefaultRecordBatch) batch);
            if (!mapped) {
                return false;
            }
        }
        if (batch.lastOffset() >= plan.firstDirty()) {
            offsets.updateLatestOffset(batch.lastOffset());
        }
        return true;
    }

    private boolean mapRecords(DefaultRecordBatch batch) throws IOException {
        try (RecordStream records = new RecordStream(batch, codecBuffers, piece)) {
            while (records.next()) {
                if (records.offset() >= plan.firstDirty() && records.readKey(offsets)) {
                    if (offsets.isFull()) {
                        return false;
                    }
                    offsets.put(records.offset());
                }
            }
        }
        return true;
    }

    private boolean mapOldRecords(RecordBatch batch) {
        try (CloseableIterator<Record> records = batch.streamingIterator(codecBuffers)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.hasKey() && record.offset() >= plan.firstDirty()) {
                    if (offsets.isFull()) {
                        return false;
                    }
                    offsets.put(record.key(), record.offset());
                }
            }
        }
        return true;
    }

    private void clean(List<CleanableSegment> group, CleanedTransactions transactions, long nowMs) throws IOException, InterruptedException {
        long base = group.get(0).baseOffset();
        Map<Long, CleanableLog.LastRecord> producers = log.activeProducers();
        RetentionFilter retention = new RetentionFilter(offsets, transactions, producers, plan.firstUncleanable(), nowMs,
            log.config().deleteRetentionMs(), log::isFullyReplicated);
        BatchFilter filter = new BatchFilter(retention, offsets, codecBuffers, piece);
        CleanedSegmentWriter writer = new CleanedSegmentWriter(disk, log.directory(), base, log.config().indexIntervalBytes());
        CleanedSegment cleaned;
        try {
            transactions.retainInto(writer::append);
            for (CleanableSegment segment : group) {
                verify(segment);
                reader.read(segment, batches -> copy(batches, filter, writer));
            }
            cleaned = writer.finish();
            ensureWanted();
        } catch (IOException | InterruptedException | RuntimeException e) {
            discard(writer, e);
            throw e;
        }
        if (!log.replace(group, cleaned)) {
            writer.discard();
            throw new Abandoned("its segments changed during the compaction");
        }
    }

    private static void discard(CleanedSegmentWriter writer, Exception cause) {
        try {
            writer.discard();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    private int copy(MemoryRecords batches, BatchFilter filter, CleanedSegmentWriter writer) throws IOException, InterruptedException {
        ensureWanted();
        ByteBufferOutputStream retained = new ByteBufferOutputStream(out.clear());
        filter.copy(batches, retained);
        if (retained.position() > 0) {
            throttle.account(retained.position());
            writer.append(retained.buffer().flip());
        }
        return batches.sizeInBytes();
    }

    private void ensureWanted() {
        if (!log.isOpen()) {
            throw new Abandoned("it was closed");
        }
        if (!log.config().cleanupCompact()) {
            throw new Abandoned("its cleanup.policy no longer includes compact");
        }
    }
}
