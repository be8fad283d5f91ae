package org.milena.broker.share;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.milena.broker.replication.Partition;

/** The errors that members get from a share-partition that is closed or not loaded. */
final class ShareErrors {

    private ShareErrors() {
    }

    static NotLeaderOrFollowerException notLeader(Partition partition) {
        return new NotLeaderOrFollowerException("This broker no longer leads " + partition.topicPartition() + " in epoch " + partition.leaderEpoch());
    }

    static InvalidRecordStateException noLocks() {
        return new InvalidRecordStateException("This member holds no locks in the partition. Its leader or the group's offsets may have changed.");
    }

    static ApiException acknowledgeError(ApiException closeReason) {
        return closeReason instanceof NotLeaderOrFollowerException ? closeReason : noLocks();
    }
}
