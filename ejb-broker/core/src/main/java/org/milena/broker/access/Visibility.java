package org.milena.broker.access;

import java.nio.ByteBuffer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.milena.broker.api.access.User;
import org.milena.broker.handler.transaction.OperatorMessages;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** Takes out of an answer what a limited user may not see: a request for a list names nothing that {@link Limits} could refuse. */
final class Visibility {

    private Visibility() {
    }

    /** @return the same answer, where nothing of it had to be made anew */
    static ApiMessage of(User user, ApiMessage answer) {
        if (!user.isLimited()) {
            return answer;
        }
        if (answer instanceof StructMessage ours) {
            return ours.api() != PrivateApiKey.OPERATE_XA_BRANCHES ? ours : new StructMessage(ours.api(), OperatorMessages.only(ours.struct(),
                    held -> user.mayUseTopic(held.topic())));
        }
        if (answer instanceof MetadataResponseData metadata) {
            metadata.topics().removeIf(topic -> topic.name() != null && !user.mayUseTopic(topic.name()));
        } else if (answer instanceof ListGroupsResponseData groups) {
            groups.groups().removeIf(group -> !user.mayUseGroup(group.groupId()));
        } else if (answer instanceof ListTransactionsResponseData transactions) {
            transactions.transactionStates().removeIf(transaction -> !user.mayUseTransaction(transaction.transactionalId()));
        } else if (answer instanceof DescribeTransactionsResponseData transactions) {
            transactions.transactionStates().forEach(transaction -> transaction.topics().removeIf(topic -> !user.mayUseTopic(topic.topic())));
        } else if (answer instanceof OffsetFetchResponseData offsets) {
            offsets.groups().forEach(group -> group.setTopics(group.topics().stream().filter(topic -> user.mayUseTopic(topic.name())).toList()));
        } else if (answer instanceof DescribeLogDirsResponseData directories) {
            directories.results().forEach(directory -> directory.setTopics(directory.topics().stream()
                    .filter(topic -> user.mayUseTopic(topic.name())).toList()));
        } else if (answer instanceof ListPartitionReassignmentsResponseData moves) {
            moves.setTopics(moves.topics().stream().filter(topic -> user.mayUseTopic(topic.name())).toList());
        } else if (answer instanceof ListConfigResourcesResponseData resources) {
            resources.setConfigResources(resources.configResources().stream().filter(each -> isVisible(user, each)).toList());
        } else if (answer instanceof ConsumerGroupDescribeResponseData groups) {
            groups.groups().forEach(group -> group.members().forEach(member -> {
                leaveOut(user, member.assignment());
                leaveOut(user, member.targetAssignment());
            }));
        } else if (answer instanceof DescribeGroupsResponseData groups) {
            groups.groups().stream().filter(group -> group.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE)).forEach(group ->
                    group.members().forEach(member -> member.setMemberAssignment(assignment(user, member.memberAssignment()))));
        }
        return answer;
    }

    private static boolean isVisible(User user, ListConfigResourcesResponseData.ConfigResource resource) {
        return resource.resourceType() == ConfigResource.Type.TOPIC.id() ? user.mayUseTopic(resource.resourceName())
                : resource.resourceType() != ConfigResource.Type.GROUP.id() || user.mayUseGroup(resource.resourceName());
    }

    private static void leaveOut(User user, ConsumerGroupDescribeResponseData.Assignment assignment) {
        assignment.setTopicPartitions(assignment.topicPartitions().stream().filter(topic -> user.mayUseTopic(topic.topicName())).toList());
    }

    /** Of a member of a classic group, whose protocol the broker only passes on. */
    private static byte[] assignment(User user, byte[] assignment) {
        if (assignment.length == 0) {
            return assignment;
        }
        ByteBuffer bytes = ByteBuffer.wrap(assignment);
        short version = (short) Math.min(ConsumerProtocol.deserializeVersion(bytes), ConsumerProtocolAssignment.HIGHEST_SUPPORTED_VERSION);
        ConsumerProtocolAssignment all = new ConsumerProtocolAssignment(new ByteBufferAccessor(bytes), version);
        all.assignedPartitions().removeIf(topic -> !user.mayUseTopic(topic.topic()));
        return MessageUtil.toVersionPrefixedBytes(version, all);
    }
}
