import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The values of all rounds, by what they measure and by side. */
final class Rounds {

    static final int COUNT = Recovery.variable("ROUNDS", 5);

    /** Measures one side once. */
    interface Turn {
        void run(String side) throws Exception;
    }

    private final Map<String, List<Double>> values = new LinkedHashMap<>();
    private boolean showsProgress = true;

    /** For a warm-up. */
    static Rounds discarded() {
        Rounds rounds = new Rounds();
        rounds.showsProgress = false;
        return rounds;
    }

    /** Gives each side a turn in each round, and reverses their order for the next. */
    static void alternate(Turn turn, String... sides) throws Exception {
        List<String> order = new ArrayList<>(List.of(sides));
        for (int round = 0; round < COUNT; round++) {
            for (String side : order) {
                turn.run(side);
            }
            Collections.reverse(order);
        }
    }

    void add(String what, String side, double value) {
        values.computeIfAbsent(what + ", " + side, name -> new ArrayList<>()).add(value);
        if (showsProgress) {
            System.err.printf(Locale.ROOT, "    %s, %s: %.2f%n", what, side, value);
        }
    }

    double median(String what, String side) {
        return median(values.get(what + ", " + side));
    }

    double highest(String what, String side) {
        return Collections.max(values.get(what + ", " + side));
    }

    private static double median(List<Double> all) {
        List<Double> sorted = all.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    void print() {
        values.keySet().stream().sorted().forEach(name -> System.out.printf(Locale.ROOT, "  %-60s %.2f (%.2f to %.2f)%n", name,
                median(values.get(name)), Collections.min(values.get(name)), Collections.max(values.get(name))));
    }

    static boolean atMost(String what, double value, double limit) {
        return target(what, value, "at most " + limit, value <= limit);
    }

    static boolean atLeast(String what, double value, double limit) {
        return target(what, value, "at least " + limit, value >= limit);
    }

    private static boolean target(String what, double value, String limit, boolean isMet) {
        System.out.printf(Locale.ROOT, "  %-60s %.2f  (%s)  %s%n", what, value, limit, isMet ? "ok" : "MISSED");
        return isMet;
    }
}
