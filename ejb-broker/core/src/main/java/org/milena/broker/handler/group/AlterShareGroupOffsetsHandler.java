package org.milena.broker.handler.group;

import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.ShareGroupService;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.handler.audit.Results;

/** AlterShareGroupOffsets v0 (KIP-932). */
final class AlterShareGroupOffsetsHandler implements RequestHandler<AlterShareGroupOffsetsRequestData> {

    private final ShareGroupService groups;
    private final FeatureGate features;

    AlterShareGroupOffsetsHandler(ShareGroupService groups, FeatureGate features) {
        this.groups = groups;
        this.features = features;
    }

    Api<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, 0),
                Routing.groupCoordinator(AlterShareGroupOffsetsRequestData::groupId),
                AccessRule.of(AlterShareGroupOffsetsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(AlterShareGroupOffsetsHandler::changes, AlterShareGroupOffsetsHandler::results),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(AlterShareGroupOffsetsRequestData request, AccessCheck<AlterShareGroupOffsetsResponseData> check) {
        check.require(Operation.READ, Resource.group(request.groupId()));
        check.retainTopics(Operation.ALTER_OFFSETS, request.topics(), AlterShareGroupOffsetsRequestTopic::topicName, (response, topic, denial) -> {
            AlterShareGroupOffsetsResponseTopic refused = new AlterShareGroupOffsetsResponseTopic().setTopicName(topic.topicName());
            topic.partitions().forEach(partition -> refused.partitions().add(new AlterShareGroupOffsetsResponsePartition()
                    .setPartitionIndex(partition.partitionIndex()).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
            response.responses().add(refused);
        });
    }

    private static void changes(AlterShareGroupOffsetsRequestData request, Changes changes) {
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> changes.add(topic.topicName() + "-" + partition.partitionIndex(),
                RequestedChange.withinGroup(request.groupId(), topic.topicName(), " to " + partition.startOffset() + " of group " + request.groupId(),
                        String.valueOf(partition.startOffset())))));
    }

    private static void results(AlterShareGroupOffsetsResponseData response, Results results) {
        results.others(response.errorCode());
        response.responses().forEach(topic -> topic.partitions().forEach(partition ->
                results.addPartition(topic.topicName(), partition.partitionIndex(), partition.errorCode())));
    }

    @Override
    public void handle(RequestContext context, AlterShareGroupOffsetsRequestData request) {
        Replies.reply(context, ShareGroupApis.ifSupported(features, () -> groups.alterOffsets(request)).exceptionally(failure -> {
            ApiError error = ShareGroupApis.error(failure);
            return new AlterShareGroupOffsetsResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
        }));
    }
}
