package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.UnwritablePartition;
import org.milena.broker.health.UnwritablePartition.Reason;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.replication.FollowedPartition;
import org.milena.broker.replication.ReplicaManager;

/** The brokers of the cluster, this broker's followers and its heartbeats. A standalone broker reports the same series, as a cluster of one. */
final class ClusterMetrics implements MultiCollector {

    private final int brokerId;
    private final ReplicaManager replicas;
    private final Supplier<List<MemberStatus>> members;
    private final ClusterHealth health;
    private final LongSupplier fetchedBytes;
    private final IntSupplier maxPartitionSeries;

    ClusterMetrics(int brokerId, ReplicaManager replicas, Supplier<List<MemberStatus>> members, ClusterHealth health, LongSupplier fetchedBytes,
                   IntSupplier maxPartitionSeries) {
        this.brokerId = brokerId;
        this.replicas = replicas;
        this.members = members;
        this.health = health;
        this.fetchedBytes = fetchedBytes;
        this.maxPartitionSeries = maxPartitionSeries;
    }

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        MetadataImage image = replicas.metadata();
        boolean isController = image.controllerId() == brokerId;
        long fenced = members.get().stream().filter(seen -> image.brokers().stream().noneMatch(active -> active.id() == seen.member().id())).count();
        out.gauge("kafka_controller_kafkacontroller_activebrokercount", "Active brokers; reported by the controller",
                isController ? image.brokers().size() : 0);
        out.gauge("kafka_controller_kafkacontroller_fencedbrokercount", "Registered brokers that are offline or starting; reported by the controller",
                isController ? fenced : 0);
        out.counter("kafka_server_brokertopicmetrics_replicationbytesin", "Bytes of record batches fetched from leaders", fetchedBytes.getAsLong());
        out.gauge("kafka_server_replicafetchermanager_maxlag", "The largest lag of a follower on this broker, in committed records",
                replicas.followed().stream().mapToLong(FollowedPartition::lag).max().orElse(0), "clientId", "Replica");
        out.gauge("milena_metadata_heartbeat_failing", "1 while this broker's heartbeats do not reach the metadata database",
                health.heartbeatFailure().isPresent() ? 1 : 0);
        out.gauge("milena_replicas_catching_up", "Replicas that have to rejoin the ISR after this broker's start before it is ready",
                health.catchingUp().size());
        out.gauge("milena_replicas_stalled", "Followers on this broker that make no progress; the log and the console give the reason",
                replicas.stalledReplicas().size());
        if (health.standby() != SynchronousStandby.UNKNOWN) {
            out.gauge("milena_metadata_synchronous_standby", "1 while the metadata database has a synchronous standby; absent if that cannot be read",
                    health.standby() == SynchronousStandby.PRESENT ? 1 : 0);
        }
        unwritable(out);
        return out.build();
    }

    private void unwritable(Snapshots out) {
        List<UnwritablePartition> all = health.unwritable();
        for (Reason reason : Reason.values()) {
            out.gauge("milena_partitions_unwritable", "Partitions of the cluster that cannot take writes because the metadata cannot change",
                    all.stream().filter(each -> each.reason() == reason).count(), "reason", reason.label());
        }
        all.stream().limit(maxPartitionSeries.getAsInt()).forEach(each -> out.gauge("milena_partition_unwritable",
                "1 for each partition that milena_partitions_unwritable counts, up to milena.metrics.partitions", 1,
                "topic", each.partition().topic(), "partition", Integer.toString(each.partition().partition()), "reason", each.reason().label()));
    }
}
