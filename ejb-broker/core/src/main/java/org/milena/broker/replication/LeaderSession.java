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
 * The follower's side of an incremental fetch session (KIP-227): a request carries only what is other than in the last one. Not thread-safe; for one
 * request at a time.
 */
final class LeaderSession {

    private static final int NO_SESSION = 0;
    private static final int FIRST = 0;

    /** A partition by the id of its topic. */
    record Key(Uuid topicId, int partition) {
    }

    /** Of a request that wants no session. */
    private static final int LAST = -1;

    private final int first;
    private int id = NO_SESSION;
    private int epoch;
    private final Map<Key, FetchPartition> told = new HashMap<>();
    /** A subset of the keys of {@link #told}. */
    private final Set<Key> forgotten = new LinkedHashSet<>();

    LeaderSession() {
        this(FIRST);
    }

    private LeaderSession(int first) {
        this.first = first;
        this.epoch = first;
    }

    /** Each request tells all that it asks for, and the leader remembers nothing. */
    static LeaderSession none() {
        return new LeaderSession(LAST);
    }

    /** Whether the next request must name all partitions, because the leader has no session. */
    boolean isFull() {
        return epoch == first;
    }

    /** Removes a partition with the next request, unless that names it again. */
    void forget(Key key) {
        if (told.containsKey(key)) {
            forgotten.add(key);
        }
    }

    /** Whether any partition stays in the session. */
    boolean hasPartitions() {
        return told.size() > forgotten.size();
    }

    /** Adds to a request what of {@code wanted} the leader does not know. The session's other partitions stay as they are. */
    void write(FetchRequestData request, Map<Key, FetchPartition> wanted) {
        request.setSessionId(id).setSessionEpoch(epoch);
        Map<Uuid, FetchTopic> topics = new LinkedHashMap<>();
        wanted.forEach((key, partition) -> {
            forgotten.remove(key);
            if (!partition.equals(told.put(key, partition))) {
                topics.computeIfAbsent(key.topicId, topic -> new FetchTopic().setTopicId(topic)).partitions().add(partition);
            }
        });
        request.setTopics(new ArrayList<>(topics.values()));
        Map<Uuid, List<Integer>> byTopic = new HashMap<>();
        for (Key key : forgotten) {
            told.remove(key);
            byTopic.computeIfAbsent(key.topicId, topic -> new ArrayList<>()).add(key.partition);
        }
        if (!byTopic.isEmpty()) {
            forgotten.clear();
        }
        byTopic.forEach((topic, partitions) -> request.forgottenTopicsData().add(new ForgottenTopic().setTopicId(topic).setPartitions(partitions)));
    }

    /** @return false when the leader does not know the session: the next request tells everything again */
    boolean accept(FetchResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            reset();
            return false;
        }
        if (response.sessionId() == NO_SESSION) {
            reset();
        } else {
            id = response.sessionId();
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
        return true;
    }

    /** Nobody knows what has arrived. */
    void reset() {
        id = NO_SESSION;
        epoch = first;
        told.clear();
        forgotten.clear();
    }
}
