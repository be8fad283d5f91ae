package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The follower's side of an incremental fetch session (KIP-227), like Kafka's {@code FetchSessionHandler}. A request lists only the partitions that
 * have changed since the previous request. Not thread-safe; only one request may be in flight at a time.
 */
final class FollowerFetchSession {

    private static final int NO_SESSION = 0;
    /** The session epoch of a request that creates a session. */
    private static final int INITIAL_EPOCH = 0;

    /** Identifies a partition by topic id and index. */
    record Key(Uuid topicId, int partition) {
    }

    /** The session epoch of a request that does not create a session. */
    private static final int FINAL_EPOCH = -1;

    /** The session epoch of a full request: {@link #INITIAL_EPOCH}, or {@link #FINAL_EPOCH} if this instance never creates a session. */
    private final int fullFetchEpoch;
    private int id = NO_SESSION;
    private int epoch;
    /** The partitions of the session, with the values that were last sent to the leader. */
    private final Map<Key, FetchPartition> sessionPartitions = new HashMap<>();
    /** The keys of {@link #sessionPartitions} that the next request removes from the session. */
    private final Set<Key> forgotten = new LinkedHashSet<>();

    FollowerFetchSession() {
        this(INITIAL_EPOCH);
    }

    private FollowerFetchSession(int fullFetchEpoch) {
        this.fullFetchEpoch = fullFetchEpoch;
        this.epoch = fullFetchEpoch;
    }

    /** Returns an instance that never creates a session, so every request is a full one. */
    static FollowerFetchSession sessionless() {
        return new FollowerFetchSession(FINAL_EPOCH);
    }

    /** Whether the next request is a full fetch, which lists all partitions because the leader has no session. */
    boolean isFull() {
        return epoch == fullFetchEpoch;
    }

    /** Makes the next request remove the partition from the session. If {@link #fillRequest} is asked to fetch the partition again, it stays. */
    void forget(Key key) {
        if (sessionPartitions.containsKey(key)) {
            forgotten.add(key);
        }
    }

    /** Whether the session has any partition that is not about to be forgotten. */
    boolean hasPartitions() {
        return sessionPartitions.size() > forgotten.size();
    }

    /**
     * Adds the session's id and epoch, the new or changed entries of {@code toFetch}, and the forgotten partitions to a request. Other partitions
     * stay in the session.
     */
    void fillRequest(FetchRequestData request, Map<Key, FetchPartition> toFetch) {
        request.setSessionId(id).setSessionEpoch(epoch);
        Map<Uuid, FetchTopic> topics = new LinkedHashMap<>();
        toFetch.forEach((key, partition) -> {
            forgotten.remove(key);
            if (!partition.equals(sessionPartitions.put(key, partition))) {
                topics.computeIfAbsent(key.topicId, topic -> new FetchTopic().setTopicId(topic)).partitions().add(partition);
            }
        });
        request.setTopics(new ArrayList<>(topics.values()));
        Map<Uuid, List<Integer>> byTopic = new HashMap<>();
        for (Key key : forgotten) {
            sessionPartitions.remove(key);
            byTopic.computeIfAbsent(key.topicId, topic -> new ArrayList<>()).add(key.partition);
        }
        if (!byTopic.isEmpty()) {
            forgotten.clear();
        }
        byTopic.forEach((topic, partitions) -> request.forgottenTopicsData().add(new ForgottenTopic().setTopicId(topic).setPartitions(partitions)));
    }

    /**
     * Updates the session's id and epoch from a response.
     *
     * @return false if the response has a top-level error, such as an unknown session; the next request is then a full one
     */
    boolean handleResponse(FetchResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            reset();
            return false;
        }
        if (response.sessionId() == NO_SESSION) {
            reset();
        } else {
            id = response.sessionId();
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1; // Wraps to 1, because 0 would ask for a new session.
        }
        return true;
    }

    /** Makes the next request a full one. Needed after a failed request, when the state of the leader's session is unknown. */
    void reset() {
        id = NO_SESSION;
        epoch = fullFetchEpoch;
        sessionPartitions.clear();
        forgotten.clear();
    }
}
