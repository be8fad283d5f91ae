package org.milena.broker.handler.share;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ShareSessionLimitReachedException;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.fetch.CopyBudget;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.share.AwaitedOutcome;
import org.milena.broker.share.Fetcher;
import org.milena.broker.share.SharePartitions;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.TaggedFields;
import org.milena.protocol.selector.InvalidSelectorException;
import org.milena.protocol.selector.Selector;

/**
 * ShareFetch v1-2: finds the session, applies the request's acknowledgements, and then starts a {@link ShareFetchOperation}. It needs READ on the
 * group. Each request is authorized for every topic of its session; a denied topic fails and the others are served.
 */
public final class ShareFetchHandler implements RequestHandler<ShareFetchRequestData> {

    /** The {@code ShareAcquireMode} in which {@code MaxRecords} is exact (KIP-1206). */
    static final byte RECORD_LIMIT = 1;
    private static final int MAX_UNFOLLOWED_KEYS = 100_000;
    private static final int MAX_AWAITED_OUTCOMES = 10_000;
    private static final int AWAITED_OUTCOME_BYTES = 2 * Long.BYTES;

    /**
     * What all share fetches of a broker use.
     *
     * @param copies   bounds the heap of the responses that cannot be sent from a file
     * @param maxBytes {@code fetch.max.bytes}
     */
    public record Parts(ReplicaManager replicas, SharePartitions partitions, TopicMetrics metrics, CopyBudget copies, int maxBytes,
                        BrokerClock clock) {
    }

    private final Parts parts;
    private final ShareSessions sessions;

    public ShareFetchHandler(Parts parts, ShareSessions sessions) {
        this.parts = parts;
        this.sessions = sessions;
    }

