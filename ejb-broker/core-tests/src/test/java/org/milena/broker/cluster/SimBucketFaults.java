package org.milena.broker.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Outcome;

/** Gives the calls to a {@link SimBucket} random outcomes. Their share of faults changes over time, and there are outages for one broker or all. */
final class SimBucketFaults {

    private final SimCluster cluster;
    private final Random random;
    private final Map<String, Long> counts = new TreeMap<>();
    private final Set<SimNode> cutOff = new HashSet<>();
    private int faultyPercent = 25;

    SimBucketFaults(SimCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random;
        Stream.of(Outcome.values()).filter(outcome -> outcome != Outcome.HELD && outcome != Outcome.SAID_TO_BE_TAKEN)
                .forEach(outcome -> counts.put(outcome.name(), 0L));
        cluster.bucket.faults = call -> {
            Outcome outcome = draw(call);
            counts.merge(outcome.name(), 1L, Long::sum);
            return outcome;
        };
    }

    /** How many calls have had each outcome. */
    Map<String, Long> counts() {
        return counts;
    }

    void step() {
        switch (random.nextInt(50)) {
            case 0, 1, 2, 3 -> repair();
            case 4, 5 -> faultyPercent = 10;
            case 6, 7, 8 -> faultyPercent = 35;
            case 9 -> cutOff.add(cluster.randomNode());
            case 10 -> beginOutage();
            default -> { }
        }
    }

    boolean isFaulty() {
        return faultyPercent > 0 || !cutOff.isEmpty();
    }

    void beginOutage() {
        cutOff.addAll(cluster.nodes);
    }

    void repair() {
        cutOff.clear();
        faultyPercent = 0;
    }

    private Outcome draw(Call call) {
        if (cutOff.contains(call.caller())) {
            return Outcome.FAILS;
        }
        if (random.nextInt(100) >= faultyPercent) {
            return Outcome.SUCCEEDS;
        }
        List<Outcome> possible = call.isChange() ? List.of(Outcome.SLOW, Outcome.FAILS, Outcome.RESPONSE_LOST, Outcome.LATE, Outcome.REPEATED)
                : List.of(Outcome.SLOW, Outcome.FAILS, call.operation() == SimBucket.Operation.LIST ? Outcome.SLOW : Outcome.DAMAGED);
        return possible.get(random.nextInt(possible.size()));
    }
}
