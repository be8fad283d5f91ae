package org.milena.broker.operation.statistics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.group.GroupLag;
import org.milena.broker.metadata.MetadataImage;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.StatisticsSchemas;

/**
 * Collects statistics from the other live brokers with Milena's own inter-broker requests ({@link PrivateApiKey}). These requests carry no user's
 * identity, so the results are not filtered by what a user may see. A broker that fails or does not respond in time is omitted, so a result can be
 * incomplete. Thread-safe.
 */
public final class PeerStatistics {

    private static final long TIMEOUT_MS = 1_000;
    /**
     * For these requests, the responding broker may itself wait: up to a second for the group coordinator of each of its {@code __consumer_offsets}
     * partitions, all at once. For GroupStatistics, it first waits up to another second for the TopicStatistics of the other brokers. Each timeout
     * is one second longer than those waits, so that one hung broker or coordinator thread does not hide the groups of the others.
     */
    private static final Map<PrivateApiKey, Long> LONGER_TIMEOUTS_MS =
            Map.of(PrivateApiKey.SHARE_GROUP_STATISTICS, 2 * TIMEOUT_MS, PrivateApiKey.GROUP_STATISTICS, 3 * TIMEOUT_MS);

    private final Supplier<MetadataImage> metadata;
    private final int localId;
    private final InterBrokerSender peers;
    private final Executor executor;
    private final LongFunction<CompletableFuture<Void>> delay;

    /** @param delay returns a future that completes after the given number of milliseconds */
    public PeerStatistics(Supplier<MetadataImage> metadata, int localId, InterBrokerSender peers, Executor executor,
                          LongFunction<CompletableFuture<Void>> delay) {
        this.metadata = metadata;
        this.localId = localId;
        this.peers = peers;
        this.executor = executor;
        this.delay = delay;
    }

    /** Returns the statistics of the partitions that other brokers lead, merged by topic name. */
    public CompletableFuture<Map<String, TopicStatistics>> topics() {
        return sendToAll(PrivateApiKey.TOPIC_STATISTICS).thenApply(responses -> {
            Map<String, TopicStatistics> all = new HashMap<>();
            responses.forEach(response -> StatisticsMessages.readTopics(response)
                    .forEach((topic, statistics) -> all.merge(topic, statistics, TopicStatistics::plus)));
            return all;
        });
    }

    /** Returns the groups that other brokers coordinate. */
    public CompletableFuture<List<GroupLag>> groups() {
        return sendToAll(PrivateApiKey.GROUP_STATISTICS)
                .thenApply(responses -> responses.stream().flatMap(response -> StatisticsMessages.readGroups(response).stream()).toList());
    }

    /** Returns the segment cache use by broker id. */
    public CompletableFuture<Map<Integer, CacheUse>> caches() {
        return sendToAll(PrivateApiKey.CACHE_STATISTICS)
                .thenApply(responses -> responses.stream().collect(Collectors.toMap(CacheMessages::brokerId, CacheMessages::cacheUse)));
    }

    /**
     * Returns the stalled followers, which are replicas that persistently fail to replicate, on the other brokers. A broker whose release does not
     * support the request is omitted.
     */
    public CompletableFuture<List<StalledFollower>> stalledFollowers() {
        return sendToAll(PrivateApiKey.LIST_STALLED_FOLLOWERS)
                .thenApply(responses -> responses.stream().flatMap(response -> StalledMessages.followers(response).stream()).toList());
    }

    /** Sends a request without a body to all other brokers, and returns the responses that arrive in time. */
    public CompletableFuture<List<Struct>> sendToAll(PrivateApiKey key) {
        return sendToAll(key, new Struct(StatisticsSchemas.REQUEST));
    }

    /** Sends a request to all other brokers, and returns the responses that arrive in time. */
    public CompletableFuture<List<Struct>> sendToAll(PrivateApiKey key, Struct request) {
        List<CompletableFuture<Struct>> responses = metadata.get().brokers().stream().filter(broker -> broker.id() != localId).map(broker ->
                peers.send(broker.id(), key, request).exceptionally(unreachable -> null)).toList();
        if (responses.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        long timeoutMs = LONGER_TIMEOUTS_MS.getOrDefault(key, TIMEOUT_MS);
        return CompletableFuture.anyOf(CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new)), delay.apply(timeoutMs))
                .thenApplyAsync(done -> responses.stream().map(each -> each.getNow(null)).filter(Objects::nonNull).toList(), executor);
    }
}
