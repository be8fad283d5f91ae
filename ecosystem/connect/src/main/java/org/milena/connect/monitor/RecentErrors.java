package org.milena.connect.monitor;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.util.ConnectorTaskId;

/** Finds the tasks whose count of failed records has grown recently. Growth is dated to the call that first sees it. Thread-safe. */
final class RecentErrors {
    private static final long RECENT_NANOS = Duration.ofMinutes(15).toNanos();

    private record Count(double errors, long changedNanos) {
    }

    private Map<ConnectorTaskId, Count> counts = Map.of();

    synchronized List<ConnectorTaskId> tasks(Map<ConnectorTaskId, Double> errors, long nowNanos) {
        Map<ConnectorTaskId, Count> previous = counts;
        Map<ConnectorTaskId, Count> next = new HashMap<>();
        errors.forEach((task, count) -> {
            Count before = previous.get(task);
            next.put(task, before != null && Double.compare(before.errors(), count) == 0 ? before : new Count(count, nowNanos));
        });
        counts = next;
        return next.keySet().stream().filter(task -> next.get(task).errors() > 0 && nowNanos - next.get(task).changedNanos() < RECENT_NANOS)
            .sorted().toList();
    }
}
