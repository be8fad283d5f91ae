package org.milena.broker.backup;

import java.util.Optional;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.replication.Partition;

/**
 * A partition as its leader has noted it during a hold.
 *
 * @param remote empty if the leader did not know its remote records
 */
record Cut(Partition partition, long logStartOffset, long highWatermark, Optional<RemoteRecords> remote, boolean hasCommittedAll) {

    /** Empty unless the leader knows what is committed. */
    static Optional<Cut> of(Partition partition, RemoteLogManager remoteLogs) {
        long highWatermark = partition.heldHighWatermark();
        if (!partition.online() || !partition.knowsCommitted() || partition.awaitsRemoteLog()) {
            return Optional.empty();
        }
        Optional<RemoteRecords> remote = remoteLogs.recordsOf(partition).filter(records -> records.endOffset() <= highWatermark);
        long start = Math.max(partition.log().logStartOffset(), remote.map(RemoteRecords::logStartOffset).orElse(0L));
        return Optional.of(new Cut(partition, Math.min(start, highWatermark), highWatermark, remote,
                highWatermark == partition.log().logEndOffset()));
    }

    static PartitionId idOf(Partition partition) {
        return new PartitionId(partition.topicId(), partition.topicPartition().partition());
    }
}
