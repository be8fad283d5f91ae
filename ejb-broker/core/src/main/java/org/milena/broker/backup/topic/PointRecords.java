package org.milena.broker.backup.topic;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.ChainReader;
import org.milena.broker.backup.restore.RecordSource;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.backup.restore.Verification;
import org.milena.broker.log.RestoredBatches;
import org.milena.broker.remote.RemoteRecords;

/**
 * Reads partitions of a recovery point in bounded memory, and checks that no record is missing. It blocks, and is used by one thread at a time.
 *
 * @param checkWanted is called often, and throws to end a read
 */
record PointRecords(BackupBucket bucket, Snapshot point, Runnable checkWanted) implements RestoreContext.Listener {

    /**
     * @param fromOffsets of the wanted partitions
     * @param receiver    gets each partition's batches in order, and may change them. The first ones may lie before the offset
     */
    void read(Map<PartitionId, Long> fromOffsets, BiConsumer<PartitionId, ByteBuffer> receiver) {
        read(fromOffsets, 1, receiver);
    }

    /** @param fromNumber the chain's earlier points have no wanted records */
    void read(Map<PartitionId, Long> fromOffsets, long fromNumber, BiConsumer<PartitionId, ByteBuffer> receiver) {
        Map<PartitionId, Long> next = new HashMap<>();
        fromOffsets.forEach((partition, from) -> {
            Copy copy = point.copy(partition);
            readTiered(partition, Math.max(from, copy.logStartOffset()), copy.firstOffset(), receiver);
            if (Math.max(from, copy.firstOffset()) < copy.endOffset()) {
                next.put(partition, Math.max(from, copy.firstOffset()));
            }
        });
        if (next.isEmpty()) {
            return;
        }
        long firstNumber = next.keySet().stream().mapToLong(partition -> point.copy(partition).since()).min().orElseThrow();
        new ChainReader(bucket, this).read(point, Map.copyOf(next), Math.max(firstNumber, fromNumber), new RecordSource.Sink() {
            @Override
            public void start(PartitionId partition, ByteBuffer replicaStart) {
                throw new IllegalStateException("No records were requested below the first run of " + partition);
            }

            @Override
            public void records(Run run, ByteBuffer batches) {
                long expected = next.put(run.partition(), run.end());
                if (run.from() > expected) {
                    throw Verification.lacks(point, run.partition(), expected);
                }
                receiver.accept(run.partition(), batches);
            }
        });
        next.forEach((partition, end) -> {
            if (end != point.copy(partition).endOffset()) {
                throw Verification.lacks(point, partition, end);
            }
        });
    }

    private void readTiered(PartitionId partition, long from, long end, BiConsumer<PartitionId, ByteBuffer> receiver) {
        if (from >= end) {
            return;
        }
        RemoteRecords records = await(Verification.remoteRecords(bucket, point, partition));
        if (records.logStartOffset() > from || records.endOffset() < end) {
            throw Verification.lacks(point, partition, records.logStartOffset() > from ? from : records.endOffset());
        }
        long offset = from;
        while (offset < end) {
            RemoteRecords.Segment segment = await(records.segmentAt(bucket.store(), offset));
            offset = Math.min(end, segment.endOffset());
            for (RemoteRecords.Chunk chunk : segment.chunks()) {
                checkWanted.run();
                receiver.accept(partition, RestoredBatches.decided(await(chunk.content().get()), segment.aborted(), offset));
            }
        }
    }

    @Override
    public void message(String text) {
    }

    @Override
    public void progress(long bytes, long totalBytes) {
        checkWanted.run();
    }
}
