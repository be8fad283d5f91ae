package org.milena.broker.handler.group;

import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.ShareGroupService;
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

/** ShareGroupHeartbeat v1 (KIP-932). */
final class ShareGroupHeartbeatHandler implements RequestHandler<ShareGroupHeartbeatRequestData> {

    private final ShareGroupService groups;
    private final FeatureGate features;

    ShareGroupHeartbeatHandler(ShareGroupService groups, FeatureGate features) {
        this.groups = groups;
        this.features = features;
    }

    Api<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 1),
                Routing.groupCoordinator(ShareGroupHeartbeatRequestData::groupId),
                AccessRule.forClients(ShareGroupHeartbeatHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(ShareGroupHeartbeatRequestData request, AccessCheck<ShareGroupHeartbeatResponseData> check) {
        check.require(Operation.READ, Resource.group(request.groupId()));
        if (request.subscribedTopicNames() != null) {
            request.subscribedTopicNames().forEach(topic -> check.require(Operation.DESCRIBE, Resource.topic(topic)));
        }
    }

    @Override
    public void handle(RequestContext context, ShareGroupHeartbeatRequestData request) {
        Replies.reply(context, ShareGroupApis.ifSupported(features, () -> groups.heartbeat(Replies.info(context), request)).exceptionally(failure -> {
            ApiError error = ShareGroupApis.error(failure);
            return new ShareGroupHeartbeatResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
        }));
    }
}
