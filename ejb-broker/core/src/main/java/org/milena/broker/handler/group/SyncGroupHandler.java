package org.milena.broker.handler.group;

import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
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

/** SyncGroup v0-5. */
public final class SyncGroupHandler implements RequestHandler<SyncGroupRequestData> {

    private final GroupCoordinator coordinator;

    public SyncGroupHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<SyncGroupRequestData, SyncGroupResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.SYNC_GROUP, 0, 5),
                Routing.groupCoordinator(SyncGroupRequestData::groupId),
                AccessRule.forClients((request, check) -> check.require(Operation.READ, Resource.group(request.groupId()))),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, SyncGroupRequestData request) {
        if (context.apiVersion() >= 5 && (request.protocolType() == null || request.protocolName() == null)) {
            // KIP-559: from version 5 the client says which protocol it assigns for.
            context.reply(new SyncGroupResponseData().setErrorCode(Errors.INCONSISTENT_GROUP_PROTOCOL.code()));
            return;
        }
        Replies.reply(context, coordinator.syncGroup(Replies.info(context), request));
    }
}
