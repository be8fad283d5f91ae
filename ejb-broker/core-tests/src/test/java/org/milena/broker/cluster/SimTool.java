package org.milena.broker.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Nodes;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.backup.restore.RestoredNode;
import org.milena.broker.backup.restore.Restorer;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.backup.restore.Standby;
import org.milena.broker.log.DelegatingDisk;
import org.milena.broker.log.Disk;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.objects.ObjectStoreException;

/** The process of {@code milena restore} on one simulated machine. It may crash at any operation of its disk, and calls to the bucket may fail. */
final class SimTool {

    /** Ends the tool's step. Whatever the tool does to the disk afterwards throws it again. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    final SimNode machine;

    private final SimCluster site;
    private final Random random;
    private final Consumer<String> counter;
    /** Both are null while no process runs. */
    private RestoredNode node;
    private Standby standby;
    private long operationsLeft = Long.MAX_VALUE;
    private int failingPercent;

    SimTool(SimCluster site, SimNode machine, Consumer<String> counter) {
        this.site = site;
        this.machine = machine;
        this.random = site.random;
        this.counter = counter;
    }

    static Nodes nodesOf(SimCluster site) {
        return new Nodes(site.nodes.stream().collect(Collectors.toMap(each -> each.id, each -> "")));
    }

    /** @param sleeper advances the time */
    RestoreContext context(LogCleaner.Sleeper sleeper) {
        return new RestoreContext(machine.config(), mortalDisk(), site.world, sleeper, RestoreContext.Listener.SILENT);
    }

    private Disk mortalDisk() {
        return new DelegatingDisk(machine.disk()) {
            @Override
            public long usableSpace(Path directory) {
                return machine.space().bytes;
            }

            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                operate();
                return super.open(file, mode);
            }

            @Override
            public void createDirectories(Path directory) throws IOException {
                operate();
                super.createDirectories(directory);
            }

            @Override
            public void delete(Path path) throws IOException {
                operate();
                super.delete(path);
            }
        };
    }

    private void operate() {
        if (operationsLeft-- <= 0) {
            throw new Crash();
        }
    }

    PointFinder finder() {
        return PointFinder.open(new SimToolStore(site.bucket, () -> failingPercent > 0 && random.nextInt(100) < failingPercent), null);
    }

    RestoredNode node() {
        if (node == null) {
            node = new RestoredNode(context(site.world::advance), nodesOf(site));
        }
        return node;
    }

    Standby standby() {
        if (standby == null) {
            standby = new Standby(node());
        }
        return standby;
    }

    /** Runs a step, perhaps with a crash, a power cut or a failing bucket. Empty if one of them has ended it. */
    <T> Optional<T> withFaults(Supplier<T> step) {
        int draw = random.nextInt(4);
        operationsLeft = draw == 0 ? random.nextInt(random.nextBoolean() ? 100 : 1_000) : Long.MAX_VALUE;
        failingPercent = draw == 1 ? 5 : 0;
        machine.disk().fault((operation, file) -> operate());
        Optional<T> result = Optional.empty();
        try {
            result = Optional.of(step.get());
        } catch (ObjectStoreException e) {
            counter.accept("failed calls of tools");
        } catch (RuntimeException | Error e) {
            if (operationsLeft >= 0) {
                operationsLeft = Long.MAX_VALUE;
                failingPercent = 0;
                throw e;
            }
        }
        if (operationsLeft < 0) {
            crash();
            result = Optional.empty();
        }
        operationsLeft = Long.MAX_VALUE;
        failingPercent = 0;
        return result;
    }

    private void crash() {
        boolean losesPower = random.nextBoolean();
        machine.trace(() -> losesPower ? "the tool loses power" : "the tool is killed");
        counter.accept(losesPower ? "power cuts of tools" : "kills of tools");
        if (losesPower) {
            machine.disk().powerCut(random);
        } else {
            machine.disk().kill();
        }
        node = null;
        standby = null;
    }

    /** Repeats a command until it succeeds, the first times with faults, and ends the process. */
    Snapshot complete(Supplier<Snapshot> command) {
        Optional<Snapshot> point = Optional.empty();
        for (int attempts = random.nextInt(4); attempts > 0 && point.isEmpty(); attempts--) {
            point = withFaults(command);
        }
        Snapshot reached = point.orElseGet(command);
        exit();
        return reached;
    }

    Snapshot restore(Selection selection, boolean isRehearsal) {
        return complete(() -> new Restorer(node(), finder()).restore(selection, isRehearsal));
    }

    boolean compact() {
        try {
            return node().compact();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void exit() {
        node().close();
        node = null;
        standby = null;
    }
}
