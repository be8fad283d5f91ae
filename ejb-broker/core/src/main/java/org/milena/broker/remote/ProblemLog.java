package org.milena.broker.remote;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Logs the problems of tiered storage. An outage affects all partitions at once, so each kind is logged once in a while, with one example. */
final class ProblemLog {

    private static final Logger LOG = System.getLogger(ProblemLog.class.getName());

    private static final long REPEAT_MS = 300_000;
    /** Another message of the same kind may name another cause, or merely another key. */
    private static final long CHANGED_MS = 20_000;

    private record Line(String message, long loggedMs) {
    }

    /** The last line of each kind that is present. */
    private final Map<RemoteProblem.Kind, Line> lines = new EnumMap<>(RemoteProblem.Kind.class);

    /** @param partitions the problem of each replica that has one */
    void update(Optional<RemoteProblem> broker, Map<TopicPartition, RemoteProblem> partitions, long nowMs) {
        for (RemoteProblem.Kind kind : RemoteProblem.Kind.values()) {
            List<TopicPartition> affected = partitions.keySet().stream().filter(each -> partitions.get(each).kind() == kind).toList();
            Optional<String> message = broker.filter(problem -> problem.kind() == kind).map(problem -> "Tiered storage: " + problem.message())
                    .or(() -> affected.stream().findFirst().map(first -> "Tiered storage of " + first
                            + (affected.size() > 1 ? " and " + (affected.size() - 1) + " more partition(s)" : "") + ": "
                            + partitions.get(first).message()));
            Line last = lines.get(kind);
            if (message.isPresent() && (last == null || nowMs - last.loggedMs() >= (last.message().equals(message.get()) ? REPEAT_MS : CHANGED_MS))) {
                lines.put(kind, new Line(message.get(), nowMs));
                LOG.log(kind == RemoteProblem.Kind.BUCKET ? Level.WARNING : Level.ERROR, message.get());
            } else if (message.isEmpty() && lines.remove(kind) != null && lines.isEmpty()) {
                LOG.log(Level.INFO, "Tiered storage has no problem any more");
            }
        }
    }
}
