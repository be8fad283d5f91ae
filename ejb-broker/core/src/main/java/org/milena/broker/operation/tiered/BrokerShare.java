package org.milena.broker.operation.tiered;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.remote.RemoteLogStatus;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/**
 * What one broker reports of its tiered storage.
 *
 * @param leaders the tiered partitions that it leads and can serve
 */
public record BrokerShare(boolean isEnabled, Map<TopicPartition, Leader> leaders, List<Problem> problems) {

    public static final BrokerShare UNUSED = new BrokerShare(false, Map.of(), List.of());

    /** An outage affects every partition, so the number and the length of the messages are limited. */
    private static final int MAX_MESSAGES = 500;
    private static final int MAX_MESSAGE_CHARS = 1_500;

    /** The log of a partition's leader. */
    public record Leader(long localStartOffset, Usage usage) {
    }

    /**
     * @param partition null for a problem of the whole broker
     * @param message   empty if another partition of the topic has a problem of the same kind with a message
     */
    public record Problem(TopicPartition partition, ProblemKind kind, String message) {
    }

    /** This broker's share. Reads only memory. */
    public static BrokerShare of(RemoteLogManager manager, ReplicaManager replicas, long nowMs) {
        Map<TopicPartition, Leader> leaders = new HashMap<>();
        for (RemoteLogStatus status : manager.statuses()) {
            Partition led = replicas.led(status.partition().topic(), status.partition().partition());
            if (led != null && led.online()) {
                leaders.put(status.partition(), leader(led.log(), status));
            }
        }
        return new BrokerShare(manager.isEnabled(), leaders, problems(TieredStorageAlerts.of(manager, nowMs)));
    }

    private static Leader leader(PartitionLog log, RemoteLogStatus status) {
        long local = log.size();
        return new Leader(log.localStartOffset(), !status.isLeader() || !status.isKnown() ? new Usage(local, -1, -1, -1, -1)
                : new Usage(local, status.remoteBytes(), local + status.remoteOnlyBytes(), status.lagBytes(), status.lagSegments()));
    }

    static List<Problem> problems(TieredStorageAlerts alerts) {
        List<Problem> problems = new ArrayList<>();
        alerts.broker().ifPresent(problem -> problems.add(problem(null, problem, true)));
        Set<List<Object>> explained = new HashSet<>();
        alerts.partitions().entrySet().stream().sorted(Map.Entry.comparingByKey(ClusterShares.BY_NAME)).forEach(each -> {
            boolean hasMessage = explained.size() < MAX_MESSAGES && explained.add(List.of(each.getKey().topic(), each.getValue().kind()));
            problems.add(problem(each.getKey(), each.getValue(), hasMessage));
        });
        for (TopicPartition partition : alerts.displaced()) {
            RemoteProblem reported = alerts.partitions().get(partition);
            if (reported == null || reported.kind() != RemoteProblem.Kind.DISPLACED) {
                problems.add(new Problem(partition, ProblemKind.DISPLACED, ""));
            }
        }
        return problems;
    }

    private static Problem problem(TopicPartition partition, RemoteProblem problem, boolean hasMessage) {
        ProblemKind kind = switch (problem.kind()) {
            case BUCKET -> ProblemKind.BUCKET;
            case DAMAGE -> ProblemKind.DAMAGE;
            case OWNERSHIP -> ProblemKind.OWNERSHIP;
            case TRANSACTION -> ProblemKind.TRANSACTION;
            case LOG -> ProblemKind.LOG;
            case DISPLACED -> ProblemKind.DISPLACED;
            case UNTIERED -> ProblemKind.UNTIERED;
        };
        return new Problem(partition, kind, problem.message().substring(0, hasMessage ? Math.min(problem.message().length(), MAX_MESSAGE_CHARS) : 0));
    }
}
