package org.milena.broker.metrics;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupSummary;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.ShareProgress.Position;
import org.milena.broker.group.share.state.ShareStateFigures;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;

/**
 * The groups for a scrape, as they are at that moment. Offsets and ends of partitions are read together, on the coordinator's thread:
 * a lag between moments would grow with the time between scrapes. The ends of partitions that other brokers lead are requested right
 * afterwards, with one request per leader; if a leader does not respond in time, this scrape has no lag for its partitions.
 *
 * <p>A coordinator that takes too long to answer is neither waited for nor asked again until it has answered. Meanwhile its groups are
 * shown as it last described them; after a minute they are left out, so that nobody takes a number that stands still for one that is
 * well.
 */
public final class GroupSummaries implements GroupSource {

    private static final Logger LOG = System.getLogger(GroupSummaries.class.getName());
    private static final long LAST_ANSWER_COUNTS_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The conversation with the coordinator of one partition of {@code __consumer_offsets}. */
    private static final class Shard {
        private CompletableFuture<List<GroupSnapshot>> question;
        private long askedNanos;
        private List<GroupSnapshot> answer = List.of();
        /** The answer has no lag yet for partitions that other brokers lead. */
        private boolean isLocalOnly;
    }

    private final GroupCoordinator groups;
    private final ReplicaManager replicas;
    private final LeaderOffsets leaders;
    private final BrokerClock clock;
    private final long patienceMs;
    private final Map<Integer, Shard> shards = new HashMap<>();

    /** @param patienceMs for how long a scrape waits for coordinators, all of them together, and then once more for the leaders */
    public GroupSummaries(GroupCoordinator groups, ReplicaManager replicas, LeaderOffsets leaders, BrokerClock clock, long patienceMs) {
        this.groups = groups;
        this.replicas = replicas;
        this.leaders = leaders;
        this.clock = clock;
        this.patienceMs = patienceMs;
    }

    @Override
    public synchronized Collection<GroupSnapshot> groups() {
        List<Integer> coordinated = groups.partitions();
        shards.keySet().retainAll(coordinated);
        await(ask(coordinated), patienceMs);
        shards.values().forEach(GroupSummaries::takeAnswer);
        addRemoteLag(shards.values().stream().filter(shard -> shard.isLocalOnly).toList());
        List<GroupSnapshot> all = new ArrayList<>();
        shards.values().forEach(shard -> {
            if (shard.question != null && clock.nanoTime() - shard.askedNanos > LAST_ANSWER_COUNTS_NANOS) {
                shard.answer = List.of();
            }
            all.addAll(shard.answer);
        });
        return all;
    }

    private void addRemoteLag(List<Shard> answered) {
        Set<TopicPartition> missing = new HashSet<>();
        answered.forEach(shard -> shard.answer.forEach(group -> {
            group.committed().keySet().stream().filter(partition -> !group.lag().containsKey(partition)).forEach(missing::add);
            group.uncommitted().keySet().stream().filter(partition -> group.uncommitted().get(partition) < 0).forEach(missing::add);
        }));
        List<CompletableFuture<Map<TopicPartition, Readable>>> responses = leaders.request(missing);
        await(List.copyOf(responses), patienceMs);
        Map<TopicPartition, Readable> remote = new HashMap<>();
        responses.forEach(response -> remote.putAll(response.exceptionally(unreachable -> Map.of()).getNow(Map.of())));
        for (Shard shard : answered) {
            shard.answer = shard.answer.stream().map(group -> withLag(group, remote::get)).toList();
            shard.isLocalOnly = false;
        }
    }

    private static GroupSnapshot withLag(GroupSnapshot group, Function<TopicPartition, Readable> logs) {
        Map<TopicPartition, Long> lag = new HashMap<>(group.lag());
        Map<TopicPartition, SharePosition> states = new HashMap<>(group.states());
        group.committed().forEach((partition, offset) -> {
            Readable readable = lag.containsKey(partition) ? null : logs.apply(partition);
            SharePosition share = states.get(partition);
            if (readable != null && share != null) {
                lag.put(partition, ShareStateFigures.lag(share.state(), readable.start(), readable.end()));
                states.put(partition, new SharePosition(share.state(), share.delayed(), readable.start(), share.wallMs()));
            } else if (readable != null) {
                lag.put(partition, readable.from(offset));
            }
        });
        Map<TopicPartition, Long> uncommitted = new HashMap<>(group.uncommitted());
        uncommitted.replaceAll((partition, known) -> known >= 0 ? known : size(logs.apply(partition)));
        return new GroupSnapshot(group.groupId(), group.state(), group.members(), group.committed(), lag, group.share(), states, uncommitted);
    }

