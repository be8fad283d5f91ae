package org.milena.broker.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.StopCheck;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** The part of a broker's health that differs between a standalone broker and a member of a cluster. Thread-safe; no method blocks. */
public interface ClusterHealth {

    /** The name of the readiness check that a member of a cluster adds. */
    String CHECK = CheckNames.CLUSTER;

    /** A standalone broker has no heartbeat, and holds the only replica of every partition. */
    ClusterHealth STANDALONE = new ClusterHealth() {
        @Override
        public void register(BrokerStatus status) {
            status.setStopCheck(ClusterHealth::checkStandaloneStop);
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
        public SynchronousStandby standby() {
            return SynchronousStandby.UNKNOWN;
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

    private static CompletionStage<Map<String, Check>> checkStandaloneStop(OptionalInt broker, Set<String> accepted) {
        Check check = accepted.contains(StopCheck.ALL_TOPICS) ? Check.up(Map.of())
                : Check.down("This is the only broker, so all topics are unavailable while it is stopped.");
        return CompletableFuture.completedFuture(Map.of(StopCheck.STANDALONE, check));
    }

    /** Sets the {@link StopCheck}, and adds the check {@value #CHECK} if there is a cluster. */
    void register(BrokerStatus status);

    /** Whether no other broker can serve the partition. Only then does a missing log make this broker unready. */
    boolean isOnlyReplica(PartitionImage partition);

    /** Why heartbeats do not reach the metadata database; empty while they do. */
    Optional<String> heartbeatFailure();

    /** Whether the metadata database has a synchronous standby. That is not checked for a single broker. */
    SynchronousStandby standby();

    /** The cluster's partitions that cannot take writes until the metadata can change again; see {@link UnwritablePartitions}. */
    List<UnwritablePartition> unwritable();

    /** The replicas that readiness still waits for. Must be called periodically, so that the end of catching up does not depend on probes. */
    List<TopicPartition> catchingUp();
}
