package org.milena.broker.backup.restore;

import java.nio.ByteBuffer;
import java.util.Map;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;

/** Delivers the records of partitions up to a recovery point: from the bucket, or from a standby's file. */
public interface RecordSource {

    /** Receives a partition's start, if it needs one, and then its runs in the order of their offsets. The buffers are verified. */
    interface Sink {

        void start(PartitionId partition, ByteBuffer replicaStart);

        void records(Run run, ByteBuffer batches);
    }

    /**
     * @param fromOffsets of the wanted partitions: the offset below which the sink has their records
     * @param fromNumber  no earlier point of the chain has any of the wanted records
     */
    void read(Snapshot target, Map<PartitionId, Long> fromOffsets, long fromNumber, Sink sink);
}
