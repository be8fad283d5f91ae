package org.milena.broker.handler.group;

import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.resource.ResourceType;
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

/** DescribeGroups v0-6. */
public final class DescribeGroupsHandler implements RequestHandler<DescribeGroupsRequestData> {

    private final GroupCoordinator coordinator;

    public DescribeGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<DescribeGroupsRequestData, DescribeGroupsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_GROUPS, 0, 6),
                Routing.groupCoordinator(request -> request.groups().get(0)),
                AccessRule.of(DescribeGroupsHandler::authorize),
                DescribeGroupsHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(DescribeGroupsRequestData request, AccessCheck<DescribeGroupsResponseData> check) {
        check.retainGroups(Operation.DESCRIBE, request.groups(), group -> group, (response, group, denial) ->
                response.groups().add(new DescribedGroup().setGroupId(group).setErrorCode(denial.error().code())));
    }

    /** Clients get the assignments of a classic group as they are, as from Kafka. A console user sees only permitted topics in them. */
    private static DescribeGroupsResponseData filter(DescribeGroupsResponseData response, Redactor redactor) {
        boolean limited = !redactor.isClient() && !redactor.mayDescribe(Resource.all(ResourceType.TOPIC));
        for (DescribedGroup group : response.groups()) {
            group.setAuthorizedOperations(redactor.authorizedOperations(group.authorizedOperations(), Resource.group(group.groupId())));
            if (limited && group.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)) {
                group.members().forEach(member -> member.setMemberAssignment(filterAssignment(member.memberAssignment(), redactor)));
            }
        }
        return response;
    }

    private static byte[] filterAssignment(byte[] serialized, Redactor redactor) {
        if (serialized.length == 0) {
            return serialized;
        }
        ByteBuffer bytes = ByteBuffer.wrap(serialized);
        short version = (short) Math.min(ConsumerProtocol.deserializeVersion(bytes), ConsumerProtocolAssignment.HIGHEST_SUPPORTED_VERSION);
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment(new ByteBufferAccessor(bytes), version);
        assignment.assignedPartitions().removeIf(topic -> !redactor.mayDescribeTopic(topic.topic()));
        return MessageUtil.toVersionPrefixedBytes(version, assignment);
    }

    @Override
    public void handle(RequestContext context, DescribeGroupsRequestData request) {
        Replies.reply(context, coordinator.describeGroups(Replies.info(context), request.groups()), groups -> {
            if (request.includeAuthorizedOperations()) {
                groups.stream().filter(group -> group.errorCode() == 0)
                        .forEach(group -> group.setAuthorizedOperations(Replies.ALL_GROUP_OPERATIONS));
            }
            return new DescribeGroupsResponseData().setGroups(groups);
        });
    }
}
