package org.milena.web.alerts;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.broker.testing.Tiering;

/** The states of brokers, replicas, log directories and the metadata database in a cluster. */
final class ClusterScenes {

    private ClusterScenes() {
    }

    static List<AlertScene<Cluster>> quick() {
        return List.of(new AlertScene<>("a stopped broker and full disks", Duration.ZERO, Duration.ZERO, brokerAndDisks()),
                new AlertScene<>("no database and no controller", Duration.ZERO, Duration.ZERO, database()));
    }

    /** These restart several brokers, or wait for ten seconds. */
    static List<AlertScene<Cluster>> slow() {
        return List.of(new AlertScene<>("a failed disk", Duration.ZERO, Duration.ZERO, List.of(failedDisk())),
                new AlertScene<>("no standby", Duration.ZERO, Duration.ZERO, List.of(noStandby())),
                new AlertScene<>("a throttled follower", Duration.ZERO, Duration.ZERO, List.of(stalledFollower())),
                new AlertScene<>("an unclean election", Duration.ZERO, Duration.ofHours(25), List.of(uncleanElection())));
    }

    private static State<Cluster> state(String rule, String labels, String overview) {
        return State.of(Cluster.class, rule, labels, overview);
    }

    private static List<State<Cluster>> brokerAndDisks() {
        return List.of(
                state("MilenaBrokerDown", "instance=\"3\"", "Broker 3 is offline").enter(cluster -> cluster.brokers.stop(3))
                        .leave(cluster -> cluster.brokers.start(3)),
                state("MilenaBrokerFenced", "", "Broker 3 is offline"),
                state("MilenaOfflinePartitions", "", "Offline partitions \\(1\\).*single-0").prepare(cluster -> cluster.create("single", List.of(3))),
                state("MilenaUnderMinIsrPartitions", "", "below min.insync.replicas.*pair-0")
                        .prepare(cluster -> cluster.create("pair", List.of(1, 3))),
                state("MilenaUnderReplicatedPartitions", "", "Under-replicated partitions \\(1\\): pair-0"),
                disk("MilenaDiskSpaceLow", "a", 0.14, "^Log directory .*logs-2a on broker 2 has only"),
                disk("MilenaLogDirectoryNotWritable", "b", 0, "Producers cannot write: log directory .*logs-2b on broker 2"));
    }

    private static State<Cluster> disk(String rule, String name, double free, String overview) {
        return state(rule, "directory=~\".*logs-2" + name + "\"", overview).enter(cluster -> cluster.disks.setFree(cluster.logDir(2, name), free))
                .leave(cluster -> cluster.disks.setFree(cluster.logDir(2, name), SimulatedDisks.NORMALLY_FREE));
    }

    private static List<State<Cluster>> database() {
        AtomicInteger controller = new AtomicInteger();
        return List.of(
                state("MilenaMetadataDatabaseUnavailable", "", "The metadata database is unavailable to brokers \\d, \\d\\..*Connection refused")
                        .enter(cluster -> cluster.brokers.failStoreWith(new IllegalStateException("Connection refused")))
                        .leave(cluster -> cluster.brokers.failStoreWith(null)),
                state("MilenaControllerCountNotOne", "", "No active controller responds").enter(cluster -> {
                    controller.set(cluster.console().metadata().image().controllerId());
                    cluster.brokers.kill(controller.get());
                }).leave(cluster -> cluster.brokers.start(controller.get())),
                state("MilenaPartitionsUnwritable", "", "^wide-0 cannot take writes with acks=all .* broker \\d,? does not respond")
                        .prepare(cluster -> cluster.create("wide", List.of(1, 2, 3))));
    }

    private static State<Cluster> noStandby() {
        return state("MilenaMetadataDatabaseWithoutStandby", "", "has no synchronous standby")
                .enter(cluster -> List.of(1, 2, 3).forEach(id -> cluster.brokers.storeOf(id).setStandby(SynchronousStandby.MISSING)))
                .leave(cluster -> List.of(1, 2, 3).forEach(id -> cluster.brokers.storeOf(id).setStandby(SynchronousStandby.PRESENT)));
    }

    private static State<Cluster> failedDisk() {
        return state("MilenaLogDirectoryOffline", "instance=\"2\"", "Log directory .* on broker 2 is offline.*Input/output error")
                .prepare(cluster -> cluster.create("written", List.of(1, 2, 3))).enter(cluster -> {
                    cluster.disks.failWrites(Tiering.log(cluster.brokers.broker(2), Clients.partition("written")).directory().path());
                    cluster.clients.send("written", 1, 1);
                }).leave(cluster -> {
                    cluster.brokers.stop(2);
                    cluster.disks.failWrites(null);
                    cluster.brokers.start(2);
                });
    }

    private static State<Cluster> stalledFollower() {
        String rate = "follower.replication.throttled.rate";
        return state("MilenaReplicasStalled", "instance=\"3\"", "The follower of throttled-0 on broker 3 has made no progress")
                .prepare(cluster -> cluster.create("throttled", List.of(1, 2, 3), "follower.replication.throttled.replicas", "*")).enter(cluster -> {
                    cluster.brokers.awaitInSync();
                    cluster.clients.configure(Type.BROKER, "", Map.of(rate, "1"));
                    cluster.brokers.stop(3);
                    for (int i = 0; i < 5; i++) {
                        cluster.clients.send("throttled", 1, 2_000);
                    }
                    cluster.brokers.start(3);
                }).leave(cluster -> cluster.clients.configure(Type.BROKER, "", Map.of(rate, "1000000000")));
    }

    private static State<Cluster> uncleanElection() {
        return state("MilenaUncleanLeaderElection", "", "Unclean leader elections by broker \\d: 1").prepare(cluster ->
                cluster.create("risky", List.of(2, 3), "unclean.leader.election.enable", "true", "min.insync.replicas", "1")).enter(cluster -> {
                    cluster.brokers.awaitInSync();
                    cluster.brokers.stop(3);
                    cluster.clients.send("risky", 1, 1);
                    cluster.brokers.stop(2);
                    cluster.brokers.start(3);
                }).leave(cluster -> cluster.brokers.start(2));
    }
}
