package org.milena.broker.handler;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.broker.controller.channel.ControllerRequests;

/**
 * Which broker serves a request. Kafka clients find leaders and coordinators themselves; requests from inside the server are sent where their routing
 * says. Such a request names resources of one broker only, so its first partition or key decides.
 */
public sealed interface Routing<Q extends ApiMessage> permits Routing.AnyBroker, Routing.Addressed, Routing.Leader, Routing.Coordinator,
        ControllerRouting {

    /** Every broker returns the same response. */
    static <Q extends ApiMessage> Routing<Q> anyBroker() {
        return new AnyBroker<>();
    }

    /** The sender chooses the broker, which responds for itself. */
    static <Q extends ApiMessage> Routing<Q> addressed() {
        return new Addressed<>();
    }

    static <Q extends ApiMessage> Routing<Q> leader(Function<Q, TopicPartition> partition) {
        return new Leader<>(partition, false);
    }

    /** As {@link #leader}; the connection moves to a data loop with its first request of this kind. */
    static <Q extends ApiMessage> Routing<Q> leaderOnDataLoop(Function<Q, TopicPartition> partition) {
        return new Leader<>(partition, true);
    }

    static <Q extends ApiMessage> Routing<Q> groupCoordinator(Function<Q, String> groupId) {
        return new Coordinator<>(CoordinatorType.GROUP, groupId);
    }

    /** @param transactionalId returns null for a request that any broker can serve */
    static <Q extends ApiMessage> Routing<Q> transactionCoordinator(Function<Q, String> transactionalId) {
        return new Coordinator<>(CoordinatorType.TRANSACTION, transactionalId);
    }

    /** Any broker accepts the request and forwards it to the controller, for at most {@code timeoutMs}. */
    static <Q extends ApiMessage> Routing<Q> controller(ControllerRequests controller, ToIntFunction<Q> timeoutMs) {
        return controller(controller, timeoutMs, request -> { });
    }

    /** @param beforeForwarding throws if the controller may run a release that would not understand the request */
    static <Q extends ApiMessage> Routing<Q> controller(ControllerRequests controller, ToIntFunction<Q> timeoutMs, Consumer<Q> beforeForwarding) {
        return new ControllerRouting<>(controller, timeoutMs, beforeForwarding);
    }

    /** Serves a request that has arrived at this broker. The handlers of leaders and coordinators themselves reject what is not theirs. */
    default void dispatch(RequestContext context, Q request, RequestHandler<Q> handler) {
        handler.handle(context, request);
    }

    default boolean usesDataLoop() {
        return false;
    }

    /** See {@link #anyBroker}. */
    record AnyBroker<Q extends ApiMessage>() implements Routing<Q> {
    }

    /** See {@link #addressed}. */
    record Addressed<Q extends ApiMessage>() implements Routing<Q> {
    }

    /** The leader of a partition. */
    record Leader<Q extends ApiMessage>(Function<Q, TopicPartition> partition, boolean usesDataLoop) implements Routing<Q> {
    }

    /** The coordinator of a group or a transactional id. */
    record Coordinator<Q extends ApiMessage>(CoordinatorType type, Function<Q, String> key) implements Routing<Q> {
    }
}
