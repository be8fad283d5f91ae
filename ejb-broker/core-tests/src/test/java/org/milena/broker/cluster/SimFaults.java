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

/** Lets faults strike a simulated cluster, as far as it promises to survive them, and mends them. */
final class SimFaults {

    /** What may go wrong. */
    enum Fault {
        KILL, POWER_CUT, DISK_LOST, HANG, STOP,
        RESTORED, PARTITION_REMOVED,
        ONE_WAY_CUT, ISOLATION, DELAYS, DUPLICATES,
        STORE_UNREACHABLE, STORE_LATE, STORE_ANSWER_LOST, STORE_GOES_BACK
    }

    /** What a failover of the database loses, at least. */
    private static final long REPLICATION_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A snapshot of a running broker is recognised as outdated once this many heartbeats have followed. */
    private static final int HEARTBEATS_SINCE_SNAPSHOT = 8;

    private static final Path LOGS = Path.of("/logs");

    private record Backup(SimulatedDisk disk, long heartbeats) {
    }

    final Map<Fault, Integer> struck = new EnumMap<>(Fault.class);

    private final SimCluster cluster;
    private final Random random;
    private final int minInSync;
    private final boolean forgets;
    private final LongConsumer goOn;
    private final Map<SimNode, Backup> backups = new HashMap<>();
    /** A broker has lost records since all replicas were in sync last. */
    private boolean anyDoubtful;
    /** The metadata store as it was a moment ago. */
    private InMemoryMetadataStore replica;
    private long replicatedNanos;

