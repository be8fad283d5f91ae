package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.TaggedFields;

/**
 * A member's share session with one broker, and the locks acquired in it. Used by one thread, which never waits for a response.
 *
 * <p>Apache Kafka serves one request of a connection at a time. Acknowledgements and fetches then take turns, and a fetch waits only briefly while
 * there are locks, because their acknowledgements and renewals queue behind it. A Milena with the private types also gets acknowledgements while a
 * fetch waits. It applies them at once, so the fetch returns the records that waited for them, such as the next one of a key. The responses keep the
 * order of the requests.
 *
 * <p>If the session fails, all its locks count as lost and the next fetch opens a new one. The broker may still have them.
 * A member that follows its keys therefore reports the loss in its next fetch, or it would get the successors of records that it no longer has.
 */
final class ShareSession {

    /** The first version with exact record limits (KIP-1206) and lock renewal (KIP-1222). */
    static final int VERSION = 2;

    /** Errors after which the broker no longer has the partition's locks. */
    static final Set<Errors> LEADER_GONE = Set.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.FENCED_LEADER_EPOCH, Errors.UNKNOWN_TOPIC_ID,
            Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private static final Logger LOG = System.getLogger(ShareSession.class.getName());

    private static final int OPEN_EPOCH = 0;
    private static final int CLOSE_EPOCH = -1;
    private static final byte RECORD_LIMIT = 1;
    private static final long CONNECT_MS = 2_000;
    /** Closing the session has to wait for a fetch. */
    private static final int MAX_WAIT_MS = 1_000;
    private static final int MAX_WAIT_WITH_LOCKS_MS = 100;
    /** A probe usually ends long before. */
    private static final int MAX_PROBE_WAIT_MS = 10_000;

    /** The least time between two requests behind one fetch, so that the acknowledgements of busy workers share a request. */
    private static final long PIPELINE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * A request that awaits its response.
     *
     * @param acknowledged the partitions that it has acknowledgements for
     */
    private record Request(ApiKeys api, BrokerConnection.Answer<ApiMessage> answer, Map<PartitionId, PartitionLocks> acknowledged) {
    }

    /** The progress of a {@link #probe}. */
    private enum Probe { NONE, WANTED, SENT }

    /** Receives the outcome of fetches. */
    interface Listener {

        /** @param records may be empty */
        void fetched(PartitionId partition, List<AcquiredRecord> records);

        void failed(TopicIdPartition partition, ClientException cause);

        /** The group has held all record locks of a partition for some seconds. */
        void reachedLockLimit();
    }

    private final Cluster cluster;
    private final ConsumerConfig config;
    private final ShareOptions options;
    private final Listener listener;
    private final AwaitedOutcomes awaited;
    private final Map<PartitionId, PartitionLocks> locks = new HashMap<>();
    /** The partitions in which it has lost locks, until the broker has heard of that. */
    private final Set<PartitionId> dropped = new HashSet<>();
    /** The partitions of the last fetch, which the broker keeps in the session. */
    private Map<PartitionId, TopicIdPartition> fetched = Map.of();
    /** Those that the last fetch has named. */
    private List<AwaitedOutcomes.Outcome> named = List.of();
    private RecordLock.Holder holder;
    /** That of the next request. */
    private int epoch = OPEN_EPOCH;
    /** Set by every response, so before the first lock is acquired. */
    private long lockTimeoutNanos = TimeUnit.SECONDS.toNanos(30);
    private final Deque<Request> inFlight = new ArrayDeque<>();
    /** That of the requests in flight. On another one, a request could overtake them. */
    private BrokerConnection connection;
    private long pipelineAtNanos = System.nanoTime();
    private boolean acknowledgedLast;
    private Set<Long> unfollowedKeys;
    private Probe probe = Probe.NONE;
    /** Whether the fetch in flight is to end, and whether the broker has been told so. */
    private boolean endWanted;
    private boolean endSent;
    private int failedAcknowledgements;
    private long acknowledgeAtNanos = System.nanoTime();