    public Api<ShareFetchRequestData, ShareFetchResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.SHARE_FETCH, 1, 2),
                Routing.leaderOnDataLoop(this::firstPartition),
                AccessRule.forClients((request, check) -> check.require(Operation.READ, Resource.group(named(request.groupId())))),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.FETCH,
                this);
    }

    /** A null group id is authorized as the empty one, and then refused as invalid. */
    static String named(String groupId) {
        return groupId == null ? "" : groupId;
    }

    private TopicPartition firstPartition(ShareFetchRequestData request) {
        var topic = request.topics().iterator().next();
        return new TopicPartition(parts.replicas().topicName(topic.topicId()), topic.partitions().iterator().next().partitionIndex());
    }

    @Override
    public void handle(RequestContext context, ShareFetchRequestData request) {
        ShareSession.Key key = ShareSessions.key(request.groupId(), request.memberId());
        List<PartitionId> named = new ArrayList<>();
        Set<PartitionId> dropped = new HashSet<>();
        Acknowledgements acknowledgements = new Acknowledgements(request.isRenewAck(), false);
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> {
            PartitionId id = new PartitionId(topic.topicId(), partition.partitionIndex());
            named.add(id);
            if (TaggedFields.has(partition, PrivateAcknowledgeTypes.LOCKS_DROPPED_TAG)) {
                dropped.add(id);
            }
            if (!partition.acknowledgementBatches().isEmpty()) {
                acknowledgements.add(id, partition.acknowledgementBatches().stream()
                        .map(batch -> new Acknowledgements.Batch(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes(), 0)).toList());
            }
        }));
        validate(request, acknowledgements);

        Selector selector = selector(request, key);
        Fetcher fetcher = new Fetcher(key.memberId(), selector, unfollowedKeys(request), awaitedOutcomes(request));
        int epoch = request.shareSessionEpoch();
        ShareSession session;
        try {
            session = epoch == ShareSessions.INITIAL_EPOCH ? sessions.open(context, key) : sessions.resume(context, key, epoch);
        } catch (ShareSessionLimitReachedException e) { // Delayed as in Kafka, because the client retries at once.
            context.onClose(context.schedule(Math.max(0, request.maxWaitMs()), () -> context.fail(e))::cancel);
            return;
        }
        session.setSelector(selector);
        session.release(dropped);
        LeaderLookup lookup = new LeaderLookup(parts.replicas(), context);
        boolean closes = epoch == ShareSessions.FINAL_EPOCH;
        List<SessionPartition> wanted = closes ? List.of() : session.update(named, forgotten(request), lookup::exists);
        ShareFetchResponse response = new ShareFetchResponse(session, lookup, named, acknowledgements);
        CompletableFuture<Boolean> configured = request.maxRecords() > 0 && !closes ? session.awaitConfigs()
                : CompletableFuture.completedFuture(true);
        ShareFetchOperation fetch = new ShareFetchOperation(parts, context, request, session, fetcher, lookup,
                request.maxRecords() > 0 ? wanted : List.of(), response);
        if (!acknowledgements.isEmpty() || closes) {
            acknowledgements.apply(parts.partitions(), lookup, session, closes)
                    .thenAcceptBothAsync(configured, (done, current) -> fetch.start(current), context.executor());
        } else if (configured.isDone()) {
            fetch.start(configured.join());
        } else {
            configured.thenAcceptAsync(fetch::start, context.executor());
        }
    }

    /** Returns null if the request has none. An invalid one changes nothing in the session. */
    private Selector selector(ShareFetchRequestData request, ShareSession.Key key) {
        byte[] field = TaggedFields.find(request, PrivateAcknowledgeTypes.SELECTOR_TAG);
        String text = field == null ? "" : Utils.utf8(field);
        if (text.isBlank()) {
            return null;
        }
        Selector known = sessions.selectorOf(key);
        try {
            return known != null && known.text().equals(text) ? known : Selector.parse(text);
        } catch (InvalidSelectorException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }

    /** Returns null unless the member follows its keys. */
    private static Set<Long> unfollowedKeys(ShareFetchRequestData request) {
        byte[] field = TaggedFields.find(request, PrivateAcknowledgeTypes.FOLLOW_TAG);
        if (field == null) {
            return null;
        }
        if (field.length % Long.BYTES != 0 || field.length > MAX_UNFOLLOWED_KEYS * Long.BYTES) {
            throw new InvalidRequestException("A fetch can name up to " + MAX_UNFOLLOWED_KEYS + " keys, with 8 bytes each");
        }
        Set<Long> hashes = new HashSet<>();
        for (ByteBuffer content = ByteBuffer.wrap(field); content.hasRemaining();) {
            hashes.add(content.getLong());
        }
        return hashes;
    }

    private static List<AwaitedOutcome> awaitedOutcomes(ShareFetchRequestData request) {
        byte[] field = TaggedFields.find(request, PrivateAcknowledgeTypes.AWAITED_OUTCOMES_TAG);
        if (field == null) {
            return List.of();
        }
        if (field.length % AWAITED_OUTCOME_BYTES != 0 || field.length > MAX_AWAITED_OUTCOMES * AWAITED_OUTCOME_BYTES) {
            throw new InvalidRequestException("A fetch can await up to " + MAX_AWAITED_OUTCOMES + " outcomes, with 16 bytes each");
        }
        List<AwaitedOutcome> awaited = new ArrayList<>();
        for (ByteBuffer content = ByteBuffer.wrap(field); content.hasRemaining();) {
            awaited.add(new AwaitedOutcome(content.getLong(), content.getLong()));
        }
        return awaited;
    }

    private static void validate(ShareFetchRequestData request, Acknowledgements acknowledgements) {
        if (request.shareSessionEpoch() == ShareSessions.INITIAL_EPOCH && !acknowledgements.isEmpty()) {
            throw new InvalidRequestException("The request that opens a share session cannot have acknowledgements");
        }
        if (request.isRenewAck() && (request.maxWaitMs() != 0 || request.minBytes() != 0 || request.maxBytes() != 0 || request.maxRecords() != 0)) {
            throw new InvalidRequestException("With IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0");
        }
        if (request.shareAcquireMode() < 0 || request.shareAcquireMode() > RECORD_LIMIT) {
            throw new InvalidRequestException("Unknown share acquire mode " + request.shareAcquireMode());
        }
    }

    private static List<PartitionId> forgotten(ShareFetchRequestData request) {
        List<PartitionId> forgotten = new ArrayList<>(0);
        request.forgottenTopicsData().forEach(topic -> topic.partitions().forEach(index -> forgotten.add(new PartitionId(topic.topicId(), index))));
        return forgotten;
    }
}
