package org.milena.broker.handler.group;

import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** Heartbeat v0-4. */
public final class HeartbeatHandler implements RequestHandler<HeartbeatRequestData> {

    private final GroupCoordinator coordinator;

    public HeartbeatHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<HeartbeatRequestData, HeartbeatResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.HEARTBEAT, 0, 4),
                Routing.groupCoordinator(HeartbeatRequestData::groupId),
                AccessRule.forClients((request, check) -> check.require(Operation.READ, Resource.group(request.groupId()))),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, HeartbeatRequestData request) {
        Replies.reply(context, coordinator.heartbeat(Replies.info(context), request));
    }
}
