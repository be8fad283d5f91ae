package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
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
import org.milena.protocol.PrivateApiKey;

/**
 * A member's share session with one broker, and the locks acquired in it. Used by one thread, which never waits for a response.
 *
 * <p>A session allows one request at a time. Acknowledgements and fetches take turns, and a fetch waits only briefly while there are locks, because
 * their acknowledgements and renewals queue behind it. If the session fails, all its locks count as lost and the next fetch opens a new one.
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

    /** Receives the outcome of fetches. */
    interface Listener {

        /** @param records may be empty */
        void fetched(PartitionId partition, List<AcquiredRecord> records);

        void failed(TopicIdPartition partition, ClientException cause);
    }

    private final Cluster cluster;
    private final ConsumerConfig config;
    private final Listener listener;
    private final Map<PartitionId, PartitionLocks> locks = new HashMap<>();
    /** The partitions of the last fetch, which the broker keeps in the session. */
    private Map<PartitionId, TopicIdPartition> fetched = Map.of();
    private RecordLock.Holder holder;
    private int epoch = OPEN_EPOCH;
    /** Set by every response, so before the first lock is acquired. */
    private long lockTimeoutNanos = TimeUnit.SECONDS.toNanos(30);
    private BrokerConnection.Answer<ApiMessage> inFlight;
    private boolean acknowledgedLast;
    private int failedAcknowledgements;
    private long acknowledgeAtNanos = System.nanoTime();

    ShareSession(Cluster cluster, ConsumerConfig config, RecordLock.Holder holder, Listener listener) {
        this.cluster = cluster;
        this.config = config;
        this.holder = holder;
        this.listener = listener;
    }

    /** Completes when the response to the request in flight arrives; null if there is no such request. */
    CompletableFuture<?> arrival() {
        return inFlight == null ? null : inFlight.arrival();
    }

    /** Whether the broker has no session of this member, and no request is in flight. */
    boolean isClosed() {
        return inFlight == null && epoch == OPEN_EPOCH;
    }

    /** The time until an acknowledgement or a renewal can be sent. */
    long nanosUntilDue() {
        long now = System.nanoTime();
        long nanos = Long.MAX_VALUE;
        if (inFlight == null) {
            for (PartitionLocks each : locks.values()) {
                nanos = Math.min(nanos, each.nanosUntilDue(now, renewalNanos()));
            }
        }
        return Math.max(nanos, acknowledgeAtNanos - now);
    }

    private long renewalNanos() {
        return lockTimeoutNanos / 3;
    }

    /**
     * Sends the next request, unless one is in flight. A session without partitions and locks is closed.
     *
     * @param partitions those to fetch from this broker
     * @param maxRecords 0 to fetch nothing
     */
    void send(Map<PartitionId, TopicIdPartition> partitions, int maxRecords) {
        if (inFlight != null) {
            return;
        }
        long now = System.nanoTime();
        locks.values().removeIf(each -> each.prune(now, lockTimeoutNanos));
        boolean fetches = maxRecords > 0 && !partitions.isEmpty();
        try {
            if (!(fetches && acknowledgedLast) && acknowledge(now)) {
                return;
            }
            if (fetches) {
                fetch(partitions, maxRecords);
            } else if (partitions.isEmpty() && locks.isEmpty() && epoch != OPEN_EPOCH) {
                close();
            }
        } catch (ClientException e) {
            fail(e);
        }
    }

    /** Like {@link #send}, for a member that leaves: sends the acknowledgements that are due, and then closes, which releases the other locks. */
    void sendLast() {
        if (inFlight != null || epoch == OPEN_EPOCH) {
            return;
        }
        long now = System.nanoTime();
        locks.values().removeIf(each -> each.prune(now, lockTimeoutNanos));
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
        locks.forEach((partition, held) -> {
            List<AcknowledgementBatch> batches = held.takeDue(now, renewalNanos());
            if (!batches.isEmpty()) {
                if (request.topics().find(partition.topic()) == null) {
                    request.topics().add(new AcknowledgeTopic().setTopicId(partition.topic()));
                }
                request.topics().find(partition.topic()).partitions()
                        .add(new AcknowledgePartition().setPartitionIndex(partition.partition()).setAcknowledgementBatches(batches));
                request.setIsRenewAck(request.isRenewAck()
                        || batches.stream().anyMatch(each -> RecordLock.isRenewal(each.acknowledgeTypes().get(0))));
            }
        });
        if (request.topics().isEmpty()) {
            return false;
        }
        if (holder.privateTypes()) {
            request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.TAG, new byte[0]));
        }
        acknowledgedLast = true;
        send(ApiKeys.SHARE_ACKNOWLEDGE, request);
        return true;
    }

    private ShareAcknowledgeRequestData acknowledgeRequest() {
        return new ShareAcknowledgeRequestData().setGroupId(holder.groupId()).setMemberId(holder.memberId()).setShareSessionEpoch(epoch);
    }

    private void close() throws ClientException {
        epoch = CLOSE_EPOCH;
        send(ApiKeys.SHARE_ACKNOWLEDGE, acknowledgeRequest());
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
            request.topics().find(partition.topic()).partitions().add(new FetchPartition().setPartitionIndex(partition.partition()));
        }
        Map<Uuid, List<Integer>> forgotten = new HashMap<>();
        for (PartitionId partition : fetched.keySet()) {
            if (!partitions.containsKey(partition)) {
                forgotten.computeIfAbsent(partition.topic(), topic -> new ArrayList<>()).add(partition.partition());
            }
        }
        forgotten.forEach((topic, indexes) -> request.forgottenTopicsData().add(new ForgottenTopic().setTopicId(topic).setPartitions(indexes)));
        fetched = partitions;
        acknowledgedLast = false;
        send(ApiKeys.SHARE_FETCH, request);
    }

    private void send(ApiKeys api, ApiMessage request) throws ClientException {
        BrokerConnection broker = cluster.leader(holder.broker(), Deadline.after(CONNECT_MS));
        if (epoch == OPEN_EPOCH) { // the broker may have been upgraded since the last session
            holder = new RecordLock.Holder(holder.groupId(), holder.memberId(), holder.broker(),
                    broker.serves(PrivateApiKey.TXN_SHARE_ACKNOWLEDGE, PrivateAcknowledgeTypes.TXN_SHARE_ACKNOWLEDGE_VERSION));
        }
        inFlight = broker.send(api, broker.version(api, VERSION, VERSION), request);
    }

    /** Processes the response, if it has arrived. */
    void receive() {
        if (inFlight == null || !inFlight.isThere()) {
            return;
        }
        BrokerConnection.Answer<ApiMessage> answer = inFlight;
        inFlight = null;
        try {
            ApiMessage response = answer.await(Deadline.after(0));
            if (epoch == CLOSE_EPOCH) {
                reset();
            } else if (response instanceof ShareFetchResponseData records) {
                advance(records.errorCode(), records.errorMessage(), records.acquisitionLockTimeoutMs());
                records.responses().forEach(topic -> topic.partitions().forEach(data -> fetched(topic.topicId(), data)));
            } else {
                acknowledged((ShareAcknowledgeResponseData) response);
            }
        } catch (ClientException e) {
            fail(e);
        }
    }

    private void advance(short errorCode, String message, int lockTimeoutMs) throws ClientException {
        if (errorCode != Errors.NONE.code()) {
            throw refusal("The share session with broker " + holder.broker() + " failed", errorCode, message, Needs.UNKNOWN);
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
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
                locks.remove(id).loseAll();
            }
            listener.failed(partition, refusal("The fetch failed", data.errorCode(), data.errorMessage(), Needs.toRead(partition.topic())));
            return;
        }
        Acquisition acquisition = Acquisition.read(holder, partition, data);
        acquisition.locks().forEach(lock -> locks.computeIfAbsent(id, key -> new PartitionLocks()).add(lock));
        if (acquisition.failure() != null) {
            LOG.log(Level.WARNING, "Share group " + holder.groupId() + " cannot read records of " + partition.topicPartition()
                    + ". They are released and fetched again, which counts as a delivery", acquisition.failure());
        }
        listener.fetched(id, acquisition.records());
    }

    /** Acknowledgements that fail for another reason than a lost lock are sent again, until the lock expires. */
    private void acknowledged(ShareAcknowledgeResponseData response) throws ClientException {
        advance(response.errorCode(), response.errorMessage(), response.acquisitionLockTimeoutMs());
        boolean retries = false;
        for (ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse topic : response.responses()) {
            for (ShareAcknowledgeResponseData.PartitionData data : topic.partitions()) {
                PartitionLocks held = locks.get(new PartitionId(topic.topicId(), data.partitionIndex()));
                Errors error = Errors.forCode(data.errorCode());
                if (held == null) {
                    continue;
                }
                if (error == Errors.NONE) {
                    held.acknowledged();
                } else if (error == Errors.INVALID_RECORD_STATE) {
                    held.refused();
                } else if (LEADER_GONE.contains(error)) {
                    held.loseAll();
                } else {
                    retries = true;
                    LOG.log(failedAcknowledgements == 0 ? Level.WARNING : Level.DEBUG, "Broker " + holder.broker() + " refused acknowledgements of"
                            + " share group " + holder.groupId() + " with " + error + ". They are retried, and the records are redelivered if their"
                            + " locks expire first");
                }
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

    /** Forgets the session and its locks. */
    void reset() {
        locks.values().forEach(PartitionLocks::loseAll);
        locks.clear();
        fetched = Map.of();
        epoch = OPEN_EPOCH;
    }
}
