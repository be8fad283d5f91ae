package org.milena.broker.handler.share;

import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.InvalidShareSessionEpochException;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.share.SharePartitions;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.TaggedFields;

/** ShareAcknowledge v1-2. It needs READ on the group and on each topic. The response is sent when the acknowledgements are durable. */
public final class ShareAcknowledgeHandler implements RequestHandler<ShareAcknowledgeRequestData> {

    private final ReplicaManager replicas;
    private final SharePartitions partitions;
    private final ShareSessions sessions;

    public ShareAcknowledgeHandler(ReplicaManager replicas, SharePartitions partitions, ShareSessions sessions) {
        this.replicas = replicas;
        this.partitions = partitions;
        this.sessions = sessions;
    }

    public Api<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.SHARE_ACKNOWLEDGE, 1, 2),
                Routing.addressed(),
                AccessRule.forClients((request, check) -> check.require(Operation.READ, Resource.group(ShareFetchHandler.named(request.groupId())))),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, ShareAcknowledgeRequestData request) {
        ShareSession.Key key = ShareSessions.key(request.groupId(), request.memberId());
        if (request.shareSessionEpoch() == ShareSessions.INITIAL_EPOCH) {
            throw new InvalidShareSessionEpochException("Only ShareFetch can open a share session");
        }
        ShareSession session = sessions.resume(context, key, request.shareSessionEpoch());
        if (TaggedFields.has(request, PrivateAcknowledgeTypes.END_FETCH_TAG)) {
            session.endFetch();
        }
        Acknowledgements acknowledgements = new Acknowledgements(request.isRenewAck(), TaggedFields.has(request, PrivateAcknowledgeTypes.TAG));
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> acknowledgements.add(
                new PartitionId(topic.topicId(), partition.partitionIndex()), partition.acknowledgementBatches().stream()
                        .map(batch -> new Acknowledgements.Batch(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes(), backoffMs(batch)))
                        .toList())));
        LeaderLookup lookup = new LeaderLookup(replicas, context);
        acknowledgements.apply(partitions, lookup, session, request.shareSessionEpoch() == ShareSessions.FINAL_EPOCH)
                .thenRunAsync(() -> context.reply(response(acknowledgements, lookup, session)), context.executor())
                .exceptionally(error -> {
                    context.fail(error);
                    return null;
                });
    }

    /** Negative if the field is malformed. */
    private static int backoffMs(ShareAcknowledgeRequestData.AcknowledgementBatch batch) {
        byte[] field = TaggedFields.find(batch, PrivateAcknowledgeTypes.BACKOFF_TAG);
        if (field == null) {
            return 0;
        }
        return field.length == Integer.BYTES ? ByteBuffer.wrap(field).getInt() : -1;
    }

    private static ShareAcknowledgeResponseData response(Acknowledgements acknowledgements, LeaderLookup lookup, ShareSession session) {
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData().setAcquisitionLockTimeoutMs(session.lockDurationMs());
        acknowledgements.results().forEach((id, error) -> {
            ShareAcknowledgeTopicResponse topic = response.responses().find(id.topicId());
            if (topic == null) {
                topic = new ShareAcknowledgeTopicResponse().setTopicId(id.topicId());
                response.responses().add(topic);
            }
            PartitionData data = new PartitionData().setPartitionIndex(id.index()).setErrorCode(error.error().code())
                    .setErrorMessage(error.message());
            lookup.reportLeader(id, data.errorCode(), (broker, epoch) -> data.currentLeader().setLeaderId(broker).setLeaderEpoch(epoch));
            topic.partitions().add(data);
        });
        lookup.reportEndpoints((broker, host, port, rack) ->
                response.nodeEndpoints().add(new NodeEndpoint().setNodeId(broker).setHost(host).setPort(port).setRack(rack)));
        return response;
    }
}