    private static Long size(Readable log) {
        return log == null ? -1 : log.from(0);
    }

    /** Asks those that owe no answer, and returns the questions. */
    private List<CompletableFuture<?>> ask(List<Integer> partitions) {
        Function<TopicPartition, Readable> readable = readable();
        List<CompletableFuture<?>> asked = new ArrayList<>();
        for (int partition : partitions) {
            Shard shard = shards.computeIfAbsent(partition, p -> new Shard());
            takeAnswer(shard); // one that came too late for the last scrape
            if (shard.question == null) {
                try {
                    shard.question = groups.summaries(partition).thenApply(summaries -> snapshots(summaries, readable)).thenCombine(
                            groups.shareProgress(partition).thenApply(shares -> shareSnapshots(shares, readable)),
                            (consumers, shares) -> Stream.concat(consumers.stream(), shares.stream()).toList());
                    shard.askedNanos = clock.nanoTime();
                    asked.add(shard.question);
                } catch (RejectedExecutionException stopping) {
                    return asked;
                }
            }
        }
        return asked;
    }

    /** Cheap and without a lock for whoever asks: the coordinator's thread does. */
    private Function<TopicPartition, Readable> readable() {
        Map<TopicPartition, Partition> led = new HashMap<>();
        replicas.partitions().forEach(partition -> led.put(partition.topicPartition(), partition));
        return tp -> {
            Partition partition = led.get(tp);
            return partition == null || !partition.online() ? null : new Readable(partition.log().logStartOffset(), partition.highWatermark());
        };
    }

    /** @param summaries null while the groups are being loaded */
    private static List<GroupSnapshot> snapshots(List<GroupSummary> summaries, Function<TopicPartition, Readable> readable) {
        return summaries == null ? List.of() : summaries.stream()
                .map(g -> new GroupSnapshot(g.groupId(), g.state(), g.members(), g.offsets(), g.lag(readable), false, Map.of(),
                        g.uncommitted().stream().collect(Collectors.toMap(each -> each, each -> size(readable.apply(each)))))).toList();
    }

    /** @param groups null while the groups are being loaded */
    private List<GroupSnapshot> shareSnapshots(List<ShareProgress> groups, Function<TopicPartition, Readable> readable) {
        return groups == null ? List.of() : groups.stream().map(group -> withLag(new GroupSnapshot(group.groupId(), group.state(), group.members(),
                group.positions().stream().collect(Collectors.toMap(Position::partition, Position::startOffset)), Map.of(), true,
                states(group), Map.of()), readable)).toList();
    }

    private Map<TopicPartition, SharePosition> states(ShareProgress group) {
        boolean delayed = QueueOptions.isDelayed(replicas.metadata().groupConfigs().get(group.groupId()));
        return group.positions().stream()
                .collect(Collectors.toMap(Position::partition, each -> new SharePosition(each.state(), delayed, -1, clock.millis())));
    }

    static void await(List<CompletableFuture<?>> questions, long patienceMs) {
        try {
            CompletableFuture.allOf(questions.toArray(CompletableFuture[]::new)).get(patienceMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // the caller looks at each future by itself
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the server stops
        }
    }

    private static void takeAnswer(Shard shard) {
        if (shard.question == null || !shard.question.isDone()) {
            return;
        }
        try {
            shard.answer = shard.question.join();
            shard.isLocalOnly = true;
        } catch (CompletionException e) {
            LOG.log(Level.ERROR, "This scrape omits some consumer groups, because their coordinator could not describe them", e.getCause());
            shard.answer = List.of();
        }
        shard.question = null;
    }
}
