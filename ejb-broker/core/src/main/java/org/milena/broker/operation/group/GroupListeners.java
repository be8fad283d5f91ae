package org.milena.broker.operation.group;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.group.listener.ListenerRegistry;
import org.milena.broker.handler.group.ListenerMessages;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.protocol.message.DescribeListenersRequestData;
import org.milena.protocol.message.DescribeListenersResponseData;

/**
 * Reads the listeners of a group from its coordinator. Only brokers may send DescribeListeners, so the caller is authorized on this broker.
 *
 * @param local   the listeners that report to this broker
 * @param answers runs what callers do with the responses of other brokers
 */
public record GroupListeners(RequestRouter addresses, CoordinatorClient coordinators, int nodeId, ListenerRegistry local, InterBrokerSender peers,
                             Authorizer authorizer,
                      Executor answers) {

    /** @param topics looks up all topics of the group, including those that the caller may not see */
    public CompletableFuture<List<GroupListener>> of(Caller caller, String group, Supplier<CompletableFuture<Set<String>>> topics) {
        Authorization authorization = new Authorization(authorizer, Principal.of(caller));
        authorization.require(Operation.DESCRIBE, Resource.group(group));
        return coordinators.call(any -> addresses.coordinatorId(caller, CoordinatorType.GROUP, group).thenCompose(id -> request(id, group)))
                .thenCompose(listeners -> redact(listeners, authorization, topics));
    }

    private CompletableFuture<List<GroupListener>> request(int coordinator, String group) {
        if (coordinator == nodeId) {
            return CompletableFuture.completedFuture(local.listeners(group));
        }
        DescribeListenersRequestData request = new DescribeListenersRequestData().setGroupId(group);
        return peers.send(coordinator, request, DescribeListenersResponseData.class).handleAsync((response, error) -> {
            if (error != null) {
                return withoutResponse(coordinator, Errors.maybeUnwrapException(error));
            }
            Failures.check(response.errorCode(), null);
            return ListenerMessages.described(response);
        }, answers);
    }

    /** A coordinator of an older release has no listeners. */
    private static List<GroupListener> withoutResponse(int coordinator, Throwable error) {
        if (error instanceof UnsupportedVersionException) {
            return List.of();
        }
        throw Errors.BROKER_NOT_AVAILABLE.exception("Broker " + coordinator + " is unavailable: " + error.getMessage());
    }

    /** An error can quote a record, and a report does not name its topic. So the text needs READ on every topic of the group. */
    private static CompletableFuture<List<GroupListener>> redact(List<GroupListener> listeners, Authorization caller,
                                                                 Supplier<CompletableFuture<Set<String>>> topics) {
        if (caller.allowsEverything() || listeners.stream().allMatch(listener -> listener.lastError() == null)) {
            return CompletableFuture.completedFuture(listeners);
        }
        return topics.get().thenApply(names -> mayRead(caller, names) ? listeners : listeners.stream().map(GroupListener::withoutErrorText).toList());
    }

    /** If no topic of the group is known, the record can be from any topic. */
    private static boolean mayRead(Authorization caller, Set<String> topics) {
        return topics.isEmpty() ? caller.allows(Operation.READ, Resource.all(ResourceType.TOPIC))
                : topics.stream().allMatch(topic -> caller.allows(Operation.READ, Resource.topic(topic)));
    }

    /** This broker's response to DescribeListeners. */
    public DescribeListenersResponseData respond(DescribeListenersRequestData request) {
        try {
            return ListenerMessages.describeResponse(local.listeners(request.groupId()));
        } catch (ApiException e) {
            return new DescribeListenersResponseData().setErrorCode(Errors.forException(e).code());
        }
    }
}
