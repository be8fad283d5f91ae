package org.milena.broker.health;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.CheckNames;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** The part of a broker's health that differs between a standalone broker and a member of a cluster. Thread-safe; no method blocks. */
public interface ClusterHealth {

    /** The name of the readiness check that a member of a cluster adds. */
    String CHECK = CheckNames.CLUSTER;

    /** A standalone broker has no heartbeat, and holds the only replica of every partition. */
    ClusterHealth STANDALONE = new ClusterHealth() {
        @Override
        public void register(BrokerStatus status) {
            // it has no cluster to check
        }

        @Override
        public boolean isOnlyReplica(PartitionImage partition) {
            return true;
        }

        @Override
        public Optional<String> heartbeatFailure() {
            return Optional.empty();
        }

        @Override
        public List<UnwritablePartition> unwritable() {
            return List.of();
        }

        @Override
        public List<TopicPartition> catchingUp() {
            return List.of();
        }
    };

    /** Adds the check {@value #CHECK}, if there is a cluster. */
    void register(BrokerStatus status);

    /** Whether no other broker can serve the partition. Only then does a missing log make this broker unready. */
    boolean isOnlyReplica(PartitionImage partition);

    /** Why heartbeats do not reach the metadata database; empty while they do. */
    Optional<String> heartbeatFailure();

    /** The cluster's partitions that cannot take writes until the metadata can change again; see {@link UnwritablePartitions}. */
    List<UnwritablePartition> unwritable();

    /** The replicas that readiness still waits for. Must be called periodically, so that the end of catching up does not depend on probes. */
    List<TopicPartition> catchingUp();
}
