package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the replicas on this broker that make no progress, and logs when they stall and when they resume. Fetch errors are normal for a moment after
 * each election, so a replica counts as stalled only when its log end offset has not moved for {@link #PATIENCE_MS} despite a reason to.
 *
 * <p>{@link #review} is called by one thread at a time; {@link #all} by any.
 */
final class StalledReplicas {

    static final long PATIENCE_MS = 10_000;

    /** While all replicas are up to date, only one of this many reviews looks at them. */
    private static final int HEALTHY_PERIOD = 3;

    private static final System.Logger LOG = System.getLogger(StalledReplicas.class.getName());

    /**
     * What keeps a replica from being up to date at this moment.
     *
     * @param logEndOffset -1 for a replica whose log is not open
     */
    record Obstacle(TopicPartition partition, int leader, long logEndOffset, String reason) {
    }

    private record Waiting(long logEndOffset, long sinceNanos, boolean logged) {
    }

    private record Cause(int leader, String reason) {
    }

    private Map<TopicPartition, Waiting> waiting = Map.of();
    private long reviews;
    private volatile List<StalledReplica> stalled = List.of();

    /** As of the last review, sorted by partition. */
    List<StalledReplica> all() {
        return stalled;
    }

    /** Called before each {@link #review}, whose obstacles take a visit to every replica. */
    boolean skipsReview() {
        return reviews++ % HEALTHY_PERIOD != 0 && waiting.isEmpty();
    }

    /** @param obstacles one for each replica that is not up to date */
    void review(Collection<Obstacle> obstacles, long nowNanos) {
        Map<TopicPartition, Waiting> next = new HashMap<>();
        List<StalledReplica> all = new ArrayList<>();
        Map<Cause, List<TopicPartition>> news = new LinkedHashMap<>();
        for (Obstacle obstacle : obstacles) {
            Waiting known = waiting.get(obstacle.partition);
            if (known == null || known.logEndOffset != obstacle.logEndOffset) {
                known = new Waiting(obstacle.logEndOffset, nowNanos, false);
            }
            long stalledMs = TimeUnit.NANOSECONDS.toMillis(nowNanos - known.sinceNanos);
            if (stalledMs >= PATIENCE_MS) {
                all.add(new StalledReplica(obstacle.partition, obstacle.leader, obstacle.reason, stalledMs));
                if (!known.logged) {
                    news.computeIfAbsent(new Cause(obstacle.leader, obstacle.reason), cause -> new ArrayList<>()).add(obstacle.partition);
                    known = new Waiting(known.logEndOffset, known.sinceNanos, true);
                }
            }
            next.put(obstacle.partition, known);
        }
        List<TopicPartition> resumed = stalled.stream().map(StalledReplica::partition)
                .filter(partition -> !next.containsKey(partition) || !next.get(partition).logged).toList();
        all.sort(Comparator.comparing((StalledReplica replica) -> replica.partition().topic()).thenComparingInt(r -> r.partition().partition()));
        waiting = next;
        stalled = List.copyOf(all);
        news.forEach((cause, partitions) -> LOG.log(Level.WARNING, "Replication of {0} from leader {1} has made no progress for {2} s: {3}. "
                + "This broker keeps retrying; until it succeeds, its replica cannot stay in the ISR", PartitionNames.of(partitions),
                String.valueOf(cause.leader), String.valueOf(PATIENCE_MS / 1000), cause.reason));
        if (!resumed.isEmpty()) {
            LOG.log(Level.INFO, "Replication of {0} has resumed", PartitionNames.of(resumed));
        }
    }
}