    /**
     * @param forgets whether the metadata store may go back in time
     * @param goOn    lets clients work, and so many milliseconds pass
     */
    SimFaults(SimCluster cluster, int minInSync, boolean forgets, LongConsumer goOn) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.minInSync = minInSync;
        this.forgets = forgets;
        this.goOn = goOn;
    }

    /** Now and then something breaks, or is mended. */
    void step() {
        int chance = random.nextInt(9);
        if (chance == 0) {
            strike(Fault.values()[random.nextInt(Fault.values().length)]);
        } else if (chance == 1) {
            mend();
        } else if (chance == 2 && forgets) {
            strike(Fault.STORE_GOES_BACK);
        } else if (chance == 3 && random.nextBoolean()) {
            backups.computeIfAbsent(cluster.anyNode(), this::backUp);
        }
        if (forgets && (replica == null || cluster.world.nanoTime() - replicatedNanos > REPLICATION_LAG_NANOS && random.nextInt(3) == 0)) {
            replica = cluster.store.copy();
            replicatedNanos = cluster.world.nanoTime();
        }
    }

    private void strike(Fault fault) {
        SimNode node = cluster.anyNode();
        boolean isAllowed = switch (fault) {
            case STORE_GOES_BACK -> losesChanges();
            case POWER_CUT, DISK_LOST, PARTITION_REMOVED -> node.answers() && mayLoseRecords();
            case RESTORED -> !forgets && backups.containsKey(node)
                    && heartbeats(node) - backups.get(node).heartbeats > HEARTBEATS_SINCE_SNAPSHOT && mayLoseRecords();
            default -> node.answers();
        };
        if (!isAllowed) {
            return;
        }
        struck.merge(fault, 1, Integer::sum);
        cluster.trace(() -> fault + " of broker " + node.id);
        switch (fault) {
            case KILL -> node.kill();
            case POWER_CUT -> {
                anyDoubtful = true;
                node.powerCut(random);
            }
            case DISK_LOST -> {
                anyDoubtful = true;
                node.loseDisk();
            }
            case HANG -> node.hang();
            case STOP -> {
                node.leave();
                goOn.accept(random.nextInt(2_000));
                node.shutDown();
                backups.computeIfAbsent(node, this::backUp);
            }
            case RESTORED -> restore(node, LOGS, backups.remove(node).disk);
            case PARTITION_REMOVED -> restore(node, LOGS.resolve(ReplicationSimulation.PARTITIONS.get(0).toString()), new SimulatedDisk());
            case ONE_WAY_CUT -> cluster.cut(node.id, 1 + (node.id + random.nextInt(cluster.nodes.size() - 1)) % cluster.nodes.size());
            case ISOLATION -> cluster.isolate(node.id);
            case DELAYS -> cluster.delay(node.id);
            case DUPLICATES -> cluster.duplicate(node.id);
            case STORE_UNREACHABLE -> node.cutFromStore(true);
            case STORE_LATE -> node.delayStore(2);
            case STORE_ANSWER_LOST -> node.loseNextAnswer();
            case STORE_GOES_BACK -> goBack();
        }
    }

    private Backup backUp(SimNode node) {
        return new Backup(node.backUp(), heartbeats(node));
    }

    private long heartbeats(SimNode node) {
        return cluster.store.view().members().stream().filter(member -> member.id() == node.id).mapToLong(Member::beats).sum();
    }

    private void restore(SimNode node, Path directory, SimulatedDisk backup) {
        anyDoubtful = true;
        if (node.running()) {
            node.kill();
        }
        node.restore(directory, backup);
    }

    /** No broker fails before all is put back, but clients go on. */
    private void goBack() {
        long before = cluster.store.view().changes();
        cluster.nodes.forEach(node -> node.delayStore(0));
        cluster.store.goBackTo(replica);
        for (int tenths = 0; cluster.store.view().changes() < before; tenths++) {
            Invariant.PROGRESS.check(tenths < 60, () -> "what the metadata store has forgotten is not put back");
            goOn.accept(100);
        }
    }

    /**
     * A failover of the database loses something that the controller knows; or where it is gone in the same moment, all others. What nobody knows any
     * more can't be put back. So it is with a change whose answer was lost, until the controller has read the metadata again; and with changes of a
     * controller that has just come back from a silence: with the old metadata the others take it for dead. A broker that has just started takes the
     * old metadata for new.
     */
    private boolean losesChanges() {
        ClusterView view = cluster.store.view();
        SimNode controller = cluster.node(view.controller());
        List<SimNode> here = cluster.nodes.stream().filter(node -> node.answers() && node.reachesStore()).toList();
        return forgets && replica != null && replica.view().changes() < view.changes() && !here.isEmpty()
                && here.stream().allMatch(SimNode::hasSettled)
                && here.stream().allMatch(node -> node.image().controllerId() == view.controller())
                && (here.contains(controller) ? controller.isHeard() && knowsAll(controller) : here.stream().allMatch(this::knowsAll));
    }

    private boolean knowsAll(SimNode node) {
        return cluster.store.load().topics().stream().allMatch(row -> node.image().topic(row.name()) != null && node.image().topic(row.name())
                .partitions().equals(row.partitions().stream().map(MetadataImages::partition).toList()));
    }

    /** Acknowledged records outlive losses on fewer machines than min.insync.replicas: on one, until all have caught up again. */
    private boolean mayLoseRecords() {
        anyDoubtful &= !(cluster.nodes.stream().noneMatch(SimNode::hasUnreportedLoss) && cluster.isInSync());
        return minInSync == 2 && !anyDoubtful;
    }

    private void mend() {
        List<SimNode> down = cluster.nodes.stream().filter(node -> !node.answers()).toList();
        if (down.isEmpty() || random.nextInt(3) == 0) {
            mendNetwork();
        } else {
            mend(down.get(random.nextInt(down.size())));
        }
    }

    private void mendNetwork() {
        cluster.trace(() -> "the network is mended");
        cluster.heal();
        cluster.nodes.forEach(each -> each.cutFromStore(false));
    }

    private void mend(SimNode node) {
        cluster.trace(() -> "broker " + node.id + " is mended");
        if (!node.running()) {
            node.cutFromStore(false);
            node.start();
        } else if (!node.answers()) {
            node.goOn();
        }
    }

    void mendAll() {
        mendNetwork();
        cluster.nodes.forEach(node -> node.delayStore(0));
        cluster.nodes.forEach(this::mend);
    }
}
