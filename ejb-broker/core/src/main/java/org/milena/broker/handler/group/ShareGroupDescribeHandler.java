package org.milena.broker.handler.group;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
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
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** ShareGroupDescribe v1 (KIP-932). */
final class ShareGroupDescribeHandler implements RequestHandler<ShareGroupDescribeRequestData> {

    private final ShareGroupService groups;

    ShareGroupDescribeHandler(ShareGroupService groups) {
        this.groups = groups;
    }

    Api<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.SHARE_GROUP_DESCRIBE, 1, 1),
                Routing.groupCoordinator(request -> request.groupIds().get(0)),
                AccessRule.of(ShareGroupDescribeHandler::authorize),
                (response, redactor) -> response.setGroups(response.groups().stream().map(group -> filter(group, redactor)).toList()),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(ShareGroupDescribeRequestData request, AccessCheck<ShareGroupDescribeResponseData> check) {
        check.retainGroups(Operation.DESCRIBE, request.groupIds(), group -> group, (response, group, denial) ->
                response.groups().add(failed(group, new ApiError(denial.error(), denial.reason()))));
    }

    /** As in Kafka, a client is refused a group that is assigned a forbidden topic. A console user sees the group without that topic. */
    private static DescribedGroup filter(DescribedGroup group, Redactor redactor) {
        for (Member member : group.members()) {
            List<TopicPartitions> visible = redactor.describable(member.assignment().topicPartitions(), topic -> Resource.topic(topic.topicName()));
            if (redactor.isClient() && visible.size() < member.assignment().topicPartitions().size()) {
                return failed(group.groupId(),
                        new ApiError(Errors.TOPIC_AUTHORIZATION_FAILED, "The group is assigned a topic that the client may not describe"));
            }
            member.assignment().setTopicPartitions(visible);
            member.setSubscribedTopicNames(redactor.describable(member.subscribedTopicNames(), Resource::topic));
        }
        return group.setAuthorizedOperations(redactor.authorizedOperations(group.authorizedOperations(), Resource.group(group.groupId())));
    }

    @Override
    public void handle(RequestContext context, ShareGroupDescribeRequestData request) {
        Replies.reply(context, ShareGroupApis.each(request.groupIds(), id -> describe(id, request.includeAuthorizedOperations())),
                described -> new ShareGroupDescribeResponseData().setGroups(described));
    }

    private CompletableFuture<DescribedGroup> describe(String groupId, boolean withOperations) {
        return groups.describe(groupId).thenApply(group -> withOperations ? group.setAuthorizedOperations(Replies.ALL_GROUP_OPERATIONS) : group)
                .exceptionally(failure -> failed(groupId, ShareGroupApis.error(failure)));
    }

    private static DescribedGroup failed(String groupId, ApiError error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
