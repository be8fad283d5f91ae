package org.milena.broker.health;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.StopCheck;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.PartitionNames;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.StartupCatchUp;

/**
 * The readiness of a member of a cluster. It is unready while it is fenced, while it is cut off so that it can serve none of the partitions it
 * leads, and until it has caught up after being offline. The state of other brokers, of their partitions and of the metadata database never makes it
 * unready: an orchestrator would remove all brokers at once.
 */
public final class MemberHealth implements ClusterHealth {

    private final ReplicaManager replicas;
    private final HeartbeatStatus heartbeats;
    private final UnwritablePartitions unwritable;
    private final StopCheck stopCheck;
    private final StandbyWatch standby;
    private final StartupCatchUp catchUp;

    public MemberHealth(ReplicaManager replicas, HeartbeatStatus heartbeats, UnwritablePartitions unwritable, StopCheck stopCheck,
                        StandbyWatch standby) {
        this.replicas = replicas;
        this.heartbeats = heartbeats;
        this.unwritable = unwritable;
        this.stopCheck = stopCheck;
        this.standby = standby;
        this.catchUp = new StartupCatchUp(replicas);
    }

    @Override
    public void register(BrokerStatus status) {
        status.addReadiness(CHECK, this::check);
        status.setStopCheck(stopCheck);
    }

    @Override
    public SynchronousStandby standby() {
        return standby.standby();
    }

    @Override
    public boolean isOnlyReplica(PartitionImage partition) {
        return partition.reassignment().originalReplicas(partition.replicas()).equals(List.of(replicas.broker()));
    }

    @Override
    public Optional<String> heartbeatFailure() {
        return heartbeats.failure();
    }

    @Override
    public List<UnwritablePartition> unwritable() {
        return unwritable.all();
    }

    @Override
    public List<TopicPartition> catchingUp() {
        return catchUp.update();
    }

    /** See {@link StartupCatchUp#rejoined}. */
    public void rejoined(MetadataImage before) {
        catchUp.rejoined(before);
    }

    private Check check() {
        int self = replicas.broker();
        if (heartbeats.isSuperseded()) {
            return Check.down("Another process has registered as broker " + self + ", or this one was restored from a "
                    + "snapshot, so it is fenced. Give each application server its own node.id, and restart this one.");
        }
        MetadataImage image = replicas.metadata();
        if (image.brokers().stream().noneMatch(broker -> broker.id() == self)) {
            return Check.down("Broker " + self + " is fenced: it is still joining the cluster, or it reaches no other broker. "
                    + "If this lasts, check the network between the brokers and their advertised.listeners.");
        }
        Collection<Partition> led = replicas.partitions();
        if (!led.isEmpty() && led.stream().noneMatch(Partition::isLeading)) {
            return Check.down("Broker " + self + " serves none of its partitions: its heartbeats do not reach the metadata database, and no "
                    + "follower fetches from it. Check its connection to the database.");
        }
        List<TopicPartition> behind = catchingUp();
        return behind.isEmpty() ? Check.up(details(image))
                : Check.down("Broker " + self + " is catching up after it was offline. Do not stop another broker yet. Replicas not yet in the ISR: "
                        + PartitionNames.of(behind));
    }

    private Map<String, String> details(MetadataImage image) {
        Map<String, String> details = new TreeMap<>(Map.of("active brokers", String.valueOf(image.brokers().size())));
        long offline = image.topicsById().values().stream().flatMap(topic -> topic.partitions().stream()).filter(each -> each.leader() < 0).count();
        List<UnwritablePartition> blocked = unwritable();
        if (!blocked.isEmpty()) { // They include the offline ones.
            details.put(Check.WARNING, UnwritablePartitions.describe(blocked));
        } else if (offline > 0) {
            details.put(Check.WARNING, "Partitions of the cluster without a leader: " + offline);
        }
        return details;
    }
}
