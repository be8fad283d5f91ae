package org.milena.connector.ra;

import java.util.List;
import java.util.Map;
import org.milena.client.Branch;
import org.milena.client.ClientException;
import org.milena.client.GroupOffset;
import org.milena.client.PartitionFeed;
import org.milena.client.RecordLock;

/** How a group records that a delivery has succeeded: by a committed offset, or by an acknowledgement. */
sealed interface Progress {

    /** Records it when the branch commits. */
    void addTo(Branch branch) throws ClientException;

    /** Records it without a transaction. */
    void commit() throws ClientException;

    /** The offset of a consumer group after the delivered records. */
    record Offset(PartitionFeed feed, GroupOffset next) implements Progress {

        @Override
        public void addTo(Branch branch) throws ClientException {
            branch.sendOffsetsOnCommit(feed.member(), Map.of(feed.topicPartition(), next));
        }

        @Override
        public void commit() throws ClientException {
            feed.commit(next);
        }
    }

    /**
     * The acceptance of a share group's records.
     *
     * @param backoffMs the pause before a redelivery, if the branch rolls back after it was prepared
     */
    record Acceptance(List<RecordLock> locks, int backoffMs) implements Progress {

        @Override
        public void addTo(Branch branch) throws ClientException {
            branch.acknowledge(locks, backoffMs);
        }

        @Override
        public void commit() {
            locks.forEach(RecordLock::accept);
        }
    }
}
