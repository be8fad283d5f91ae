package org.milena.benchmarks.method;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Compares the two sides of a workload. They take turns in each round, and change their order for the next. The warm-up ends after a round in
 * which the JIT compilers of both sides and of the clients were quiet.
 *
 * @param firstMinute the load that each side gets before the other one has any
 */
public record Method(Duration turn, int rounds, Duration firstMinute, Duration longestWarmUp) {

    public static final Method FULL = new Method(Duration.ofSeconds(10), 5, Duration.ofMinutes(1), Duration.ofMinutes(10));
    /** Shows only that a workload runs. */
    public static final Method QUICK = new Method(Duration.ofSeconds(1), 1, Duration.ZERO, Duration.ZERO);

    private static final double QUIET_CORES = 0.05;
    private static final int MAX_ATTEMPTS = 5;
    /** The JIT compilers never become quiet if an event restarts a server. */
    private static final int EVENT_WARM_UP_ROUNDS = 2;

    /** @param isFirstLoad the servers have only just started */
    public Measurement run(Workload workload, boolean isFirstLoad, Consumer<String> progress) throws Exception {
        Map<Metric, Figure> first = isFirstLoad && workload.isLoad() && !firstMinute.isZero() ? firstMinute(workload) : Map.of();
        long startNanos = System.nanoTime();
        boolean isWarm = !workload.isLoad();
        for (int round = 0; isWarm && !longestWarmUp.isZero() && round < EVENT_WARM_UP_ROUNDS; round++) {
            turn(workload.ours(), turn);
            turn(workload.other(), turn);
        }
        while (!isWarm && System.nanoTime() - startNanos < longestWarmUp.toNanos()) {
            double ours = compilerCores(workload.ours());
            double other = compilerCores(workload.other());
            progress.accept(String.format(Locale.ROOT, "warm-up: the JIT compilers use %.2f and %.2f cores", ours, other));
            isWarm = Math.max(ours, other) < QUIET_CORES;
        }
        long warmUpSeconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);

        List<Meter> ours = new ArrayList<>();
        List<Meter> other = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            if (round % 2 == 0) {
                ours.add(fullTurn(workload, workload.ours()));
                other.add(fullTurn(workload, workload.other()));
            } else {
                other.add(fullTurn(workload, workload.other()));
                ours.add(fullTurn(workload, workload.ours()));
            }
            Metric shown = workload.metrics().get(0);
            progress.accept(String.format(Locale.ROOT, "round %d: %s %.2f and %.2f%s", round + 1, shown.label(), ours.get(round).value(shown),
                    other.get(round).value(shown), shown.unit()));
        }
        return new Measurement(warmUpSeconds, isWarm, figures(workload, ours, other), first);
    }

    /** Our side begins, so only it has cold clients too. */
    private Map<Metric, Figure> firstMinute(Workload workload) throws Exception {
        List<Meter> ours = firstTurns(workload.ours());
        List<Meter> other = firstTurns(workload.other());
        return figures(workload, ours, other);
    }

    private List<Meter> firstTurns(Side side) throws Exception {
        List<Meter> turns = new ArrayList<>();
        for (long count = firstMinute.dividedBy(turn); count > 0; count--) {
            turns.add(turn(side, turn));
        }
        return turns;
    }

    private static Map<Metric, Figure> figures(Workload workload, List<Meter> ours, List<Meter> other) {
        Map<Metric, Figure> figures = new EnumMap<>(Metric.class);
        workload.metrics().forEach(metric -> figures.put(metric, new Figure(values(ours, metric), values(other, metric))));
        return figures;
    }

    private static List<Double> values(List<Meter> turns, Metric metric) {
        return turns.stream().map(meter -> Math.round(meter.value(metric) * 1e4) / 1e4).toList();
    }

    private double compilerCores(Side side) throws Exception {
        Map<Path, Double> before = compilerSeconds(side);
        long startNanos = System.nanoTime();
        turn(side, turn.dividedBy(2));
        double seconds = compilerSeconds(side).entrySet().stream()
                .mapToDouble(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0.0)).sum();
        return seconds * 1e9 / (System.nanoTime() - startNanos);
    }

    private static Map<Path, Double> compilerSeconds(Side side) throws IOException {
        Map<Path, Double> seconds = new HashMap<>(Processes.CLIENT.compilerSeconds());
        seconds.putAll(side.processes().get().compilerSeconds());
        return seconds;
    }

    /** A load with a fixed number of messages has to estimate that number. */
    private Meter fullTurn(Workload workload, Side side) throws Exception {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Meter meter = turn(side, turn);
            if (!workload.isLoad() || meter.measured().compareTo(turn) >= 0) {
                return meter;
            }
        }
        throw new IllegalStateException("No turn of " + side.name() + " has lasted " + turn.toSeconds() + " s");
    }

    private static Meter turn(Side side, Duration length) throws Exception {
        Meter meter = new Meter(length, side.processes().get());
        side.turn().run(meter);
        return meter;
    }
}
