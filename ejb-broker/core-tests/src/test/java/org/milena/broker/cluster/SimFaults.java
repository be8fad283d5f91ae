package org.milena.broker.cluster;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImages;

/**
 * Injects random faults into a simulated cluster, and repairs them. A fault that loses data is skipped if the cluster does not guarantee to survive
 * it in its current state, so a violated {@link Invariant} points to a bug. The exception is the known limit of metadata rollbacks that
 * {@code docs/internals/protocol-rules.md} describes.
 *
 * <p>The test calls {@link #step} between the steps of its workload, and {@link #repairAll} before it checks that the cluster recovers.
 */
final class SimFaults {

    /** The kinds of fault. {@link SimFaults#step} draws them by ordinal, so adding or reordering constants changes the history of every seed. */
    enum Fault {
        /** The process is killed; the page cache survives. */
        KILL,
        /** The machine loses power, and with it some of the unflushed writes. */
        POWER_CUT,
        /** The process is killed, and its disk is replaced with an empty one. */
        DISK_LOST,
        /** The process is paused. */
        HANG,
        /** A controlled shutdown begins, and the process ends cleanly within two seconds, whether or not its partitions have new leaders. */
        STOP,
        /** The process is killed if it is running, and its log directory is restored from an earlier backup or snapshot. */
        RESTORED,
        /** The process is killed, and its directory of the workload's first partition is deleted. */
        PARTITION_REMOVED,
        /** Messages from the broker to one other broker are dropped. */
        ONE_WAY_CUT,
        /** Messages between the broker and all other brokers are dropped. */
        ISOLATION,
        /** Some messages from and to the broker are delayed. */
        DELAYS,
        /** Some messages from and to the broker are delivered twice. */
        DUPLICATES,
        /** The broker cannot reach the metadata store. */
        STORE_UNREACHABLE,
        /** Two of the broker's calls to the metadata store, or their responses, are delayed. */
        STORE_LATE,
        /** The broker's next partition update is committed in the metadata store, but the response is lost. */
        STORE_ANSWER_LOST,
        /** The metadata store fails over to a standby that lacks the latest commits. */
        STORE_GOES_BACK
    }

    /** The minimum time between two refreshes of {@link #standby}. */
    private static final long STANDBY_REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A broker recognises a restored snapshot of its disk as outdated once this many heartbeats have followed the snapshot. */
    private static final int HEARTBEATS_SINCE_SNAPSHOT = 8;

    private static final Path LOGS = Path.of("/logs");

    /** A copy of a broker's disk, and the broker's heartbeat count when the copy was taken. */
    private record Backup(SimulatedDisk disk, long heartbeats) {
    }

    /** How often each fault has been injected. */
    final Map<Fault, Integer> injectedCounts = new EnumMap<>(Fault.class);

    private final SimCluster cluster;
    private final Random random;
    private final int minIsr;
    private final boolean storeMayRollBack;
    private final LongConsumer runWorkload;
    private final Map<SimNode, Backup> backups = new HashMap<>();
    /** Whether a broker has lost records since all replicas were last in sync. */
    private boolean hasUnrepairedLoss;
    /** A recent copy of the metadata store, to which {@link Fault#STORE_GOES_BACK} rolls it back. Null unless rollbacks are enabled. */
    private InMemoryMetadataStore standby;
    private long standbyRefreshedNanos;

