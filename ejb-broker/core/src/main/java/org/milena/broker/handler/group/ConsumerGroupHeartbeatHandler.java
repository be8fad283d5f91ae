package org.milena.broker.handler.group;

import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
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

/** ConsumerGroupHeartbeat v0-1 (KIP-848; v1 with regular expressions and client-made member ids). */
public final class ConsumerGroupHeartbeatHandler implements RequestHandler<ConsumerGroupHeartbeatRequestData> {

    private final GroupCoordinator coordinator;

    public ConsumerGroupHeartbeatHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 0, 1),
                Routing.groupCoordinator(ConsumerGroupHeartbeatRequestData::groupId),
                AccessRule.forClients(ConsumerGroupHeartbeatHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    /** The coordinator matches a regular expression only against topics that the member may describe. */
    private static void authorize(ConsumerGroupHeartbeatRequestData request, AccessCheck<ConsumerGroupHeartbeatResponseData> check) {
        check.require(Operation.READ, Resource.group(request.groupId()));
        if (request.subscribedTopicNames() != null) {
            request.subscribedTopicNames().forEach(topic -> check.require(Operation.DESCRIBE, Resource.topic(topic)));
        }
    }

    @Override
    public void handle(RequestContext context, ConsumerGroupHeartbeatRequestData request) {
        Replies.reply(context, coordinator.consumerGroupHeartbeat(Replies.info(context), request));
    }
}
