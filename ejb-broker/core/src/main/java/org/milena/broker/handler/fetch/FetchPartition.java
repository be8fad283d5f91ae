package org.milena.broker.handler.fetch;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;

/**
 * One partition that a client fetches; lives as long as its fetch session. Guarded by the session's lock
 * (a request without a session owns it alone).
 */
final class FetchPartition {

    /** Identity within a session: by id where the client speaks ids, else by name. */
    record Key(Uuid topicId, String topic, int index) {
    }

    private static final int QUIET_RESPONSES = 2;

    private final Key key;
    /** Of the topic id, since it was found once; null before. */
    private volatile String name;
    private volatile boolean late;
    private long fetchOffset;
    private int maxBytes;
    private int leaderEpoch;
    private int lastFetchedEpoch;
    private long logStartOffset;

    /** What the client was told last; -1 when nothing yet. */
    private long sentHighWatermark = -1;
    private long sentLogStart = -1;
    /** Consecutive responses without news, up to {@value #QUIET_RESPONSES}. */
    private int quietResponses;

    FetchPartition(Key key) {
        this.key = key;
    }

    void update(FetchRequestData.FetchPartition request) {
        if (leaderEpoch != request.currentLeaderEpoch()) { // a follower discards the response to its fetch in the earlier epoch
            sentHighWatermark = -1;
        }
        fetchOffset = request.fetchOffset();
        maxBytes = request.partitionMaxBytes();
        leaderEpoch = request.currentLeaderEpoch();
        lastFetchedEpoch = request.lastFetchedEpoch();
        logStartOffset = request.logStartOffset();
    }

    void found(String topicName) {
        if (name == null) {
            name = topicName;
        }
    }

    /** The name of a topic that is known by its id, if this session ever saw it. */
    String name() {
        return name;
    }

    /** An earlier fetch was answered without it, and its directory still reads for that one. */
    boolean late() {
        return late;
    }

    void setLate(boolean late) {
        this.late = late;
    }

    Key key() {
        return key;
    }

    long fetchOffset() {
        return fetchOffset;
    }

    int maxBytes() {
        return maxBytes;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    int lastFetchedEpoch() {
        return lastFetchedEpoch;
    }

    /** Where a follower's log begins; -1 from a consumer. */
    long logStartOffset() {
        return logStartOffset;
    }

    /** Remembers what is sent; true when an incremental response must carry this partition. */
    boolean remember(PartitionResult result) {
        boolean tell = result.isUrgent() || result.bytes() > 0
                || result.highWatermark() != sentHighWatermark || result.logStartOffset() != sentLogStart;
        sentHighWatermark = result.failed() || result.diverging() != null ? -1 : result.highWatermark(); // else the client ignores it
        sentLogStart = result.failed() ? -1 : result.logStartOffset();
        quietResponses = tell ? 0 : Math.min(quietResponses + 1, QUIET_RESPONSES);
        return tell;
    }

    boolean isQuiet() {
        return quietResponses == QUIET_RESPONSES;
    }
}