    ShareSession(Cluster cluster, ConsumerConfig config, ShareOptions options, RecordLock.Holder holder, Listener listener, AwaitedOutcomes awaited) {
        this.cluster = cluster;
        this.config = config;
        this.options = options;
        this.holder = holder;
        this.listener = listener;
        this.awaited = awaited;
    }

    /** Completes when the response to the oldest request in flight arrives; null if there is no such request. */
    CompletableFuture<?> arrival() {
        return inFlight.isEmpty() ? null : inFlight.peek().answer.arrival();
    }

    /** Whether the broker has no session of this member, and no request is in flight. */
    boolean isClosed() {
        return inFlight.isEmpty() && epoch == OPEN_EPOCH;
    }

    boolean isFetching() {
        return !inFlight.isEmpty() && inFlight.peek().api == ApiKeys.SHARE_FETCH;
    }

    /** Whether there is a lock that has not ended, or a request about one. */
    boolean hasLocks() {
        return locks.values().stream().anyMatch(PartitionLocks::hasLocks);
    }

    /** Has the next {@link #send} ask the broker to respond to the fetch in flight. A probe is left to finish. */
    void endFetch() {
        endWanted = isFetching() && probe != Probe.SENT;
    }

    /** Ends the fetch in flight, and makes the next one a probe: it responds as soon as the broker knows that it has no records. */
    void probe() {
        probe = Probe.WANTED;
        endFetch();
    }

    boolean isProbing() {
        return probe != Probe.NONE;
    }

    /** The time until an acknowledgement or a renewal can be sent. */
    long nanosUntilDue() {
        if (!inFlight.isEmpty() && !canPipeline()) {
            return Long.MAX_VALUE;
        }
        long now = System.nanoTime();
        long nanos = Long.MAX_VALUE;
        for (PartitionLocks each : locks.values()) {
            nanos = Math.min(nanos, each.nanosUntilDue(now, renewalNanos()));
        }
        return Math.max(Math.max(nanos, acknowledgeAtNanos - now), inFlight.isEmpty() ? 0 : pipelineAtNanos - now);
    }

    /** A repeated release must not follow a fetch, which may acquire the record again if the first one has taken effect. */
    private boolean pipelines() {
        return holder.privateTypes() && failedAcknowledgements == 0;
    }

    /** Whether a fetch is in flight behind which acknowledgements may be sent. */
    private boolean canPipeline() {
        return pipelines() && isFetching();
    }

    private long renewalNanos() {
        return lockTimeoutNanos / 3;
    }

    /**
     * Sends the requests that are due and allowed. A session without partitions and locks is closed.
     *
     * @param partitions those to fetch from this broker
     * @param maxRecords 0 to fetch nothing
     * @param unfollowed see {@link ShareConsumer#follow}; null for a member that does not follow
     */
    void send(Map<PartitionId, TopicIdPartition> partitions, int maxRecords, Set<Long> unfollowed) {
        unfollowedKeys = unfollowed;
        long now = System.nanoTime();
        if (partitions.isEmpty()) {
            probe = Probe.NONE;
        }
        try {
            if (inFlight.isEmpty()) {
                sendFirst(partitions, maxRecords, now);
            }
            if (canPipeline() && (now - pipelineAtNanos >= 0 || mustEndFetch()) && acknowledge(now)) {
                pipelineAtNanos = now + PIPELINE_PAUSE_NANOS;
            }
        } catch (ClientException e) {
            fail(e);
        }
    }

    private boolean mustEndFetch() {
        return endWanted && !endSent && isFetching();
    }

    private void sendFirst(Map<PartitionId, TopicIdPartition> partitions, int maxRecords, long now) throws ClientException {
        prune(now);
        boolean fetches = maxRecords > 0 && !partitions.isEmpty();
        if (!(fetches && (acknowledgedLast || pipelines())) && acknowledge(now)) {
            return;
        }
        if (fetches) {
            pipelineAtNanos = now;
            fetch(partitions, maxRecords);
        } else if (partitions.isEmpty() && locks.isEmpty() && epoch != OPEN_EPOCH) {
            close();
        }
    }