    /**
     * @param minIsr           the cluster's {@code min.insync.replicas}; faults that lose records are injected only if it is 2
     * @param storeMayRollBack enables {@link Fault#STORE_GOES_BACK}, and disables {@link Fault#RESTORED}
     * @param runWorkload      lets the clients send requests, and advances the time by the given milliseconds; called during faults that take time
     */
    SimFaults(SimCluster cluster, int minIsr, boolean storeMayRollBack, LongConsumer runWorkload) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.minIsr = minIsr;
        this.storeMayRollBack = storeMayRollBack;
        this.runWorkload = runWorkload;
    }

    /** Randomly injects a fault, repairs one, backs up a broker's disk, or does nothing. May advance the time. */
    void step() {
        int draw = random.nextInt(9);
        if (draw == 0) {
            inject(Fault.values()[random.nextInt(Fault.values().length)]);
        } else if (draw == 1) {
            repairOneFault();
        } else if (draw == 2 && storeMayRollBack) {
            inject(Fault.STORE_GOES_BACK);
        } else if (draw == 3 && random.nextBoolean()) {
            backups.computeIfAbsent(cluster.randomNode(), this::backUp);
        }
        if (storeMayRollBack
                && (standby == null || cluster.world.nanoTime() - standbyRefreshedNanos > STANDBY_REFRESH_NANOS && random.nextInt(3) == 0)) {
            standby = cluster.store.copy();
            standbyRefreshedNanos = cluster.world.nanoTime();
        }
    }

    private void inject(Fault fault) {
        SimNode node = cluster.randomNode();
        boolean isAllowed = switch (fault) {
            case STORE_GOES_BACK -> canRollBackStore();
            case POWER_CUT, DISK_LOST, PARTITION_REMOVED -> node.isResponsive() && mayLoseRecords();
            case RESTORED -> !storeMayRollBack && backups.containsKey(node)
                    && heartbeats(node) - backups.get(node).heartbeats > HEARTBEATS_SINCE_SNAPSHOT && mayLoseRecords();
            default -> node.isResponsive();
        };
        if (!isAllowed) {
            return;
        }
        injectedCounts.merge(fault, 1, Integer::sum);
        cluster.trace(() -> fault + " of broker " + node.id);
        switch (fault) {
            case KILL -> node.kill();
            case POWER_CUT -> {
                hasUnrepairedLoss = true;
                node.powerCut(random);
            }
            case DISK_LOST -> {
                hasUnrepairedLoss = true;
                node.loseDisk();
            }
            case HANG -> node.hang();
            case STOP -> {
                node.beginShutdown();
                runWorkload.accept(random.nextInt(2_000));
                node.shutDown();
                backups.computeIfAbsent(node, this::backUp);
            }
            case RESTORED -> restore(node, LOGS, backups.remove(node).disk);
            case PARTITION_REMOVED -> node.broker().config().get().logDirs().forEach(directory ->
                    restore(node, directory.resolve(ReplicationSimulation.PARTITIONS.get(0).toString()), new SimulatedDisk()));
            case ONE_WAY_CUT -> cluster.cut(node.id, 1 + (node.id + random.nextInt(cluster.nodes.size() - 1)) % cluster.nodes.size());
            case ISOLATION -> cluster.isolate(node.id);
            case DELAYS -> cluster.delayMessages(node.id);
            case DUPLICATES -> cluster.duplicateMessages(node.id);
            case STORE_UNREACHABLE -> node.setStoreUnreachable(true);
            case STORE_LATE -> node.delayStore(2);
            case STORE_ANSWER_LOST -> node.loseNextStoreResponse();
            case STORE_GOES_BACK -> rollBackStore();
        }
    }

    private Backup backUp(SimNode node) {
        return new Backup(node.backUp(), heartbeats(node));
    }

    private long heartbeats(SimNode node) {
        return cluster.store.view().members().stream().filter(member -> member.id() == node.id).mapToLong(Member::heartbeats).sum();
    }

    private void restore(SimNode node, Path directory, SimulatedDisk backup) {
        hasUnrepairedLoss = true;
        if (node.running()) {
            node.kill();
        }
        node.restore(directory, backup);
    }

    /** Rolls the metadata store back, and waits until the brokers have restored the lost changes. Clients keep running, but no fault is added. */
    private void rollBackStore() {
        long changeNumber = cluster.store.view().changeNumber();
        cluster.nodes.forEach(node -> node.delayStore(0));
        cluster.store.goBackTo(standby);
        for (int waits = 0; cluster.store.view().changeNumber() < changeNumber; waits++) {
            Invariant.PROGRESS.check(waits < 60, () -> "the brokers have not restored the changes that the metadata store lost");
            runWorkload.accept(100);
        }
    }

    /**
     * Whether a rollback would lose changes that the brokers can restore. The controller must know all changes; if it is unavailable, all available
     * brokers must. A rollback is also ruled out in these cases:
     *
     * <ul>
     * <li>The response to a change was lost, and the controller has not read the metadata again, so it cannot restore that change.
     * <li>The controller has only just resumed its heartbeats. After the rollback, the other brokers would consider it dead.
     * <li>A broker has only just started. It would accept the old metadata as current.
     * </ul>
     */
    private boolean canRollBackStore() {
        ClusterView view = cluster.store.view();
        SimNode controller = cluster.node(view.controller());
        List<SimNode> available = cluster.nodes.stream().filter(node -> node.isResponsive() && node.canReachStore()).toList();
        return storeMayRollBack && standby != null && standby.view().changeNumber() < view.changeNumber() && !available.isEmpty()
                && available.stream().allMatch(SimNode::isPastStartup)
                && available.stream().allMatch(node -> node.image().controllerId() == view.controller())
                && (available.contains(controller) ? controller.isKnownAlive() && hasCurrentMetadata(controller)
                        : available.stream().allMatch(this::hasCurrentMetadata));
    }

    private boolean hasCurrentMetadata(SimNode node) {
        return cluster.store.load().topics().stream().allMatch(row -> node.image().topic(row.name()) != null && node.image().topic(row.name())
                .partitions().equals(row.partitions().stream().map(MetadataImages::partition).toList()));
    }

    /**
     * Whether a broker may lose records now. Acknowledged records survive a loss on fewer than {@code min.insync.replicas} brokers. With a value of 2
     * that is one broker, so the next loss must wait until the previous one is reported to the controller and all replicas are in sync again.
     */
    private boolean mayLoseRecords() {
        hasUnrepairedLoss &= !(cluster.nodes.stream().noneMatch(SimNode::hasUnreportedLoss) && cluster.isInSync());
        return minIsr == 2 && !hasUnrepairedLoss;
    }

    private void repairOneFault() {
        List<SimNode> unresponsive = cluster.nodes.stream().filter(node -> !node.isResponsive()).toList();
        if (unresponsive.isEmpty() || random.nextInt(3) == 0) {
            repairNetwork();
        } else {
            repair(unresponsive.get(random.nextInt(unresponsive.size())));
        }
    }

    /** Ends all network faults, and lets all brokers reach the metadata store again. */
    private void repairNetwork() {
        cluster.trace(() -> "the network is mended");
        cluster.heal();
        cluster.nodes.forEach(node -> node.setStoreUnreachable(false));
    }

    private void repair(SimNode node) {
        cluster.trace(() -> "broker " + node.id + " is mended");
        if (!node.running()) {
            node.setStoreUnreachable(false);
            node.start();
        } else if (!node.isResponsive()) {
            node.resume();
        }
    }

    /** Repairs the network, cancels pending store delays, and restarts or resumes all brokers. Does not wait for the cluster to recover. */
    void repairAll() {
        repairNetwork();
        cluster.nodes.forEach(node -> node.delayStore(0));
        cluster.nodes.forEach(this::repair);
    }
}
