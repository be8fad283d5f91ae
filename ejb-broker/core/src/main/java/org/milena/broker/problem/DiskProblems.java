package org.milena.broker.problem;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.resource.DiskSpaceGuard;

/** The log directories that are full, nearly full or filling up. */
public final class DiskProblems implements ProblemFinder {

    private static final double MIN_FREE_FRACTION = 0.15;
    /** A disk is also nearly full below this multiple of the reserve, because the fraction of a small disk may be less than the reserve. */
    private static final int RESERVE_MULTIPLE = 3;
    private static final long FILLING_HORIZON_MS = Duration.ofHours(4).toMillis();

    private final Supplier<List<Disk>> disks;
    private final Supplier<List<DiskSpaceGuard.State>> space;
    private final LongSupplier reserve;
    private final Map<String, Trend> freeBytes = new HashMap<>();

    /**
     * @param disks   visits every log, so samples read {@code space} instead
     * @param reserve {@code milena.log.dir.min.free}
     */
    public DiskProblems(Supplier<List<Disk>> disks, Supplier<List<DiskSpaceGuard.State>> space, LongSupplier reserve) {
        this.disks = disks;
        this.space = space;
        this.reserve = reserve;
    }

    @Override
    public void sample(long nowMs) {
        space.get().stream().filter(state -> state.usableBytes() >= 0)
                .forEach(state -> trend(state.path().toString()).add(state.usableBytes(), nowMs));
    }

    private Trend trend(String directory) {
        return freeBytes.computeIfAbsent(directory, any -> new Trend(Duration.ofHours(1), Duration.ofMinutes(30)));
    }

    @Override
    public Stream<BrokerProblem> problems(long nowMs) {
        return disks.get().stream().flatMap(disk -> problems(disk).map(problem -> problem.withSubject(disk.path())));
    }

    private Stream<BrokerProblem> problems(Disk disk) {
        if (disk.full()) {
            return Stream.of(lackOfSpace(Kind.DISK_FULL, disk));
        }
        if (disk.problem() != null) {
            return Stream.of(); // it is offline, which HealthProblems reports
        }
        return Stream.concat(isNearlyFull(disk) ? Stream.of(lackOfSpace(Kind.DISK_LOW, disk)) : Stream.of(), filling(disk).stream());
    }

    private BrokerProblem lackOfSpace(Kind kind, Disk disk) {
        return BrokerProblem.of(kind).withAmount(disk.usableBytes()).withLimit(reserve.getAsLong());
    }

    private boolean isNearlyFull(Disk disk) {
        boolean isKnown = disk.totalBytes() > 0 && disk.usableBytes() >= 0;
        return isKnown && (disk.usableBytes() < disk.totalBytes() * MIN_FREE_FRACTION || disk.usableBytes() / RESERVE_MULTIPLE < reserve.getAsLong());
    }

    private Optional<BrokerProblem> filling(Disk disk) {
        double bytesPerMs = -trend(disk.path()).slope().orElse(0);
        return disk.usableBytes() < bytesPerMs * FILLING_HORIZON_MS && bytesPerMs > 0
                ? Optional.of(BrokerProblem.of(Kind.DISK_FILLING).withAmount((long) (disk.usableBytes() / bytesPerMs))) : Optional.empty();
    }
}
