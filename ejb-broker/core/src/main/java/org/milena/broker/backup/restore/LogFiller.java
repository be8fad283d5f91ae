package org.milena.broker.backup.restore;

import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.ReplicaStart;

/** Appends the records of a recovery point to logs, as a follower would. What a log already has is skipped, so a step can be repeated. */
final class LogFiller implements RecordSource.Sink {

    /** Bounds what a crash makes the next attempt read again. */
    private static final long CHECKPOINT_BYTES = 1L << 30;

    private final Snapshot point;
    private final Map<PartitionId, PartitionLog> logs;
    private final Runnable checkpoint;
    private final Findings accepted;
    private final RestoreContext.Listener listener;
    private long unflushedBytes;

    /** @param accepted the damage that the restore goes around */
    LogFiller(Snapshot point, Map<PartitionId, PartitionLog> logs, Runnable checkpoint, Findings accepted, RestoreContext.Listener listener) {
        this.accepted = accepted;
        this.listener = listener;
        this.point = point;
        this.logs = logs;
        this.checkpoint = checkpoint;
    }

    @Override
    public void start(PartitionId partition, ByteBuffer replicaStart) {
        PartitionLog log = logs.get(partition);
        RemoteTier.of(log).orElseThrow().skipTo(ReplicaStart.read(replicaStart), log.logEndOffset());
    }

    @Override
    public void records(Run run, ByteBuffer batches) {
        PartitionLog log = logs.get(run.partition());
        long logStart = point.copy(run.partition()).logStartOffset();
        if (log.logEndOffset() < run.from() && run.from() <= logStart) {
            log.restartAt(Math.min(logStart, batches.getLong(batches.position())));
        }
        boolean followsGap = log.logEndOffset() < run.from() && run.from() > logStart;
        GapBridge bridge = followsGap ? bridge(run.partition()) : null;
        int position = 0;
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (bridge != null && bridge.canEndAt(batch.baseOffset())) {
                bridge.endAt(batch.baseOffset());
                bridge = null;
            }
            if (bridge != null) {
                listener.message(log.topicPartition() + ": offsets " + batch.baseOffset() + " to " + batch.lastOffset()
                        + " are lost too, because the gap before them is too short to end its transactions");
            } else if (batch.lastOffset() >= log.logEndOffset()) {
                boolean fits = batches.limit() - position <= log.config().segmentBytes();
                log.append(batches.slice(position, fits ? batches.limit() - position : batch.sizeInBytes()), AppendOrigin.REPLICATION, 0);
                if (fits) {
                    break;
                }
            }
            position += batch.sizeInBytes();
        }
        unflushedBytes += batches.limit();
        if (unflushedBytes >= CHECKPOINT_BYTES) {
            unflushedBytes = 0;
            checkpoint.run();
        }
    }

    private GapBridge bridge(PartitionId partition) {
        PartitionLog log = logs.get(partition);
        if (accepted.losses.stream().noneMatch(loss -> loss.partition().equals(log.topicPartition()))) {
            throw Verification.lacks(point, partition, log.logEndOffset());
        }
        if (log.logEndOffset() < point.copy(partition).logStartOffset()) {
            log.restartAt(point.copy(partition).logStartOffset());
        }
        return new GapBridge(log, listener);
    }

    /** Gives each log the start offset of the point, and checks its end. */
    void finish() {
        logs.forEach((partition, log) -> {
            Copy copy = point.copy(partition);
            if (log.logEndOffset() < copy.endOffset() && copy.logStartOffset() == copy.endOffset()) {
                log.restartAt(copy.endOffset());
            }
            if (log.logEndOffset() < copy.endOffset()) {
                bridge(partition).endAt(copy.endOffset());
            }
            if (log.logEndOffset() != copy.endOffset()) {
                throw Verification.lacks(point, partition, log.logEndOffset());
            }
            RemoteTier tier = RemoteTier.of(log).orElseThrow();
            tier.advanceLogStart(copy.logStartOffset());
            tier.deleteBelowLogStart();
            if (copy.hasRemoteRecords() && copy.isComplete() && !accepted.lackingTieredObjects.contains(partition)) {
                tier.deleteUploaded(copy.remote()::endOffset, false);
            }
        });
    }
}