    private void prune(long now) {
        locks.forEach((id, held) -> {
            if (held.prune(now, lockTimeoutNanos) && unfollowedKeys != null) {
                drop(id, held);
            }
        });
        locks.values().removeIf(PartitionLocks::isEmpty);
    }

    private void drop(PartitionId id, PartitionLocks held) {
        held.loseAll();
        if (unfollowedKeys != null) {
            dropped.add(id);
        }
    }

    /** Like {@link #send}, for a member that leaves: sends the acknowledgements that are due, and then closes, which releases the other locks. */
    void sendLast() {
        if (!inFlight.isEmpty() || epoch == OPEN_EPOCH) {
            return;
        }
        long now = System.nanoTime();
        prune(now);
        try {
            if (!acknowledge(now)) {
                close();
            }
        } catch (ClientException e) {
            fail(e);
        }
    }

    /** Returns whether a request was sent. */
    private boolean acknowledge(long now) throws ClientException {
        if (acknowledgeAtNanos - now > 0) {
            return false;
        }
        ShareAcknowledgeRequestData request = acknowledgeRequest();
        Map<PartitionId, PartitionLocks> acknowledged = new HashMap<>();
        locks.forEach((partition, held) -> {
            List<AcknowledgementBatch> batches = held.takeDue(now, renewalNanos());
            if (!batches.isEmpty()) {
                acknowledged.put(partition, held);
                if (request.topics().find(partition.topic()) == null) {
                    request.topics().add(new AcknowledgeTopic().setTopicId(partition.topic()));
                }
                request.topics().find(partition.topic()).partitions()
                        .add(new AcknowledgePartition().setPartitionIndex(partition.partition()).setAcknowledgementBatches(batches));
                request.setIsRenewAck(request.isRenewAck()
                        || batches.stream().anyMatch(each -> RecordLock.isRenewal(each.acknowledgeTypes().get(0))));
            }
        });
        if (mustEndFetch()) {
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.END_FETCH_TAG, new byte[0]));
            endSent = true;
        } else if (request.topics().isEmpty()) {
            return false;
        }
        if (holder.privateTypes()) {
            request.unknownTaggedFields().add(0, new RawTaggedField(PrivateAcknowledgeTypes.TAG, new byte[0])); // tags must ascend
        }
        acknowledgedLast = true;
        send(ApiKeys.SHARE_ACKNOWLEDGE, request, acknowledged);
        return true;
    }

    private ShareAcknowledgeRequestData acknowledgeRequest() {
        return new ShareAcknowledgeRequestData().setGroupId(holder.groupId()).setMemberId(holder.memberId()).setShareSessionEpoch(epoch);
    }

    private void close() throws ClientException {
        epoch = CLOSE_EPOCH;
        send(ApiKeys.SHARE_ACKNOWLEDGE, acknowledgeRequest(), Map.of());
    }

    private void fetch(Map<PartitionId, TopicIdPartition> partitions, int maxRecords) throws ClientException {
        int maxWaitMs = Math.min(config.fetchMaxWaitMs(), locks.isEmpty() ? MAX_WAIT_MS : MAX_WAIT_WITH_LOCKS_MS);
        ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(holder.groupId()).setMemberId(holder.memberId())
                .setShareSessionEpoch(epoch).setMaxWaitMs(maxWaitMs).setMinBytes(config.fetchMinBytes())
                .setMaxBytes((int) Math.min(config.fetchMaxBytes(), (long) config.maxPartitionFetchBytes() * partitions.size()))
                .setMaxRecords(maxRecords).setBatchSize(maxRecords).setShareAcquireMode(RECORD_LIMIT);
        for (PartitionId partition : partitions.keySet()) {
            if (request.topics().find(partition.topic()) == null) {
                request.topics().add(new FetchTopic().setTopicId(partition.topic()));
            }
            FetchPartition wanted = new FetchPartition().setPartitionIndex(partition.partition());
            if (dropped.contains(partition)) {
                wanted.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.LOCKS_DROPPED_TAG, new byte[0]));
            }
            request.topics().find(partition.topic()).partitions().add(wanted);
        }
        Map<Uuid, List<Integer>> forgotten = new HashMap<>();
        for (PartitionId partition : fetched.keySet()) {
            if (!partitions.containsKey(partition)) {
                forgotten.computeIfAbsent(partition.topic(), topic -> new ArrayList<>()).add(partition.partition());
            }
        }
        forgotten.forEach((topic, indexes) -> request.forgottenTopicsData().add(new ForgottenTopic().setTopicId(topic).setPartitions(indexes)));
        if (options.selector() != null) {
            request.unknownTaggedFields()
                    .add(new RawTaggedField(PrivateAcknowledgeTypes.SELECTOR_TAG, options.selector().getBytes(StandardCharsets.UTF_8)));
        }
        if (probe == Probe.WANTED) {
            request.setMaxWaitMs(Math.min(MAX_PROBE_WAIT_MS, cluster.config().requestTimeoutMs() / 2));
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.PROBE_TAG, new byte[0]));
            probe = Probe.SENT;
        }
        if (unfollowedKeys != null) {
            ByteBuffer hashes = ByteBuffer.allocate(Long.BYTES * unfollowedKeys.size());
            unfollowedKeys.forEach(hashes::putLong);
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.FOLLOW_TAG, hashes.array()));
        }
        named = awaited.in(partitions.keySet());
        if (!named.isEmpty()) {
            request.unknownTaggedFields().add(AwaitedOutcomes.tag(named));
        }
        endWanted = false;
        endSent = false;
        fetched = partitions;
        acknowledgedLast = false;
        send(ApiKeys.SHARE_FETCH, request, Map.of());
    }

    private void send(ApiKeys api, ApiMessage request, Map<PartitionId, PartitionLocks> acknowledged) throws ClientException {
        if (inFlight.isEmpty()) {
            connection = cluster.leader(holder.broker(), Deadline.after(CONNECT_MS));
        }
        if (epoch == OPEN_EPOCH) { // the broker may run another release than in the last session
            if (options.areUnknownTo(connection)) {
                throw ClientException.of(options.refusalBy(connection), Errors.UNSUPPORTED_VERSION);
            }
            holder = new RecordLock.Holder(holder.groupId(), holder.memberId(), holder.broker(), connection.knowsPrivateAcknowledgeTypes());
        }
        inFlight.add(new Request(api, connection.send(api, connection.version(api, VERSION, VERSION), request), acknowledged));
        if (epoch != CLOSE_EPOCH) {
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
    }

    /** Processes the responses that have arrived. */
    void receive() {
        try {
            while (!inFlight.isEmpty() && inFlight.peek().answer.isThere()) {
                receive(inFlight.remove());
            }
        } catch (ClientException e) {
            fail(e);
        }
    }

    private void receive(Request request) throws ClientException {
        ApiMessage response = request.answer.await(Deadline.after(0));
        if (epoch == CLOSE_EPOCH) {
            reset();
        } else if (response instanceof ShareFetchResponseData records) {
            check(records.errorCode(), records.errorMessage(), records.acquisitionLockTimeoutMs());
            probe = probe == Probe.SENT ? Probe.NONE : probe;
            dropped.removeAll(fetched.keySet());
            records.responses().forEach(topic -> topic.partitions().forEach(data -> fetched(topic.topicId(), data)));
        } else {
            acknowledged(request, (ShareAcknowledgeResponseData) response);
        }
    }

    private void check(short errorCode, String message, int lockTimeoutMs) throws ClientException {
        if (errorCode != Errors.NONE.code()) {
            throw refusal("The share session with broker " + holder.broker() + " failed", errorCode, message, Needs.UNKNOWN);
        }
        if (lockTimeoutMs > 0) {
            lockTimeoutNanos = TimeUnit.MILLISECONDS.toNanos(lockTimeoutMs);
        }
    }

    private void fetched(Uuid topicId, ShareFetchResponseData.PartitionData data) {
        PartitionId id = new PartitionId(topicId, data.partitionIndex());
        TopicIdPartition partition = fetched.get(id);
        if (partition == null) {
            return;
        }
        if (data.errorCode() != Errors.NONE.code()) {
            if (LEADER_GONE.contains(Errors.forCode(data.errorCode())) && locks.containsKey(id)) {
                drop(id, locks.remove(id));
            }
            listener.failed(partition, refusal("The fetch failed", data.errorCode(), data.errorMessage(), Needs.toRead(partition.topic())));
            return;
        }
        if (TaggedFields.has(data, PrivateAcknowledgeTypes.LOCK_LIMIT_TAG)) {
            listener.reachedLockLimit();
        }
        Acquisition acquisition = Acquisition.read(holder, partition, data);
        acquisition.locks().forEach(lock -> locks.computeIfAbsent(id, key -> new PartitionLocks()).add(lock));
        if (!named.isEmpty() && !acquisition.locks().isEmpty()) {
            awaited.known(named, id);
        }
        if (acquisition.failure() != null) {
            LOG.log(Level.WARNING, "Share group " + holder.groupId() + " cannot read records of " + partition.topicPartition()
                    + ". They are released and fetched again, which counts as a delivery", acquisition.failure());
        }
        listener.fetched(id, acquisition.records());
    }

    /** Acknowledgements that fail for another reason than a lost lock are sent again, until the lock expires. */
    private void acknowledged(Request request, ShareAcknowledgeResponseData response) throws ClientException {
        check(response.errorCode(), response.errorMessage(), response.acquisitionLockTimeoutMs());
        Map<PartitionId, Errors> errors = new HashMap<>();
        response.responses().forEach(topic -> topic.partitions()
                .forEach(data -> errors.put(new PartitionId(topic.topicId(), data.partitionIndex()), Errors.forCode(data.errorCode()))));
        boolean retries = false;
        for (Map.Entry<PartitionId, PartitionLocks> each : request.acknowledged.entrySet()) {
            PartitionLocks held = each.getValue();
            Errors error = errors.getOrDefault(each.getKey(), Errors.UNKNOWN_SERVER_ERROR);
            if (error == Errors.NONE) {
                held.acknowledged();
            } else if (error == Errors.INVALID_RECORD_STATE) {
                held.refused();
            } else if (LEADER_GONE.contains(error)) {
                held.failed();
                drop(each.getKey(), held);
            } else {
                held.failed();
                retries = true;
                LOG.log(failedAcknowledgements == 0 ? Level.WARNING : Level.DEBUG, "Broker " + holder.broker() + " refused acknowledgements of"
                        + " share group " + holder.groupId() + " with " + error + ". They are retried, and the records are redelivered if their"
                        + " locks expire first");
            }
        }
        if (retries) {
            acknowledgeAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(cluster.config().backoff(failedAcknowledgements++));
        } else {
            failedAcknowledgements = 0;
        }
    }

    private ClientException refusal(String what, short errorCode, String message, Needs needs) {
        Errors error = Errors.forCode(errorCode);
        return ClientException.of(what + " with " + error + ": " + (message == null || message.isEmpty() ? error.message() : message), error,
                needs.inGroup(holder.groupId()));
    }

    private void fail(ClientException cause) {
        fetched.values().forEach(partition -> listener.failed(partition, cause));
        reset();
    }

    /** Forgets the session and its locks, and ignores the responses that are still to come. */
    void reset() {
        inFlight.clear();
        probe = probe == Probe.SENT ? Probe.WANTED : probe;
        locks.forEach(this::drop);
        locks.clear();
        fetched = Map.of();
        epoch = OPEN_EPOCH;
    }
}
