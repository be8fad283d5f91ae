package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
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

    private static final System.Logger LOG = System.getLogger(ReplicaFetcher.class.getName());

    private static final class Followed {
        private final FollowedPartition partition;
        /** What the request under way asks for, if there is one. */
        private Position asked;
        private Line line;
        private long notBeforeNanos;
        /** The request under way has failed for this partition. */
        private boolean hasFailed;

        private Followed(FollowedPartition partition, long nowNanos) {
            this.partition = partition;
            this.notBeforeNanos = nowNanos;
        }
    }

    /** Requests of which one is under way at a time. */
    private static final class Line {
        private final LeaderSession session;
        private boolean underWay;
        /** Doesn't wait for long, because the other line has partitions to hand over. */
        private boolean isBrief;
        private boolean awaitsCommit;
        /** Appends of the present answer that are not done, and one for the answer itself. */
        private int outstanding;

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
    }

    void add(FollowedPartition partition) {
        synchronized (this) {
            partitions.put(partition.topicPartition(), new Followed(partition, clock.nanoTime()));
        }
        next();
    }

    synchronized void remove(FollowedPartition partition) {
        Followed known = partitions.get(partition.topicPartition());
        if (known != null && known.partition == partition) {
            partitions.remove(partition.topicPartition());
        }
    }

    synchronized void close() {
        closed = true;
        partitions.clear();
    }

    // ---- asking

    private void next() {
        FetchRequestData request;
        Line line;
        synchronized (this) {
            line = !all.underWay ? all : newcomers.underWay || all.isBrief ? null : newcomers;
            Map<LeaderSession.Key, FetchPartition> wanted = line == null || closed ? Map.of() : take(line);
            if (wanted.isEmpty()) {
                return;
            }
            line.underWay = true;
            line.isBrief = newcomers.underWay;
            request = new FetchRequestData().setMaxWaitMs(line.awaitsCommit ? COMMIT_POLL_MS : newcomers.underWay ? JOINING_MS : WAIT_MS)
                    .setMinBytes(1).setMaxBytes(limits.responseBytes())
                    .setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(self.broker()).setReplicaEpoch(self.incarnation()));
            line.session.write(request, wanted);
        }
        peers.send(leader, ApiKeys.FETCH, VERSION, request).whenComplete((answer, error) -> answered(line, answer, error));
    }

    /** All that nobody asks for now, but for those that rest. */
    private Map<LeaderSession.Key, FetchPartition> take(Line line) {
        long now = clock.nanoTime();
        boolean anyRests = false;
        line.awaitsCommit = false;
        Map<LeaderSession.Key, FetchPartition> wanted = new LinkedHashMap<>();
        for (Followed followed : partitions.values()) {
            if (followed.line != null) {
                continue;
            }
            if (now - followed.notBeforeNanos < 0) {
                anyRests = true;
            } else {
                FollowedPartition partition = followed.partition;
                Position position = partition.position();
                followed.asked = position;
                followed.line = line;
                followed.hasFailed = false;
                line.awaitsCommit |= partition.awaitsCommit(now);
                int index = partition.topicPartition().partition();
                boolean waits = partition.lacksCommitted() && limits.quota().holdsBack(partition.topicPartition());
                wanted.put(new LeaderSession.Key(partition.topicId(), index), new FetchPartition().setPartition(index)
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
        Map<Uuid, String> names = new HashMap<>();
        synchronized (this) {
            partitions.values().forEach(each -> names.put(each.partition.topicId(), each.partition.topicPartition().topic()));
        }
        for (FetchResponseData.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponseData.PartitionData data : topic.partitions()) {
                Followed followed;
                synchronized (this) {
                    followed = partitions.get(new TopicPartition(names.getOrDefault(topic.topicId(), ""), data.partitionIndex()));
                    if (followed == null || followed.line != line) {
                        continue;
                    }
                    line.outstanding++;
                }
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
            line.underWay = false;
            long now = clock.nanoTime();
            for (Followed followed : partitions.values()) {
                if (followed.line == line) {
                    followed.line = null;
                    if (!followed.hasFailed) {
                        followed.partition.heard(now);
                    }
                }
            }
        }
        next();
    }
}
