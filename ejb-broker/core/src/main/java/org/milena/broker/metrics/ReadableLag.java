package org.milena.broker.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.handler.offsets.BacklogHandler;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.message.DescribeBacklogsResponseData;

/**
 * Reports a lag of 0 where only transaction markers and aborted records follow a group's offset. Most consumers never commit past those, so the
 * difference of the offsets would stay above 0 for as long as the topic is idle.
 *
 * <p>Finding this out takes a read at the partition's leader. A gap is therefore probed only if it is a single offset or unchanged since the previous
 * scrape, and the result is kept until the gap changes. Until there is a result, the difference is reported.
 */
public final class ReadableLag implements GroupSource {

    /** Log reads per scrape. The remaining ones follow in the next scrapes. */
    private static final int MAX_PROBES = 1_000;

    /** The offsets between a group's position and the high watermark. */
    private record Gap(Position position, long size) {

        static Gap of(GroupSnapshot group, TopicPartition partition) {
            return new Gap(new Position(partition, group.committed().get(partition)), group.lag().get(partition));
        }
    }

    private final GroupSource source;
    private final ReplicaManager replicas;
    private final InterBrokerSender peers;
    private final BrokerClock clock;
    private final long timeoutMs;
    private final Map<Gap, CompletableFuture<Backlog>> probes = new HashMap<>();
    private Set<Gap> previous = Set.of();

    /** @param timeoutMs how long a scrape waits for the probes that it starts */
    public ReadableLag(GroupSource source, ReplicaManager replicas, InterBrokerSender peers, BrokerClock clock, long timeoutMs) {
        this.source = source;
        this.replicas = replicas;
        this.peers = peers;
        this.clock = clock;
        this.timeoutMs = timeoutMs;
    }

    @Override
    public synchronized Collection<GroupSnapshot> groups() {
        Collection<GroupSnapshot> groups = source.groups();
        Set<Gap> gaps = groups.stream().flatMap(group -> group.lag().keySet().stream().map(partition -> Gap.of(group, partition)))
                .filter(gap -> gap.size() > 0).collect(Collectors.toSet());
        probes.entrySet().removeIf(probe -> !gaps.contains(probe.getKey()) || probe.getValue().isDone() && !isSettled(probe.getKey()));
        Map<Gap, CompletableFuture<Backlog>> started = probe(gaps.stream()
                .filter(gap -> !probes.containsKey(gap) && (gap.size() == 1 || previous.contains(gap))).limit(MAX_PROBES).toList());
        probes.putAll(started);
        previous = gaps;
        GroupSummaries.await(List.copyOf(started.values()), timeoutMs);
        return groups.stream().map(this::corrected).toList();
    }

    private GroupSnapshot corrected(GroupSnapshot group) {
        Map<TopicPartition, Long> lags = new HashMap<>(group.lag());
        lags.replaceAll((partition, lag) -> isConsumed(Gap.of(group, partition)) ? Long.valueOf(0) : lag);
        return new GroupSnapshot(group.groupId(), group.state(), group.members(), group.committed(), lags, group.share(), group.states(),
                group.uncommitted());
    }

    private boolean isConsumed(Gap gap) {
        Backlog backlog = result(gap);
        return backlog != null && backlog.isConsumed(gap.position().offset());
    }

    /** False if the probe has failed, could not read remote storage, or has found only records of an open transaction. */
    private boolean isSettled(Gap gap) {
        Backlog backlog = result(gap);
        return backlog != null && backlog.ageMs() != BacklogMessages.UNKNOWN_AGE
                && (isConsumed(gap) || gap.position().offset() < backlog.stableOffset());
    }

    /** Null unless a probe has succeeded. */
    private Backlog result(Gap gap) {
        CompletableFuture<Backlog> probe = probes.get(gap);
        Backlog backlog = probe == null ? null : probe.exceptionally(failed -> null).getNow(null);
        return backlog == null || backlog.error() != Errors.NONE ? null : backlog;
    }

    /** Sends one request to each other leader. */
    private Map<Gap, CompletableFuture<Backlog>> probe(List<Gap> gaps) {
        Map<Gap, CompletableFuture<Backlog>> started = new HashMap<>();
        Map<Integer, List<Gap>> byLeader = new HashMap<>();
        for (Gap gap : gaps) {
            TopicPartition partition = gap.position().partition();
            Partition local = replicas.led(partition.topic(), partition.partition());
            int leader = LeaderOffsets.leader(replicas.metadata(), partition);
            if (local != null) {
                started.put(gap, read(local, gap));
            } else if (leader >= 0 && replicas.broker() >= 0 && leader != replicas.broker()) {
                byLeader.computeIfAbsent(leader, id -> new ArrayList<>()).add(gap);
            }
        }
        byLeader.forEach((leader, remote) -> {
            CompletableFuture<List<Backlog>> response = peers.send(leader, BacklogMessages.request(remote.stream().map(Gap::position).toList()),
                    DescribeBacklogsResponseData.class).thenApply(BacklogMessages::backlogs);
            for (int i = 0; i < remote.size(); i++) {
                int index = i;
                started.put(remote.get(index), response.thenApply(backlogs -> backlogs.get(index)));
            }
        });
        return started;
    }

    private CompletableFuture<Backlog> read(Partition partition, Gap gap) {
        try {
            return BacklogHandler.read(partition, gap.position().offset(), clock);
        } catch (ApiException | RejectedExecutionException offlineOrStopping) {
            return CompletableFuture.failedFuture(offlineOrStopping);
        }
    }
}
