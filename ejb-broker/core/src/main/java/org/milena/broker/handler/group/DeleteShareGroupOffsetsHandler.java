package org.milena.broker.handler.group;

import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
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

/** DeleteShareGroupOffsets v0 (KIP-932). */
final class DeleteShareGroupOffsetsHandler implements RequestHandler<DeleteShareGroupOffsetsRequestData> {

    private final ShareGroupService groups;

    DeleteShareGroupOffsetsHandler(ShareGroupService groups) {
        this.groups = groups;
    }

    Api<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, 0),
                Routing.groupCoordinator(DeleteShareGroupOffsetsRequestData::groupId),
                AccessRule.of(DeleteShareGroupOffsetsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(DeleteShareGroupOffsetsHandler::changes, DeleteShareGroupOffsetsHandler::results),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(DeleteShareGroupOffsetsRequestData request, AccessCheck<DeleteShareGroupOffsetsResponseData> check) {
        check.require(Operation.DELETE, Resource.group(request.groupId()));
        check.retainTopics(Operation.ALTER_OFFSETS, request.topics(), DeleteShareGroupOffsetsRequestTopic::topicName, (response, topic, denial) -> {
            if (response.errorCode() == Errors.NONE.code()) { // as in Kafka, an error of the group stands alone
                response.responses().add(new DeleteShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                        .setErrorCode(denial.error().code()).setErrorMessage(denial.reason()));
            }
        });
    }

    private static void changes(DeleteShareGroupOffsetsRequestData request, Changes changes) {
        request.topics().forEach(topic ->
                changes.add(topic.topicName(),
                        RequestedChange.withinGroup(request.groupId(), topic.topicName(), " of group " + request.groupId(), null)));
    }

    private static void results(DeleteShareGroupOffsetsResponseData response, Results results) {
        results.others(response.errorCode());
        response.responses().forEach(topic -> results.add(topic.topicName(), topic.errorCode()));
    }

    @Override
    public void handle(RequestContext context, DeleteShareGroupOffsetsRequestData request) {
        Replies.reply(context, groups.deleteOffsets(request).exceptionally(failure -> {
            ApiError error = ShareGroupApis.error(failure);
            return new DeleteShareGroupOffsetsResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
        }));
    }
}
