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
import org.milena.broker.cluster.Peers;
import org.milena.broker.replication.FollowedPartition.Position;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Pulls what one leader has for the partitions that this broker follows there, by Kafka's own Fetch with an incremental session (KIP-227). Of each
 * partition one request is under way at a time, and the next one begins where all of its answer is in the logs: so it also says how far this broker
 * has come.
 *
 * <p>One request may wait at the leader for long, where nobody writes. A partition that comes meanwhile doesn't wait for its answer, as writers may
 * wait for this broker: others ask for it, until the long one is over and takes it in.
 *
 * <p>A partition stays in the session's requests without being looked at, until a response mentions it or {@value #REFRESH_MS} ms have passed. A
 * request therefore costs time only for the partitions that change.
 *
 * <p>Thread-safe. Nothing blocks: appends run on the threads of their directories.
 */
final class ReplicaFetcher {

    /** Speaks of topics by id, and says which start of the broker asks (KIP-903). */
    private static final short VERSION = 17;

    /** As Kafka's {@code replica.fetch.wait.max.ms}: idle partitions cost a request in that time. */
    private static final int WAIT_MS = 500;

    /** For as long two requests may wait for each other before they become one. */
    private static final int JOINING_MS = 50;

    /** A leader answers for records, not for its high watermark: where consumers read here and wait for that, it is asked for so often. */
    private static final int COMMIT_POLL_MS = 5;

    /** A leader that is gone or not ready is asked again after this time, until the metadata names another. */
    private static final int BACKOFF_MS = 100;

    /** How often all partitions are looked at, to report a log start offset that retention has moved and to note that the leader responds. */
    private static final int REFRESH_MS = 2_000;
    private static final System.Logger LOG = System.getLogger(ReplicaFetcher.class.getName());

    private static final class Followed {
        private final FollowedPartition partition;
        private final LeaderSession.Key key;
        /** What the request under way asks for, if there is one. */
        private Position asked;
        private Line line;
        private long notBeforeNanos;
        /** The request under way has failed for this partition. */
        private boolean hasFailed;
        /** The response to the request under way mentions this partition. */
        private boolean hasNews;

        private Followed(FollowedPartition partition, long nowNanos) {
            this.partition = partition;
            this.key = new LeaderSession.Key(partition.topicId(), partition.topicPartition().partition());
            this.notBeforeNanos = nowNanos;
        }
    }

    /** Requests of which one is under way at a time. */
    private static final class Line {
        private final LeaderSession session;
        /** The partitions that the present request has taken in, or that its response mentions. */
        private Set<Followed> touched = new LinkedHashSet<>();
        private boolean underWay;
        /** Doesn't wait for long, because the other line has partitions to hand over. */
        private boolean isBrief;
        private boolean awaitsCommit;
        /** Appends of the present answer that are not done, and one for the answer itself. */
        private int outstanding;
        /** Completed when those are done, which releases the memory of the response. */
        private CompletableFuture<Void> consumed;

        private Line(LeaderSession session) {
            this.session = session;
        }
    }

    private final int leader;
    private final Follower self;
    private final ReplicaFetchers.Limits limits;
    private final Peers peers;
    private final Timer timer;
    private final BrokerClock clock;
    private final Line all = new Line(new LeaderSession());
    /** For those that {@link #all} doesn't ask for yet: never in a session, as the next request is for others. */
    private final Line newcomers = new Line(LeaderSession.none());
    private final Map<TopicPartition, Followed> partitions = new LinkedHashMap<>();
    private final Map<LeaderSession.Key, Followed> byKey = new HashMap<>();
    /** The partitions that are in no line. */
    private final Set<Followed> free = new LinkedHashSet<>();
    private long refreshedNanos;
    /** {@link #next} comes by itself for those that rest. */
    private boolean willWake;
    private boolean closed;

    ReplicaFetcher(int leader, Follower self, ReplicaFetchers.Limits limits, Peers peers, Timer timer, BrokerClock clock) {
        this.leader = leader;
        this.self = self;
        this.limits = limits;
        this.peers = peers;
        this.timer = timer;
        this.clock = clock;
        this.refreshedNanos = clock.nanoTime();
    }

