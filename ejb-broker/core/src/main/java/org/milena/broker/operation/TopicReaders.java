package org.milena.broker.operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;

/**
 * All groups with their lag, and by topic who reads it. Made of the coordinator's memory in one go, and kept for two seconds: however many pages are
 * open, and however often they ask, the broker's share of the work is the same. Thread-safe.
 */
final class TopicReaders {

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** A coordinator thread that hangs keeps nobody from seeing the other groups. */
    private static final long PATIENCE_MS = 1_000;

    /**
     * The groups at one moment.
     *
     * @param byTopic the one furthest behind first; a topic without readers is not there
     * @param others  what the other brokers tell of topics
     */
    record Snapshot(List<GroupLag> groups, Map<String, List<Reader>> byTopic, Map<String, TopicNumbers> others) {
    }

    /** The groups that this broker coordinates. */
    private record Own(List<GroupLag> groups, Map<String, TopicNumbers> others) {
    }

    /** Made anew when somebody asks and it is no longer fresh, or has failed. */
    private final class Kept<T> {
        private final Supplier<CompletableFuture<T>> make;
        private CompletableFuture<T> latest;
        private long askedNanos;

        private Kept(Supplier<CompletableFuture<T>> make) {
            this.make = make;
        }

        private synchronized CompletableFuture<T> get() {
            long now = clock.nanoTime();
            boolean usable = latest != null && !latest.isCompletedExceptionally() && (!latest.isDone() || now - askedNanos < FRESH_NANOS);
            if (!usable) {
                askedNanos = now;
                latest = make.get();
            }
            return latest;
        }
    }

    private final GroupCoordinator groups;
    private final CoordinatedShareGroups shareGroups;
    private final ReplicaManager replicas;
    private final Executor threads;
    private final LongFunction<CompletableFuture<Void>> pauses;
    private final BrokerClock clock;
    private final ClusterNumbers cluster;
    private final Kept<Own> own = new Kept<>(this::makeOwn);
    private final Kept<Snapshot> all = new Kept<>(this::makeAll);

    /**
     * @param threads where snapshots are put together: no coordinator's
     * @param pauses  by their length in milliseconds
     * @param cluster the other brokers
     */
    TopicReaders(GroupCoordinator groups, CoordinatedShareGroups shareGroups, ReplicaManager replicas, Executor threads,
                 LongFunction<CompletableFuture<Void>> pauses, BrokerClock clock, ClusterNumbers cluster) {
        this.groups = groups;
        this.shareGroups = shareGroups;
        this.replicas = replicas;
        this.threads = threads;
        this.pauses = pauses;
        this.clock = clock;
        this.cluster = cluster;
    }

    /** Of all groups. */
    CompletableFuture<Snapshot> snapshot() {
        return all.get();
    }

    /** Of those that this broker coordinates. */
    CompletableFuture<List<GroupLag>> ownGroups() {
        return own.get().thenApply(Own::groups);
    }

    private CompletableFuture<Snapshot> makeAll() {
        return own.get().thenCombine(cluster.groups(), (here, elsewhere) -> {
            List<GroupLag> groups = new ArrayList<>(here.groups);
            groups.addAll(elsewhere);
            return new Snapshot(List.copyOf(groups), byTopic(groups), here.others);
        });
    }

    private CompletableFuture<Own> makeOwn() {
        return cluster.topics().thenCompose(others -> Answers.concat(lags((partition, topicId) -> readable(partition, topicId, others)),
                shareGroups.lags(partition -> readable(partition, Uuid.ZERO_UUID, others))).thenApply(found -> new Own(found, others)));
    }

    private CompletableFuture<List<GroupLag>> lags(BiFunction<TopicPartition, Uuid, Readable> readable) {
        List<CompletableFuture<List<GroupLag>>> asked = groups.partitions().stream().map(partition -> groups.lags(partition, readable)).toList();
        CompletableFuture<Void> answered = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
        return CompletableFuture.anyOf(answered, pauses.apply(PATIENCE_MS)).thenApplyAsync(done -> {
            List<GroupLag> lags = new ArrayList<>();
            for (CompletableFuture<List<GroupLag>> answer : asked) {
                List<GroupLag> found = answer.getNow(null); // null, too, while groups are being loaded
                if (found != null) {
                    lags.addAll(found);
                }
            }
            return List.copyOf(lags);
        }, threads);
    }

    /** An offset of a topic that was deleted and made again says nothing about the new one. */
    private Readable readable(TopicPartition tp, Uuid topicId, Map<String, TopicNumbers> others) {
        Partition partition = replicas.led(tp.topic(), tp.partition());
        if (partition != null && partition.online()) {
            boolean isAnother = !Uuid.ZERO_UUID.equals(topicId) && !partition.topicId().equals(topicId);
            return isAnother ? null : new Readable(partition.log().logStartOffset(), partition.highWatermark());
        }
        TopicNumbers elsewhere = others.get(tp.topic());
        return elsewhere == null ? null : elsewhere.partitions().get(tp.partition());
    }

    private static Map<String, List<Reader>> byTopic(List<GroupLag> groups) {
        Map<String, List<Reader>> byTopic = new HashMap<>();
        groups.forEach(group -> group.byTopic().forEach((topic, lag) ->
                byTopic.computeIfAbsent(topic, name -> new ArrayList<>(2)).add(new Reader(group.groupId(), lag))));
        byTopic.values().forEach(readers -> readers.sort(Comparator.comparingLong(Reader::lag).reversed().thenComparing(Reader::group)));
        return byTopic;
    }
}
