package org.milena.broker.operation.statistics;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.group.GroupLag;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.CacheStatisticsRequestData;
import org.milena.protocol.message.CacheStatisticsResponseData;
import org.milena.protocol.message.GroupStatisticsRequestData;
import org.milena.protocol.message.GroupStatisticsResponseData;
import org.milena.protocol.message.ListStalledFollowersRequestData;
import org.milena.protocol.message.ListStalledFollowersResponseData;
import org.milena.protocol.message.TopicStatisticsRequestData;
import org.milena.protocol.message.TopicStatisticsResponseData;

/**
 * Collects statistics from the other live brokers with Milena's own inter-broker requests ({@link PrivateApiKey}). These requests carry no user's
 * identity, so the results are not filtered by what a user may see. A broker that fails or does not respond in time is omitted, so a result can be
 * incomplete; {@link #query} and {@link #gather} name such brokers. Thread-safe.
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
    private final Supplier<List<MemberStatus>> members;
    private final BrokerClock clock;

    /** @param delay returns a future that completes after the given number of milliseconds */
    public PeerStatistics(Supplier<MetadataImage> metadata, int localId, InterBrokerSender peers, Executor executor,
                          LongFunction<CompletableFuture<Void>> delay, Supplier<List<MemberStatus>> members, BrokerClock clock) {
        this.metadata = metadata;
        this.localId = localId;
        this.peers = peers;
        this.executor = executor;
        this.delay = delay;
        this.members = members;
        this.clock = clock;
    }

    /** Returns the statistics of the partitions that other brokers lead, merged by topic name. */
    public CompletableFuture<Map<String, TopicStatistics>> topics() {
        return sendToAll(new TopicStatisticsRequestData(), 0, TopicStatisticsResponseData.class).thenApply(responses -> {
            Map<String, TopicStatistics> all = new HashMap<>();
            responses.forEach(response -> StatisticsMessages.readTopics(response)
                    .forEach((topic, statistics) -> all.merge(topic, statistics, TopicStatistics::plus)));
            return all;
        });
    }

    /** Returns the groups that other brokers coordinate. */
    public CompletableFuture<ByBroker<List<GroupLag>>> groups() {
        return gather(otherBrokers(), LONGER_TIMEOUTS_MS.get(PrivateApiKey.GROUP_STATISTICS), id -> groupStatistics(id).thenApplyAsync(response -> {
            ByBroker<List<GroupLag>> groups = ByBroker.of(id, StatisticsMessages.readGroups(response));
            return response.complete() ? groups : groups.and(missing(id, Reason.COORDINATOR_UNAVAILABLE));
        }, executor));
    }

    public int localId() {
        return localId;
    }

    /** Release 0.4 knows only version 0. */
    private CompletableFuture<GroupStatisticsResponseData> groupStatistics(int broker) {
        GroupStatisticsRequestData request = new GroupStatisticsRequestData();
        return FutureUtils.recover(peers.send(broker, request, 1, GroupStatisticsResponseData.class), UnsupportedVersionException.class,
                () -> peers.send(broker, request, 0, GroupStatisticsResponseData.class));
    }

    /** Returns the segment cache use by broker id. */
    public CompletableFuture<Map<Integer, CacheUse>> caches() {
        return sendToAll(new CacheStatisticsRequestData(), 0, CacheStatisticsResponseData.class)
                .thenApply(responses -> responses.stream().collect(Collectors.toMap(CacheStatisticsResponseData::broker, CacheMessages::cacheUse)));
    }

    /**
     * Returns the stalled followers, which are replicas that persistently fail to replicate, on the other brokers. A broker whose release does not
     * support the request is omitted.
     */
    public CompletableFuture<List<StalledFollower>> stalledFollowers() {
        return sendToAll(new ListStalledFollowersRequestData(), 0, ListStalledFollowersResponseData.class)
                .thenApply(responses -> responses.stream().flatMap(response -> StalledMessages.followers(response).stream()).toList());
    }

    /** Sends a request to all other brokers, and returns the responses that arrive in time. */
    public <R extends ApiMessage> CompletableFuture<List<R>> sendToAll(ApiMessage request, int version, Class<R> responseType) {
        long timeoutMs = LONGER_TIMEOUTS_MS.getOrDefault(PrivateApiKey.of(request), TIMEOUT_MS);
        return gather(otherBrokers(), timeoutMs, id -> peers.send(id, request, version, responseType).thenApply(response ->
                ByBroker.of(id, response))).thenApply(responses -> List.copyOf(responses.values().values()));
    }

    /**
     * Returns a cached query of all other brokers, whose result names those that are missing. A broker that was shut down is not missing, because it
     * has no clients and holds nothing in memory.
     *
     * @param reader converts a broker's id and response to its share
     */
    public <R extends ApiMessage, T> Cached<ByBroker<T>> query(ApiMessage request, Class<R> responseType, BiFunction<Integer, R,
            ByBroker<T>> reader) {
        return new Cached<>(() -> {
            List<Integer> live = otherBrokers();
            ByBroker<T> offline = ByBroker.without(members.get().stream().map(MemberStatus::member)
                    .filter(member -> member.state() == Member.State.ACTIVE && member.id() != localId && !live.contains(member.id()))
                    .map(member -> new MissingBroker(member.id(), Reason.OFFLINE)).toList());
            return gather(live, id -> peers.send(id, request, responseType).thenApplyAsync(response -> reader.apply(id, response), executor))
                    .thenApply(offline::and);
        }, clock);
    }

    /** Makes a call for each broker at once. Completes within a second, and reports a broker as missing if its call fails or takes longer. */
    public <T> CompletableFuture<ByBroker<T>> gather(Collection<Integer> brokers, IntFunction<CompletableFuture<ByBroker<T>>> call) {
        return gather(brokers, TIMEOUT_MS, call);
    }

    private <T> CompletableFuture<ByBroker<T>> gather(Collection<Integer> brokers, long timeoutMs, IntFunction<CompletableFuture<ByBroker<T>>> call) {
        ByBroker<T> none = ByBroker.without(List.of());
        if (brokers.isEmpty()) {
            return CompletableFuture.completedFuture(none);
        }
        Map<Integer, CompletableFuture<ByBroker<T>>> calls = new LinkedHashMap<>();
        brokers.forEach(id -> calls.put(id, call.apply(id).exceptionally(error -> missing(id,
                Errors.maybeUnwrapException(error) instanceof UnsupportedVersionException ? Reason.EARLIER_RELEASE : Reason.NO_RESPONSE))));
        return CompletableFuture.anyOf(CompletableFuture.allOf(calls.values().toArray(CompletableFuture[]::new)), delay.apply(timeoutMs))
                .thenApplyAsync(done -> calls.entrySet().stream().map(each -> each.getValue().getNow(missing(each.getKey(), Reason.NO_RESPONSE)))
                        .reduce(none, ByBroker::and), executor);
    }

    private static <T> ByBroker<T> missing(int broker, Reason reason) {
        return ByBroker.without(List.of(new MissingBroker(broker, reason)));
    }

    private List<Integer> otherBrokers() {
        return metadata.get().brokers().stream().map(BrokerImage::id).filter(id -> id != localId).toList();
    }
}
