package org.milena.broker.health;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.remote.RemoteProblem.Kind;

/**
 * The current problems of tiered storage on this broker that an operator should see. The health check, the metrics and the console all show these.
 *
 * @param broker     why the broker cannot use the bucket at all
 * @param partitions of the replicas that it leads or follows
 * @param displaced  the partitions that it leads and that have displaced records, also if another problem takes precedence in {@code partitions}
 */
public record TieredStorageAlerts(Optional<RemoteProblem> broker, Map<TopicPartition, RemoteProblem> partitions, Set<TopicPartition> displaced) {

    public static final TieredStorageAlerts NONE = new TieredStorageAlerts(Optional.empty(), Map.of());

    /** Object stores fail single requests in normal operation, and a retry follows within this time. */
    public static final long BUCKET_GRACE_MS = 5_000;

    public TieredStorageAlerts(Optional<RemoteProblem> broker, Map<TopicPartition, RemoteProblem> partitions) {
        this(broker, partitions, Set.of());
    }

    /** Reads only memory. Where tiered storage is disabled, the replicas' problems would only repeat the broker's. */
    public static TieredStorageAlerts of(RemoteLogManager manager, long nowMs) {
        if (!manager.isEnabled()) {
            return new TieredStorageAlerts(manager.problem(), Map.of());
        }
        Map<TopicPartition, RemoteProblem> problems = manager.partitionProblems();
        // A partition with displaced records always has a problem, so the others need no status.
        Set<TopicPartition> displaced = problems.keySet().stream()
                .filter(partition -> manager.status(partition).filter(status -> !status.displaced().isEmpty()).isPresent())
                .collect(Collectors.toSet());
        return new TieredStorageAlerts(manager.problem(), problems, displaced).lasting(nowMs);
    }

    /** Omits the failures of the bucket that have only just begun. */
    TieredStorageAlerts lasting(long nowMs) {
        Map<TopicPartition, RemoteProblem> kept = new HashMap<>(partitions);
        kept.values().removeIf(problem -> isRecent(problem, nowMs));
        return new TieredStorageAlerts(broker.filter(problem -> !isRecent(problem, nowMs)), kept, displaced);
    }

    /** A problem from before the clock was set back is not recent. */
    private static boolean isRecent(RemoteProblem problem, long nowMs) {
        return problem.kind() == Kind.BUCKET && Math.abs(nowMs - problem.sinceMs()) < BUCKET_GRACE_MS;
    }

    public long partitionCount(Kind kind) {
        return kind == Kind.DISPLACED ? displaced.size() : partitions.values().stream().filter(problem -> problem.kind() == kind).count();
    }

    /** The kinds of the problems, or "". It has no message of the object store, because health checks need no login. */
    public String summary() {
        return Stream.of(Kind.values()).filter(kind -> broker.filter(problem -> problem.kind() == kind).isPresent() || partitionCount(kind) > 0)
                .map(TieredStorageAlerts::label).collect(Collectors.joining(", "));
    }

    /** The name of a kind in metrics and health checks. */
    public static String label(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }
}
