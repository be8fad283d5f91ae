package org.milena.broker.handler.fetch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.TopicAuthorization;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.time.BrokerClock;

/**
 * Fetch: finds the session the request belongs to and starts the {@link FetchOperation}. Each request is authorized for every topic of its session,
 * named in the request or not; a denied topic fails and the others are served.
 */
public final class FetchHandler implements RequestHandler<FetchRequestData> {

    private static final int FINAL_EPOCH = -1;
    private static final int INITIAL_EPOCH = 0;
    private static final int DEFAULT_REMOTE_WAIT_MS = 500;
    static final short TOPIC_IDS_SINCE = 13;

    private final ReplicaManager replicas;
    private final TopicMetrics metrics;
    private final FetchSessionCache sessions;
    private final BrokerClock clock;
    private final int maxBytes;
    private final CopyBudget budget;
    private final boolean redirects;
    private final IntSupplier remoteWaitMs;

    /** Sends no consumer to a follower. */
    public FetchHandler(ReplicaManager replicas, TopicMetrics metrics, BrokerClock clock, int sessionSlots, int maxBytes, long copyBytes) {
        this(replicas, metrics, clock, sessionSlots, maxBytes, copyBytes, false, () -> DEFAULT_REMOTE_WAIT_MS);
    }

    /**
     * @param maxBytes {@code fetch.max.bytes}: the most one response carries, unless its first batch is larger
     * @param copyBytes the heap that copies of what other directories hold may take, over all connections
     * @param redirects consumers that name their rack are sent to followers in it (KIP-392)
     * @param remoteWaitMs {@code remote.fetch.max.wait.ms}
     */
    public FetchHandler(ReplicaManager replicas, TopicMetrics metrics, BrokerClock clock, int sessionSlots, int maxBytes, long copyBytes,
                        boolean redirects, IntSupplier remoteWaitMs) {
        this.remoteWaitMs = remoteWaitMs;
        this.redirects = redirects;
        this.replicas = replicas;
        this.metrics = metrics;
        this.clock = clock;
        this.sessions = new FetchSessionCache(sessionSlots, clock);
        this.maxBytes = maxBytes;
        this.budget = new CopyBudget(copyBytes, CopyingReads.MAX_COPIED_BYTES, clock);
    }

    @Override
    public void handle(RequestContext context, FetchRequestData request) {
        int epoch = request.sessionEpoch();
        boolean topicIds = context.apiVersion() >= TOPIC_IDS_SINCE;
        if (epoch == FINAL_EPOCH || epoch == INITIAL_EPOCH) {
            if (request.sessionId() != 0 && ownSession(context, request.sessionId()) != null) {
                sessions.close(request.sessionId());
            }
            Optional<FetchSession> session = epoch == FINAL_EPOCH ? Optional.empty()
                    : sessions.create(new FetchSession.Owner(context.principal(), context.member()), request, topicIds);
            List<FetchPartition> partitions = session.map(s -> s.update(request))
                    .orElseGet(() -> new ArrayList<>(FetchSession.partitionsOf(request).values()));
            start(context, request, session.orElse(null), true, partitions);
            return;
        }
        FetchSession session = ownSession(context, request.sessionId());
        Errors error = session == null ? Errors.FETCH_SESSION_ID_NOT_FOUND
                : session.usesTopicIds() != topicIds ? Errors.FETCH_SESSION_TOPIC_ID_ERROR
                : session.advance(epoch, clock.monotonicMillis()) ? Errors.NONE : Errors.INVALID_FETCH_SESSION_EPOCH;
        if (error != Errors.NONE) {
            context.reply(new FetchResponseData().setErrorCode(error.code()).setSessionId(0));
            return;
        }
        List<FetchPartition> partitions = session.update(request);
        if (partitions.isEmpty()) { // all forgotten: as in Kafka, that ends it
            sessions.close(session.id());
            start(context, request, null, true, new ArrayList<>(FetchSession.partitionsOf(request).values()));
        } else {
            start(context, request, session, false, partitions);
        }
    }

    /** Null if there is no such session, or if it belongs to another principal. */
    private FetchSession ownSession(RequestContext context, int id) {
        FetchSession session = sessions.get(id);
        return session != null && session.belongsTo(context.principal(), context.member()) ? session : null;
    }

    private void start(RequestContext context, FetchRequestData request, FetchSession session, boolean full, List<FetchPartition> partitions) {
        int limit = Math.min(Math.min(request.maxBytes(), maxBytes), context.quota().maxFetchBytes());
        PartitionReader reader = reader(context, request);
        PartitionLookup lookup = new PartitionLookup(replicas, context, reader.follows() ? "" : request.rackId(), redirects,
                TopicAuthorization.of(context.authorization(), Operation.READ));
        long deadlineNanos = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.maxWaitMs()));
        new FetchOperation(context, request, lookup, metrics, clock, sessions, session, full, partitions, limit, budget, reader, deadlineNanos,
                remoteWaitMs).start();
    }

    /** Only a broker of this cluster counts as a replica: a high watermark must not move by a stranger's word. */
    private static PartitionReader reader(RequestContext context, FetchRequestData request) {
        int replica = request.replicaState().replicaId();
        return replica >= 0 && replica == context.member() ? PartitionReader.of(new Follower(replica, request.replicaState().replicaEpoch()))
                : PartitionReader.of(request.isolationLevel() == 1);
    }

    /** Share fetches draw on the same budget. */
    public CopyBudget copyBudget() {
        return budget;
    }

    /** Bytes of copies that clients have not taken yet. */
    public long copiedBytes() {
        return budget.used();
    }
}
