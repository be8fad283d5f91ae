package org.milena.broker.operation.routing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.OffsetsTopic;

/**
 * A coordinator as a user with topic limits may use it. Deleting a group, removing its members and aborting a transaction affect topics that the
 * request does not name, so the guard first asks the coordinator for them and refuses the request if one is outside the limits.
 *
 * <p>The lookup and the request are two steps: a topic that a client adds between them is not seen. Refusals do not name the forbidden topic.
 *
 * @param here     this broker, which records a refusal in the audit
 * @param affected the groups or the transactional id whose topics the request affects
 * @param shares   whether a group may be a share group
 */
record TopicLimitGuard(RequestTarget coordinator, RequestTarget here, NameLimits limits, List<Resource> affected, boolean shares)
        implements RequestTarget {

    /** Responses to the user omit the forbidden topics, so the lookup runs as the server. */
    private static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);

    @Override
    public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> response) {
        if (limits == NameLimits.NONE || affected.isEmpty()) {
            return coordinator.send(caller, request, response);
        }
        Predicate<String> forbidden = limits.topics().negate();
        boolean transaction = affected.get(0).type() == ResourceType.TRANSACTIONAL_ID;
        CompletableFuture<List<String>> lookup = transaction ? topicsOfTransaction(affected.get(0).name())
                : topicsOfGroups(affected.stream().map(Resource::name).toList());
        return lookup.thenCompose(topics -> topics.stream().noneMatch(forbidden) ? coordinator.send(caller, request, response)
                : here.reject(caller, request, response, Errors.TOPIC_AUTHORIZATION_FAILED.exception(
                        (transaction ? "The transaction writes to" : "The group has committed offsets in") + " a topic that " + caller.name()
                        + " may not use. Ask an operator who may use all of its topics")));
    }

    private CompletableFuture<List<String>> topicsOfGroups(List<String> groups) {
        return FutureUtils.mapAll(groups, group -> !shares ? topicsOfConsumerGroup(group) : ShareGroupMessages.isShareGroup(coordinator, group)
                .thenCompose(isShare -> isShare ? topicsOfShareGroup(group) : topicsOfConsumerGroup(group)))
                .thenApply(topics -> topics.stream().flatMap(List::stream).toList());
    }

    private CompletableFuture<List<String>> topicsOfShareGroup(String group) {
        return ShareGroupMessages.startOffsets(coordinator, SERVER, group)
                .thenApply(offsets -> offsets.keySet().stream().map(TopicPartition::topic).toList());
    }

    private CompletableFuture<List<String>> topicsOfConsumerGroup(String groupId) {
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(groupId).setTopics(null)));
        return coordinator.send(SERVER, request, OffsetFetchResponseData.class).thenApply(response -> {
            response.groups().forEach(group -> Failures.check(group.errorCode(), null));
            return response.groups().stream().flatMap(group -> group.topics().stream()).map(topic -> topic.name()).toList();
        });
    }

    /** The offsets topic is part of every transaction that commits offsets, and is in no user's limits. */
    private CompletableFuture<List<String>> topicsOfTransaction(String transactionalId) {
        DescribeTransactionsRequestData request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId));
        return coordinator.send(SERVER, request, DescribeTransactionsResponseData.class).thenApply(response -> {
            DescribeTransactionsResponseData.TransactionState state = response.transactionStates().get(0);
            Failures.check(state.errorCode(), null);
            return state.topics().stream().map(topic -> topic.topic()).filter(topic -> !topic.equals(OffsetsTopic.NAME)).toList();
        });
    }
}
