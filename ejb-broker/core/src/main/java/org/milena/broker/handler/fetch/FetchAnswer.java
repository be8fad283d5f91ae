package org.milena.broker.handler.fetch;

import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.NewLeaders;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReadableReplica;
import org.milena.broker.replication.TopicMetrics;

/**
 * Makes the response of a fetch from what was read, and counts what it gives.
 *
 * @param session null when the client is served without one
 * @param full    every partition is told, not only those with news
 * @param context of the request
 * @param metadata to find new leaders by
 */
record FetchAnswer(FetchSessionCache sessions, FetchSession session, boolean full, RequestContext context, TopicMetrics metrics,
                   Supplier<MetadataImage> metadata) {

    private static final short NEW_LEADERS_SINCE = 16;

    /** Takes the results: they belong to the response, or are released. */
    FetchResponseData of(PartitionReads reads) {
        FetchResponseData response = new FetchResponseData().setSessionId(session == null ? 0 : session.id());
        FetchResponseData.FetchableTopicResponse topic = null;
        NewLeaders leaders = null;
        for (int i = 0; i < reads.size(); i++) {
            FetchPartition want = reads.wanted(i);
            PartitionResult result = reads.take(i);
            boolean tell = session == null || session.remember(want, result, reads.favoured(i)) | full;
            if (!tell) {
                if (reads.partition(i) instanceof Partition led && result.highWatermark() == want.fetchOffset()) {
                    session.maybeIdle(want, led, reads.reader().follower(), result);
                }
                result.release();
                continue;
            }
            FetchPartition.Key key = want.key();
            if (topic == null || !topic.topicId().equals(key.topicId()) || !topic.topic().equals(key.topic())) {
                topic = new FetchResponseData.FetchableTopicResponse().setTopic(key.topic()).setTopicId(key.topicId());
                response.responses().add(topic);
            }
            FetchResponseData.PartitionData data = result.toResponse(key.index(), context.apiVersion());
            topic.partitions().add(data);
            if (isLedElsewhere(result.error())) {
                leaders = leaders == null ? new NewLeaders(context, metadata.get()) : leaders;
                leaders.find(key.topic(), key.topicId(), key.index(),
                        (broker, epoch) -> data.currentLeader().setLeaderId(broker).setLeaderEpoch(epoch));
            }
            count(reads.partition(i), result, reads.reader().follows());
            if (reads.reader().follows() && result.bytes() > 0 && reads.partition(i) instanceof Partition led) {
                led.copied(want.fetchOffset(), result.bytes());
            }
        }
        if (leaders != null) {
            leaders.endpoints((broker, host, port, rack) -> response.nodeEndpoints()
                    .add(new FetchResponseData.NodeEndpoint().setNodeId(broker).setHost(host).setPort(port).setRack(rack)));
        }
        return response;
    }

    /**
     * Releases the results, and returns an empty response. The session counts nothing as sent. A session that this request has opened is closed,
     * because the client starts over with a full request.
     */
    FetchResponseData throttled(PartitionReads reads) {
        reads.release();
        if (session != null && full) {
            sessions.close(session.id());
        }
        return new FetchResponseData().setSessionId(session == null || full ? 0 : session.id());
    }

    private boolean isLedElsewhere(Errors error) {
        return context.apiVersion() >= NEW_LEADERS_SINCE && (error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH);
    }

    private void count(ReadableReplica partition, PartitionResult result, boolean byFollower) {
        if (partition != null) {
            if (result.failed()) {
                metrics.fetchFailed(partition.counters(), result.error().code());
            } else if (byFollower) {
                metrics.replicated(partition.counters(), result.bytes());
            } else {
                metrics.fetched(partition.counters(), result.bytes());
            }
        }
    }
}
