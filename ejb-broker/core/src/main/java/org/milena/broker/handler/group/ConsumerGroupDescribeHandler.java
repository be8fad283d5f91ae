package org.milena.broker.handler.group;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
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

/** ConsumerGroupDescribe v0-1 (KIP-848; v1 with the member's type, KIP-1099). */
public final class ConsumerGroupDescribeHandler implements RequestHandler<ConsumerGroupDescribeRequestData> {

    private final GroupCoordinator coordinator;

    public ConsumerGroupDescribeHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.CONSUMER_GROUP_DESCRIBE, 0, 1),
                Routing.groupCoordinator(request -> request.groupIds().get(0)),
                AccessRule.of(ConsumerGroupDescribeHandler::authorize),
                ConsumerGroupDescribeHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(ConsumerGroupDescribeRequestData request, AccessCheck<ConsumerGroupDescribeResponseData> check) {
        check.retainGroups(Operation.DESCRIBE, request.groupIds(), group -> group, (response, group, denial) -> response.groups().add(
                new DescribedGroup().setGroupId(group).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())));
    }

    private static ConsumerGroupDescribeResponseData filter(ConsumerGroupDescribeResponseData response, Redactor redactor) {
        return response.setGroups(response.groups().stream().map(group -> filterGroup(group, redactor)).toList());
    }

    /** As in Kafka, a client is refused a group that is assigned a forbidden topic. A console user sees the group without that topic. */
    private static DescribedGroup filterGroup(DescribedGroup group, Redactor redactor) {
        for (Assignment assignment : group.members().stream().flatMap(member -> Stream.of(member.assignment(), member.targetAssignment())).toList()) {
            List<TopicPartitions> visible = redactor.describable(assignment.topicPartitions(), topic -> Resource.topic(topic.topicName()));
            if (redactor.isClient() && visible.size() < assignment.topicPartitions().size()) {
                return new DescribedGroup().setGroupId(group.groupId()).setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())
                        .setErrorMessage("The group is assigned a topic that the client may not describe");
            }
            assignment.setTopicPartitions(visible);
        }
        return group.setAuthorizedOperations(redactor.authorizedOperations(group.authorizedOperations(), Resource.group(group.groupId())));
    }

    @Override
    public void handle(RequestContext context, ConsumerGroupDescribeRequestData request) {
        Replies.reply(context, coordinator.consumerGroupDescribe(request.groupIds()), groups -> {
            if (request.includeAuthorizedOperations()) {
                groups.stream().filter(group -> group.errorCode() == 0)
                        .forEach(group -> group.setAuthorizedOperations(Replies.ALL_GROUP_OPERATIONS));
            }
            return new ConsumerGroupDescribeResponseData().setGroups(groups);
        });
    }
}
