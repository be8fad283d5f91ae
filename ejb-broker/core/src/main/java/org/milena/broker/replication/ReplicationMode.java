package org.milena.broker.replication;

import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;

/** What {@link ReplicaManager} does differently on a standalone broker and in a cluster. */
sealed interface ReplicationMode {

    /** Starts fetching a partition from its leader. */
    void startFetching(FollowedPartition partition);

    void stopFetching(FollowedPartition partition);

    /** False if a log that this broker cannot find may be in an offline log directory, with no other record of it. */
    boolean allOnline();

    /** This broker's log directories hold everything, and it follows no partition. */
    record Standalone(LogManager logs) implements ReplicationMode {

        @Override
        public void startFetching(FollowedPartition partition) {
            throw new IllegalStateException("A standalone broker cannot follow " + partition.topicPartition());
        }

        @Override
        public void stopFetching(FollowedPartition partition) {
            // no fetcher was started
        }

        @Override
        public boolean allOnline() {
            return logs.directories().stream().allMatch(LogDirectory::online);
        }
    }

    /** Other brokers have replicas, and the metadata outlives this broker's disks. */
    record Clustered(ReplicaFetchers fetchers) implements ReplicationMode {

        @Override
        public void startFetching(FollowedPartition partition) {
            fetchers.addPartition(partition);
        }

        @Override
        public void stopFetching(FollowedPartition partition) {
            fetchers.removePartition(partition);
        }

        @Override
        public boolean allOnline() {
            return true;
        }
    }
}
