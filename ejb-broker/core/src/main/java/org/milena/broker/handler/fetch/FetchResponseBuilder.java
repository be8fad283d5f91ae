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
 * Builds a fetch response from the results of a read, and records the fetch metrics.
 *
 * @param session  null for a sessionless fetch
 * @param full     whether the response includes every partition, rather than only those that have changed
 * @param metadata used to look up the current leaders (KIP-951)
 */
record FetchResponseBuilder(FetchSessionCache sessions, FetchSession session, boolean full, RequestContext context, TopicMetrics metrics,
                            Supplier<MetadataImage> metadata) {

    private static final short NEW_LEADERS_SINCE = 16;

    /** Builds the response. Takes ownership of the results: each is either added to the response or released. */
    FetchResponseData build(PartitionReads reads) {
        FetchResponseData response = new FetchResponseData().setSessionId(session == null ? 0 : session.id());
        FetchResponseData.FetchableTopicResponse topic = null;
        NewLeaders leaders = null;
        for (int i = 0; i < reads.size(); i++) {
            FetchPartition requested = reads.requestedPartition(i);
            PartitionResult result = reads.take(i);
            // remember() records the result in the session, and returns whether an incremental response must include the partition.
            // The operator | does not short-circuit: a full response must be recorded too.
            boolean include = session == null || session.remember(requested, result, reads.isSizeLimitExempt(i)) | full;
            if (!include) {
                if (reads.partition(i) instanceof Partition leader && result.highWatermark() == requested.fetchOffset()) {
                    session.maybeIdle(requested, leader, reads.reader().follower(), result); // later fetches may skip this caught-up partition
                }
                result.release();
                continue;
            }
            FetchPartition.Key key = requested.key();
            if (topic == null || !topic.topicId().equals(key.topicId()) || !topic.topic().equals(key.topic())) {
                topic = new FetchResponseData.FetchableTopicResponse().setTopic(key.topic()).setTopicId(key.topicId());
                response.responses().add(topic);
            }
            FetchResponseData.PartitionData data = result.toResponse(key.index(), context.apiVersion());
            topic.partitions().add(data);
            if (shouldReportNewLeader(result.error())) {
                leaders = leaders == null ? new NewLeaders(context, metadata.get()) : leaders;
                leaders.reportLeader(key.topic(), key.topicId(), key.index(),
                        (broker, epoch) -> data.currentLeader().setLeaderId(broker).setLeaderEpoch(epoch));
            }
            // follows() is true if the fetch is from a follower rather than a consumer.
            recordMetrics(reads.partition(i), result, reads.reader().follows());
            if (reads.reader().follows() && result.bytes() > 0 && reads.partition(i) instanceof Partition leader) {
                leader.copied(requested.fetchOffset(), result.bytes()); // charges the bytes sent to the follower to the replication quota
            }
        }
        if (leaders != null) {
            leaders.reportEndpoints((broker, host, port, rack) -> response.nodeEndpoints()
                    .add(new FetchResponseData.NodeEndpoint().setNodeId(broker).setHost(host).setPort(port).setRack(rack)));
        }
        return response;
    }

    /**
     * Releases the results and returns an empty response, for a throttled fetch. The session is not updated, so the records count as not sent. If
     * this request has opened a session, that session is closed, because the client starts over with a full request.
     */
    FetchResponseData buildThrottled(PartitionReads reads) {
        reads.release();
        if (session != null && full) {
            sessions.close(session.id());
        }
        return new FetchResponseData().setSessionId(session == null || full ? 0 : session.id());
    }

    private boolean shouldReportNewLeader(Errors error) {
        return context.apiVersion() >= NEW_LEADERS_SINCE && (error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH);
    }

    private void recordMetrics(ReadableReplica partition, PartitionResult result, boolean byFollower) {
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