    void add(FollowedPartition partition) {
        synchronized (this) {
            Followed followed = new Followed(partition, clock.nanoTime());
            Followed replaced = partitions.put(partition.topicPartition(), followed);
            if (replaced != null) {
                drop(replaced);
            }
            byKey.put(followed.key, followed);
            free.add(followed);
        }
        next();
    }

    synchronized void remove(FollowedPartition partition) {
        Followed known = partitions.get(partition.topicPartition());
        if (known != null && known.partition == partition) {
            partitions.remove(partition.topicPartition());
            drop(known);
        }
    }

    private void drop(Followed followed) {
        byKey.remove(followed.key);
        free.remove(followed);
        followed.line = null;
        all.session.forget(followed.key);
    }

    synchronized void close() {
        closed = true;
        partitions.values().forEach(this::drop);
        partitions.clear();
    }

    // ---- asking

    private void next() {
        FetchRequestData request;
        Line line;
        CompletableFuture<Void> consumed = new CompletableFuture<>();
        synchronized (this) {
            line = !all.underWay ? all : newcomers.underWay || all.isBrief ? null : newcomers;
            if (line == null || closed) {
                return;
            }
            Map<LeaderSession.Key, FetchPartition> wanted = take(line);
            if (wanted.isEmpty() && !line.session.hasPartitions()) {
                return;
            }
            line.underWay = true;
            line.consumed = consumed;
            line.isBrief = newcomers.underWay;
            request = new FetchRequestData().setMaxWaitMs(line.awaitsCommit ? COMMIT_POLL_MS : newcomers.underWay ? JOINING_MS : WAIT_MS)
                    .setMinBytes(1).setMaxBytes(limits.responseBytes())
                    .setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(self.broker()).setReplicaEpoch(self.incarnation()));
            line.session.write(request, wanted);
        }
        peers.fetch(leader, VERSION, request, consumed).whenComplete((answer, error) -> answered(line, answer, error));
    }

    /** All that nobody asks for now, but for those that rest. */
    private Map<LeaderSession.Key, FetchPartition> take(Line line) {
        long now = clock.nanoTime();
        boolean anyRests = false;
        line.awaitsCommit = false;
        Map<LeaderSession.Key, FetchPartition> wanted = new LinkedHashMap<>();
        for (Iterator<Followed> each = free.iterator(); each.hasNext();) {
            Followed followed = each.next();
            if (now - followed.notBeforeNanos < 0) {
                anyRests = true;
                line.session.forget(followed.key);
            } else {
                each.remove();
                line.touched.add(followed);
                FollowedPartition partition = followed.partition;
                Position position = partition.position();
                followed.asked = position;
                followed.line = line;
                followed.hasFailed = false;
                followed.hasNews = false;
                line.awaitsCommit |= partition.awaitsCommit(now);
                boolean waits = partition.lacksCommitted() && limits.quota().holdsBack(partition.topicPartition());
                wanted.put(followed.key, new FetchPartition().setPartition(followed.key.partition())
                        .setFetchOffset(position.offset()).setLastFetchedEpoch(position.lastEpoch()).setLogStartOffset(position.logStart())
                        .setCurrentLeaderEpoch(partition.leaderEpoch())
                        .setPartitionMaxBytes(waits ? 0 : Math.max(1, limits.partitionBytes()))); // 0 asks for no records
            }
        }
        if (anyRests && !willWake) {
            willWake = true;
            timer.schedule(BACKOFF_MS, this::wake);
        }
        return wanted;
    }

    private void wake() {
        synchronized (this) {
            willWake = false;
        }
        next();
    }

    // ---- the answer

    private void answered(Line line, ApiMessage message, Throwable error) {
        boolean isAccepted = error == null && ((FetchResponseData) message).errorCode() == Errors.NONE.code();
        synchronized (this) {
            if (error != null) {
                line.session.reset();
            } else {
                line.session.accept((FetchResponseData) message);
            }
            line.outstanding = 1;
            if (!isAccepted) {
                String reason = error == null ? refusal(((FetchResponseData) message).errorCode())
                        : "the leader cannot be reached (" + describe(error) + "); check the network and its advertised.listeners";
                partitions.values().stream().filter(each -> each.line == line).forEach(each -> rest(each, reason));
            }
        }
        if (isAccepted && !((FetchResponseData) message).responses().isEmpty()) {
            take(line, (FetchResponseData) message);
        }
        done(line);
    }

    private static String refusal(short errorCode) {
        Errors error = Errors.forCode(errorCode);
        return "the leader responds with " + error.name() + " (" + error.message() + ")";
    }

    private static String describe(Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private void rest(Followed followed, String reason) {
        followed.hasFailed = true;
        followed.partition.failed(reason);
        followed.notBeforeNanos = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACKOFF_MS);
    }

    private void take(Line line, FetchResponseData response) {
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData data : topic.partitions()) {
                Followed followed;
                synchronized (this) {
                    followed = byKey.get(new LeaderSession.Key(topic.topicId(), data.partitionIndex()));
                    if (followed == null || followed.line != line) {
                        continue;
                    }
                    followed.hasNews = true;
                    line.touched.add(followed);
                    line.outstanding++;
                }
                followed.partition.announceTruncation(data);
                start(line, followed, followed.asked, data);
            }
        }
    }

    private void start(Line line, Followed followed, Position asked, FetchResponseData.PartitionData data) {
        try {
            followed.partition.execute(() -> {
                try {
                    take(followed, asked, data);
                } finally {
                    done(line);
                }
            });
        } catch (RejectedExecutionException stopping) {
            done(line);
        }
    }

    private void take(Followed followed, Position asked, FetchResponseData.PartitionData data) {
        Errors error = Errors.forCode(data.errorCode());
        String failure = null;
        try {
            if (error == Errors.NONE) {
                limits.quota().copied(followed.partition.topicPartition(), data.records() == null ? 0 : data.records().sizeInBytes(),
                        followed.partition.lacksCommitted());
                followed.partition.take(asked, data);
            } else if (error == Errors.OFFSET_OUT_OF_RANGE && data.logStartOffset() >= 0) {
                followed.partition.outOfRange(data.logStartOffset(), data.highWatermark());
            } else {
                failure = refusal(data.errorCode());
            }
        } catch (RuntimeException | Error e) {
            failure = "the leader's records cannot be appended (" + describe(e) + ")";
            if (!(e instanceof ApiException) && !failure.equals(followed.partition.failure())) {
                LOG.log(Level.ERROR, "Records of " + followed.partition.topicPartition() + " from broker " + leader + " could not be appended", e);
            }
        }
        if (failure != null) { // StalledReplicas logs it if it lasts
            synchronized (this) {
                rest(followed, failure);
            }
        }
    }

    private void done(Line line) {
        synchronized (this) {
            if (--line.outstanding > 0) {
                return;
            }
            line.consumed.complete(null);
            line.underWay = false;
            long now = clock.nanoTime();
            boolean freesAll = line.session.isFull();
            for (Followed followed : line.touched) {
                if (followed.line == line) {
                    finish(followed, freesAll, now);
                }
            }
            if (line == all && (freesAll || now - refreshedNanos >= TimeUnit.MILLISECONDS.toNanos(REFRESH_MS))) {
                refreshedNanos = now;
                for (Followed followed : partitions.values()) {
                    if (followed.line == all) {
                        finish(followed, freesAll || !followed.partition.isAt(followed.asked), now);
                    }
                }
            }
            line.touched = new LinkedHashSet<>(); // clear would take as long as the set has ever been large
        }
        next();
    }

    /** Frees the partition if the next request may have to differ for it. */
    private void finish(Followed followed, boolean mustFree, long nowNanos) {
        if (!followed.hasFailed) {
            followed.partition.heard(nowNanos);
        }
        if (mustFree || followed.hasFailed || followed.hasNews || !followed.partition.endsAtHighWatermark()) {
            followed.line = null;
            free.add(followed);
        }
    }
}
