package org.milena.tests.faults;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/** Injects faults into a cluster, repairs them, and counts them. */
final class FaultInjector {

    private final Nodes nodes;
    private final int nodeCount;
    private final Admin admin;
    private final Random random;
    private final Workloads loads;
    private final Map<Fault, Integer> injected = new EnumMap<>(Fault.class);

    /** @param loads the workloads, which must make progress while one node or one node's disk is unavailable */
    FaultInjector(Nodes nodes, int nodeCount, Admin admin, Random random, Workloads loads) {
        this.nodes = nodes;
        this.nodeCount = nodeCount;
        this.admin = admin;
        this.random = random;
        this.loads = loads;
    }

    /** Returns how often each fault has been injected. */
    Map<Fault, Integer> injected() {
        return injected;
    }

    void inject(Fault fault) throws Exception {
        sleepUpTo(1000); // Inject the fault at a random moment.
        int node = 1 + random.nextInt(nodeCount);
        System.out.println("ClusterFaultsTest: " + fault);
        switch (fault) {
            case KILL_LEADER -> killAndRestart(leader());
            case KILL_FOLLOWER -> killAndRestart(1 + leader() % nodeCount);
            case KILL_CONTROLLER -> killAndRestart(Cluster.get(admin.describeCluster().controller()).id());
            case KILL_ALL -> {
                for (int each = 1; each <= nodeCount; each++) {
                    nodes.kill(each);
                }
                nodes.start(1, 2, 3);
            }
            case RESTART -> {
                nodes.stop(node);
                nodes.start(node);
            }
            case HANG -> {
                nodes.hang(node);
                sleepUpTo(9000); // The broker may or may not be fenced in this time.
                nodes.resume(node);
            }
            case DATABASE_AWAY -> databaseOutage();
            case SPLIT, SPLIT_BETWEEN_NODES, SPLIT_WITH_DATABASE, SPLIT_OF_ALL -> split(fault, node);
            case ONE_WAY_SPLIT -> {
                nodes.dropPackets(String.valueOf(node), List.of("database", String.valueOf(1 + node % nodeCount)).get(random.nextInt(2)));
                sleepUpTo(15_000);
                nodes.heal();
            }
            case FULL_DISK -> {
                int leader = leader();
                nodes.disk(leader, "fill");
                loads.awaitProgress();
                nodes.disk(leader, "free");
            }
            case BROKEN_DISK -> {
                int leader = leader();
                nodes.disk(leader, "fail");
                loads.awaitProgress();
                nodes.kill(leader);
                nodes.disk(leader, "replace");
                nodes.start(leader);
            }
            default -> throw new AssertionError(fault);
        }
        injected.merge(fault, 1, Integer::sum);
    }

    private int leader() {
        return Wait.forValue("a leader of t-0",
                () -> Cluster.get(admin.describeTopics(List.of("t")).allTopicNames()).get("t").partitions().get(0).leader(), Objects::nonNull).id();
    }

    private void killAndRestart(int node) throws Exception {
        nodes.kill(node);
        loads.awaitProgress();
        nodes.start(node);
    }

    /** Partitions the network. The clients are on the database's side, and must make progress if two connected nodes remain on that side. */
    private void split(Fault fault, int node) throws Exception {
        String isolated = String.valueOf(node);
        String second = String.valueOf(1 + node % nodeCount);
        String third = String.valueOf(1 + (node + 1) % nodeCount);
        disconnect(isolated, second, third);
        switch (fault) {
            case SPLIT -> disconnect("database", isolated);
            case SPLIT_WITH_DATABASE -> disconnect("database", second, third);
            case SPLIT_OF_ALL -> disconnect(second, third);
            default -> { }
        }
        if (fault == Fault.SPLIT || fault == Fault.SPLIT_BETWEEN_NODES) {
            loads.awaitProgress();
        } else {
            sleepUpTo(20_000);
        }
        nodes.heal();
    }

    private void disconnect(String one, String... others) throws Exception {
        for (String other : others) {
            nodes.dropPackets(one, other);
            nodes.dropPackets(other, one);
        }
    }

    private void databaseOutage() throws Exception {
        Wait.until("full ISRs, which cannot change without the database", ExternalProcess.PATIENCE, () -> allIsrsAreFull(admin));
        nodes.setDatabaseRunning(false);
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        do {
            loads.awaitProgressWithoutDatabase();
        } while (System.nanoTime() - end < 0);
        nodes.setDatabaseRunning(true);
    }

    static boolean allIsrsAreFull(Admin admin) {
        Set<String> topics = Cluster.get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        return Cluster.get(admin.describeTopics(topics).allTopicNames()).values().stream().flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.isr().size() == partition.replicas().size());
    }

    private void sleepUpTo(int maxMs) throws InterruptedException, IOException {
        TimeUnit.MILLISECONDS.sleep(random.nextInt(maxMs));
    }
}
