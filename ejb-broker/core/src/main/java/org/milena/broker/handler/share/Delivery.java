package org.milena.broker.handler.share;

import org.milena.broker.log.LogRead;
import org.milena.broker.share.Acquisition;
import org.milena.broker.share.SharePartition;

/** The records that a fetch has acquired in one partition. They must be either sent or {@linkplain #cancel cancelled}. */
record Delivery(PartitionId id, SharePartition share, Acquisition acquisition, LogRead batches) {

    void cancel() {
        batches.release();
        share.undo(acquisition);
    }
}
