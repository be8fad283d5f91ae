package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.replication.FollowedPartition.Position;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Fetches all partitions that this broker follows from one leader, with Kafka's Fetch request and an incremental fetch session (KIP-227). A
 * partition is in at most one request at a time, and is fetched again only after the whole response has been appended. So each fetch offset also
 * reports this replica's log end offset to the leader.
 *
 * <p>There are two <em>lanes</em>, each a sequence of requests with at most one in flight. A request of the main lane may wait at the leader for
 * {@value #MAX_WAIT_MS} ms if there are no new records. A partition that is added meanwhile must not wait that long, because producers may be waiting
 * for this replica. It is fetched on the extra lane until the main lane's request has completed, and then moves to the main lane.
 *
 * <p>A partition stays in the session without being examined until a response mentions it or {@value #REFRESH_MS} ms have passed. A request
 * therefore costs time only for the partitions that change.
 *
 * <p>Thread-safe. Nothing blocks: appends run on the executors of their log directories.
 */
final class ReplicaFetcher {

    /** A Fetch version that has topic ids and the follower's broker epoch (KIP-903). */
    static final short VERSION = 17;

    /** The default of Kafka's {@code replica.fetch.wait.max.ms}. While all partitions are idle, requests are sent at this interval. */
    private static final int MAX_WAIT_MS = 500;

    /** The maximum wait of a request while the extra lane is in use, so that its partitions soon move to the main lane. */
    private static final int HANDOVER_WAIT_MS = 50;

    /**
     * The maximum wait of a request while consumers on this broker wait for the high watermark. The leader completes a fetch for new records, but not
     * for a new high watermark, so the follower has to poll.
     */
    private static final int COMMIT_POLL_MS = 5;

    /** The delay before a failed fetch is retried. Retries continue until the metadata names another leader. */
    private static final int BACKOFF_MS = 100;

    /** How often all partitions are examined, even idle ones. This records their fetches as successful, and finds changed log start offsets. */
    private static final int REFRESH_MS = 2_000;
    private static final System.Logger LOG = System.getLogger(ReplicaFetcher.class.getName());

    private static final class FetchState {
        private final FollowedPartition partition;
        private final FollowerFetchSession.Key key;
        /** The position that the leader was last asked for. */
        private Position position;
        /** The lane that fetches this partition; null while it is unassigned. */
        private Lane lane;
        private long notBeforeNanos;
        /** The current request has failed for this partition. */
        private boolean hasFailed;
        /** The response to the current request mentions this partition. */
        private boolean isInResponse;

        private FetchState(FollowedPartition partition, long nowNanos) {
            this.partition = partition;
            this.key = new FollowerFetchSession.Key(partition.topicId(), partition.topicPartition().partition());
            this.notBeforeNanos = nowNanos;
        }
    }

    /** A sequence of Fetch requests, of which at most one is in flight. */
    private static final class Lane {
        private final FollowerFetchSession session;
        /** The partitions that were assigned for the current request, or that its response mentions. */
        private Set<FetchState> touched = new LinkedHashSet<>();
        private boolean isInFlight;
        /** The current request has a short maximum wait, because the extra lane has partitions to hand over. */
        private boolean hasShortWait;
        /** Consumers of a partition in the current request wait for the high watermark to advance; see {@link #COMMIT_POLL_MS}. */
        private boolean awaitsCommit;
        /** The number of unfinished appends of the current response, plus one while the response is being dispatched. */
        private int pendingTasks;
        /** Completed when {@link #pendingTasks} reaches 0, which releases the memory of the response. */
        private CompletableFuture<Void> consumed;

        private Lane(FollowerFetchSession session) {
            this.session = session;
        }
    }

    private final int leader;
    private final Follower self;
    private final ReplicaFetchers.Limits limits;
    private final InterBrokerSender peers;
    private final Timer timer;
    private final BrokerClock clock;
    private final Lane mainLane = new Lane(new FollowerFetchSession());
    /** Fetches partitions until {@link #mainLane} can take them. It has no session, because its partitions change from one request to the next. */
    private final Lane extraLane = new Lane(FollowerFetchSession.sessionless());
    private final Map<TopicPartition, FetchState> partitions = new LinkedHashMap<>();
    private final Map<FollowerFetchSession.Key, FetchState> byKey = new HashMap<>();
    /** The partitions that are in no lane. The next request takes those that are not backing off. */
    private final Set<FetchState> unassigned = new LinkedHashSet<>();
    private long lastRefreshNanos;
    /** Whether the timer will call {@link #wake} for the partitions that are backing off. */
    private boolean isWakeScheduled;
    private boolean closed;

    ReplicaFetcher(int leader, Follower self, ReplicaFetchers.Limits limits, InterBrokerSender peers, Timer timer, BrokerClock clock) {
        this.leader = leader;
        this.self = self;
        this.limits = limits;
        this.peers = peers;
        this.timer = timer;
        this.clock = clock;
        this.lastRefreshNanos = clock.nanoTime();
    }

    void add(FollowedPartition partition) {
        synchronized (this) {
            FetchState state = new FetchState(partition, clock.nanoTime());
            FetchState replaced = partitions.put(partition.topicPartition(), state);
            if (replaced != null) {
                drop(replaced);
            }
            byKey.put(state.key, state);
            unassigned.add(state);
        }
        maybeFetch();
    }

    synchronized void remove(FollowedPartition partition) {
        FetchState state = partitions.get(partition.topicPartition());
        if (state != null && state.partition == partition) {
            partitions.remove(partition.topicPartition());
            drop(state);
        }
    }

    private void drop(FetchState state) {
        byKey.remove(state.key);
        unassigned.remove(state);
        state.lane = null;
        mainLane.session.forget(state.key);
    }

    synchronized void close() {
        closed = true;
        partitions.values().forEach(this::drop);
        partitions.clear();
    }

    // ---- requests

    private void maybeFetch() {
        FetchRequestData request;
        Lane lane;
        CompletableFuture<Void> consumed = new CompletableFuture<>();
        synchronized (this) {
            lane = !mainLane.isInFlight ? mainLane : extraLane.isInFlight || mainLane.hasShortWait ? null : extraLane;
            if (lane == null || closed) {
                return;
            }
            Map<FollowerFetchSession.Key, FetchPartition> toFetch = assignPartitions(lane);
            if (toFetch.isEmpty() && !lane.session.hasPartitions()) {
                return;
            }
            lane.isInFlight = true;
            lane.consumed = consumed;
            lane.hasShortWait = extraLane.isInFlight;
            request = new FetchRequestData()
                    .setMaxWaitMs(lane.awaitsCommit ? COMMIT_POLL_MS : extraLane.isInFlight ? HANDOVER_WAIT_MS : MAX_WAIT_MS)
                    .setMinBytes(1).setMaxBytes(limits.responseBytes())
                    .setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(self.broker()).setReplicaEpoch(self.incarnation()));
            lane.session.fillRequest(request, toFetch);
        }
        peers.fetch(leader, VERSION, request, consumed).whenComplete((response, error) -> onResponse(lane, response, error));
    }

    /** Assigns all unassigned partitions to the lane, except those that are backing off, and returns their entries for the request. */
    private Map<FollowerFetchSession.Key, FetchPartition> assignPartitions(Lane lane) {
        long now = clock.nanoTime();
        boolean anyBacksOff = false;
        lane.awaitsCommit = false;
        Map<FollowerFetchSession.Key, FetchPartition> toFetch = new LinkedHashMap<>();
        for (Iterator<FetchState> iterator = unassigned.iterator(); iterator.hasNext();) {
            FetchState state = iterator.next();
            if (now - state.notBeforeNanos < 0) {
                anyBacksOff = true;
                lane.session.forget(state.key);
            } else {
                iterator.remove();
                lane.touched.add(state);
                FollowedPartition partition = state.partition;
                Position position = partition.position();
                state.position = position;
                state.lane = lane;
                state.hasFailed = false;
                state.isInResponse = false;
                lane.awaitsCommit |= partition.consumersAwaitCommit(now);
                boolean isThrottled = partition.lacksCommitted() && limits.quota().shouldThrottle(partition.topicPartition());
                toFetch.put(state.key, new FetchPartition().setPartition(state.key.partition())
                        .setFetchOffset(position.offset()).setLastFetchedEpoch(position.lastFetchedEpoch())
                        .setLogStartOffset(position.logStartOffset()).setCurrentLeaderEpoch(partition.leaderEpoch())
                        .setPartitionMaxBytes(isThrottled ? 0 : Math.max(1, limits.partitionBytes()))); // 0 asks for no records
            }
        }
        if (anyBacksOff && !isWakeScheduled) {
            isWakeScheduled = true;
            timer.schedule(BACKOFF_MS, this::wake);
        }
        return toFetch;
    }

    private void wake() {
        synchronized (this) {
            isWakeScheduled = false;
        }
        maybeFetch();
    }

    // ---- responses

    private void onResponse(Lane lane, ApiMessage message, Throwable error) {
        boolean isAccepted = error == null && ((FetchResponseData) message).errorCode() == Errors.NONE.code();
        synchronized (this) {
            if (error != null) {
                lane.session.reset();
            } else {
                lane.session.handleResponse((FetchResponseData) message);
            }
            lane.pendingTasks = 1;
            if (!isAccepted) {
                String reason = error == null ? describeErrorCode(((FetchResponseData) message).errorCode())
                        : "the leader cannot be reached (" + describe(error) + "); check the network and its advertised.listeners";
                partitions.values().stream().filter(state -> state.lane == lane).forEach(state -> backOff(state, reason));
            }
        }
        if (isAccepted && !((FetchResponseData) message).responses().isEmpty()) {
            processResponse(lane, (FetchResponseData) message);
        }
        onTaskDone(lane);
    }

    private static String describeErrorCode(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        return "the leader responds with " + error.name() + " (" + error.message() + ")";
    }

    private static String describe(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private void backOff(FetchState state, String reason) {
        state.hasFailed = true;
        state.partition.onFetchFailed(reason);
        state.notBeforeNanos = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACKOFF_MS);
    }

    private void processResponse(Lane lane, FetchResponseData response) {
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData data : topic.partitions()) {
                FetchState state;
                synchronized (this) {
                    state = byKey.get(new FollowerFetchSession.Key(topic.topicId(), data.partitionIndex()));
                    if (state == null || state.lane != lane) {
                        continue;
                    }
                    state.isInResponse = true;
                    lane.touched.add(state);
                    lane.pendingTasks++;
                }
                state.partition.announceTruncation(data);
                submitAppend(lane, state, state.position, data);
            }
        }
    }

    private void submitAppend(Lane lane, FetchState state, Position requested, FetchResponseData.PartitionData data) {
        try {
            state.partition.execute(() -> {
                try {
                    processPartition(state, requested, data);
                } finally {
                    onTaskDone(lane);
                }
            });
        } catch (RejectedExecutionException stopping) {
            onTaskDone(lane);
        }
    }

    private void processPartition(FetchState state, Position requested, FetchResponseData.PartitionData data) {
        Errors error = Errors.forCode(data.errorCode());
        String failure = null;
        try {
            if (error == Errors.NONE) {
                limits.quota().recordBytes(state.partition.topicPartition(), data.records() == null ? 0 : data.records().sizeInBytes(),
                        state.partition.lacksCommitted());
                state.partition.processPartitionData(requested, data);
            } else if (error == Errors.OFFSET_OUT_OF_RANGE && data.logStartOffset() >= 0) {
                state.partition.handleOutOfRange(data.logStartOffset(), data.highWatermark());
            } else if (error == Errors.OFFSET_MOVED_TO_TIERED_STORAGE) {
                state.partition.handleMovedToTieredStorage(requested, ReplicaStart.in(data).orElseThrow(error::exception));
            } else {
                if (error == Errors.KAFKA_STORAGE_ERROR || error == Errors.CORRUPT_MESSAGE) {
                    state.partition.handleUnreadable();
                }
                failure = describeErrorCode(data.errorCode());
            }
        } catch (RuntimeException | Error e) {
            failure = "the leader's records cannot be appended (" + describe(e) + ")";
            if (!(e instanceof ApiException) && !failure.equals(state.partition.failure())) {
                LOG.log(Level.ERROR, "Records of " + state.partition.topicPartition() + " from broker " + leader + " could not be appended", e);
            }
        }
        if (failure != null) { // StalledReplicas logs the failure if it persists.
            synchronized (this) {
                backOff(state, failure);
            }
        }
    }

    private void onTaskDone(Lane lane) {
        synchronized (this) {
            if (--lane.pendingTasks > 0) {
                return;
            }
            lane.consumed.complete(null);
            lane.isInFlight = false;
            long now = clock.nanoTime();
            boolean releasesAll = lane.session.isFull();
            for (FetchState state : lane.touched) {
                if (state.lane == lane) {
                    finishFetch(state, releasesAll, now);
                }
            }
            if (lane == mainLane && (releasesAll || now - lastRefreshNanos >= TimeUnit.MILLISECONDS.toNanos(REFRESH_MS))) {
                lastRefreshNanos = now;
                for (FetchState state : partitions.values()) {
                    if (state.lane == mainLane) {
                        finishFetch(state, releasesAll || !state.partition.isAt(state.position), now);
                    }
                }
            }
            lane.touched = new LinkedHashSet<>(); // clear() would take time proportional to the largest size that the set ever had.
        }
        maybeFetch();
    }

    /** Records a successful fetch, and releases the partition from its lane if its entry in the next request may have to change. */
    private void finishFetch(FetchState state, boolean mustRelease, long nowNanos) {
        if (!state.hasFailed) {
            state.partition.onFetchSucceeded(nowNanos);
        }
        if (mustRelease || state.hasFailed || state.isInResponse || !state.partition.endsAtHighWatermark()) {
            state.lane = null;
            unassigned.add(state);
        }
    }
}
