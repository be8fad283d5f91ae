package org.milena.broker.operation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.handler.group.OffsetResetMessages;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/**
 * A coordinator as a user with topic limits may use it. Deleting a group, removing its members and aborting a transaction affect topics that the
 * request does not name, so the guard first asks the coordinator for them and refuses the request if one is outside the limits.
 *
 * <p>The lookup and the request are two steps: a topic that a client adds between them is not seen. Refusals do not name the forbidden topic.
 */
record TopicLimitGuard(Node coordinator, Addresses addresses) implements Node {

    /** Responses to the user omit the forbidden topics, so the lookup runs as the server. */
    private static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);

    @Override
    public <R extends ApiMessage> CompletableFuture<R> ask(Caller caller, ApiMessage request, Class<R> response) {
        NameLimits limits = addresses.limits(caller);
        if (limits == NameLimits.NONE) {
            return coordinator.ask(caller, request, response);
        }
        Predicate<String> forbidden = limits.topics().negate();
        boolean transaction = request instanceof InitProducerIdRequestData;
        return affectedTopics(request).thenCompose(topics -> topics.stream().noneMatch(forbidden) ? coordinator.ask(caller, request, response)
                : addresses.any().refuse(caller, request, response, Errors.TOPIC_AUTHORIZATION_FAILED.exception(
                        (transaction ? "The transaction writes to" : "The group has committed offsets in") + " a topic that " + caller.name()
                        + " may not use. Ask an operator who may use all of its topics")));
    }

    private CompletableFuture<List<String>> affectedTopics(ApiMessage request) {
        if (request instanceof DeleteGroupsRequestData delete) {
            return topicsOfGroups(delete.groupsNames());
        } else if (request instanceof LeaveGroupRequestData leave) {
            return topicsOfGroups(List.of(leave.groupId()));
        } else if (request instanceof StructMessage reset && reset.apiKey() == PrivateApiKey.RESET_GROUP_OFFSETS.id()
                && OffsetResetMessages.members(reset.struct()) == OffsetReset.Members.REJOIN) {
            return topicsOfGroups(List.of(OffsetResetMessages.group(reset.struct())));
        } else if (request instanceof InitProducerIdRequestData init && init.transactionalId() != null) {
            return topicsOfTransaction(init.transactionalId());
        }
        return CompletableFuture.completedFuture(List.of());
    }

    private CompletableFuture<List<String>> topicsOfGroups(List<String> groups) {
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroups(groups.stream().map(group -> new OffsetFetchRequestGroup().setGroupId(group).setTopics(null)).toList());
        return coordinator.ask(SERVER, request, OffsetFetchResponseData.class).thenApply(response -> {
            response.groups().forEach(group -> Failures.check(group.errorCode(), null));
            return response.groups().stream().flatMap(group -> group.topics().stream()).map(topic -> topic.name()).toList();
        });
    }

    /** The offsets topic is part of every transaction that commits offsets, and is in no user's limits. */
    private CompletableFuture<List<String>> topicsOfTransaction(String transactionalId) {
        DescribeTransactionsRequestData request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId));
        return coordinator.ask(SERVER, request, DescribeTransactionsResponseData.class).thenApply(response -> {
            DescribeTransactionsResponseData.TransactionState state = response.transactionStates().get(0);
            Failures.check(state.errorCode(), null);
            return state.topics().stream().map(topic -> topic.topic()).filter(topic -> !topic.equals(OffsetsTopic.NAME)).toList();
        });
    }
}
