package org.milena.broker.handler.group;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.StreamsGroupDescribeResponse;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.StreamsGroupService;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** StreamsGroupDescribe v0-1 (KIP-1071). Milena stores no topology descriptions (KIP-1331), like Kafka without a plugin for them. */
final class StreamsGroupDescribeHandler implements RequestHandler<StreamsGroupDescribeRequestData> {

    private final StreamsGroupService groups;

    StreamsGroupDescribeHandler(StreamsGroupService groups) {
        this.groups = groups;
    }

    Api<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.STREAMS_GROUP_DESCRIBE, 0, 1),
                Routing.groupCoordinator(request -> request.groupIds().get(0)),
                AccessRule.of(StreamsGroupDescribeHandler::authorize),
                (response, redactor) -> response.setGroups(response.groups().stream().map(group -> filter(group, redactor)).toList()),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(StreamsGroupDescribeRequestData request, AccessCheck<StreamsGroupDescribeResponseData> check) {
        check.retainGroups(Operation.DESCRIBE, request.groupIds(), group -> group, (response, group, denial) ->
                response.groups().add(failed(group, new ApiError(denial.error(), denial.reason()))));
    }

    /** As in Kafka, a client is refused a group whose topology has a forbidden topic. A console user sees the group without that topic. */
    private static DescribedGroup filter(DescribedGroup group, Redactor redactor) {
        for (Subtopology each : group.topology() == null ? List.<Subtopology>of() : group.topology().subtopologies()) {
            Subtopology before = each.duplicate();
            each.setSourceTopics(redactor.describable(each.sourceTopics(), Resource::topic))
                    .setRepartitionSinkTopics(redactor.describable(each.repartitionSinkTopics(), Resource::topic))
                    .setRepartitionSourceTopics(redactor.describable(each.repartitionSourceTopics(), topic -> Resource.topic(topic.name())))
                    .setStateChangelogTopics(redactor.describable(each.stateChangelogTopics(), topic -> Resource.topic(topic.name())));
            if (redactor.isClient() && !each.equals(before)) {
                return failed(group.groupId(),
                        new ApiError(Errors.TOPIC_AUTHORIZATION_FAILED, "The group uses a topic that the client may not describe"));
            }
        }
        return group.setAuthorizedOperations(redactor.authorizedOperations(group.authorizedOperations(), Resource.group(group.groupId())));
    }

    @Override
    public void handle(RequestContext context, StreamsGroupDescribeRequestData request) {
        Replies.reply(context, ShareGroupApis.each(request.groupIds().stream().distinct().toList(), id -> describe(id, request)),
                described -> new StreamsGroupDescribeResponseData().setGroups(described));
    }

    private CompletableFuture<DescribedGroup> describe(String groupId, StreamsGroupDescribeRequestData request) {
        return groups.describe(groupId).thenApply(group -> {
            if (request.includeTopologyDescription()) {
                group.setTopologyDescriptionStatus(StreamsGroupDescribeResponse.TOPOLOGY_DESCRIPTION_STATUS_NOT_STORED);
            }
            return request.includeAuthorizedOperations() ? group.setAuthorizedOperations(Replies.ALL_GROUP_OPERATIONS) : group;
        }).exceptionally(failure -> failed(groupId, ShareGroupApis.error(failure)));
    }

    private static DescribedGroup failed(String groupId, ApiError error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
