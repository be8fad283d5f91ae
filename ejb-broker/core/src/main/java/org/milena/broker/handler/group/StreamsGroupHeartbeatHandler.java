package org.milena.broker.handler.group;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.StreamsGroupService;
import org.milena.broker.group.streams.HeartbeatOutcome;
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

/** StreamsGroupHeartbeat v0-1 (KIP-1071). It needs READ on the group, and joining needs DESCRIBE on every topic of the topology. */
final class StreamsGroupHeartbeatHandler implements RequestHandler<StreamsGroupHeartbeatRequestData> {

    private final StreamsGroupService groups;
    private final FeatureGate features;
    private final InternalTopicCreation creation;

    StreamsGroupHeartbeatHandler(StreamsGroupService groups, FeatureGate features, InternalTopicCreation creation) {
        this.groups = groups;
        this.features = features;
        this.creation = creation;
    }

    Api<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, 1),
                Routing.groupCoordinator(StreamsGroupHeartbeatRequestData::groupId),
                AccessRule.forClients(StreamsGroupHeartbeatHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(StreamsGroupHeartbeatRequestData request, AccessCheck<StreamsGroupHeartbeatResponseData> check) {
        check.require(Operation.READ, Resource.group(request.groupId()));
        for (Subtopology each : request.topology() == null ? List.<Subtopology>of() : request.topology().subtopologies()) {
            Stream.of(each.sourceTopics().stream(), each.repartitionSinkTopics().stream(),
                            each.repartitionSourceTopics().stream().map(TopicInfo::name), each.stateChangelogTopics().stream().map(TopicInfo::name))
                    .flatMap(Function.identity()).forEach(topic -> check.require(Operation.DESCRIBE, Resource.topic(topic)));
        }
    }

    @Override
    public void handle(RequestContext context, StreamsGroupHeartbeatRequestData request) {
        Replies.reply(context, heartbeat(context, request).thenCompose(outcome -> createMissingTopics(context, request.groupId(), outcome))
                .exceptionally(failure -> {
                    ApiError error = ShareGroupApis.error(failure);
                    return new StreamsGroupHeartbeatResponseData().setErrorCode(error.error().code()).setErrorMessage(error.message());
                }));
    }

    private CompletableFuture<HeartbeatOutcome> heartbeat(RequestContext context, StreamsGroupHeartbeatRequestData request) {
        try {
            features.require(Feature.STREAMS_GROUPS, "Using Streams groups");
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
        return groups.heartbeat(Replies.info(context), request);
    }

    /** If the creation fails, the status tells the member why. */
    private CompletableFuture<StreamsGroupHeartbeatResponseData> createMissingTopics(RequestContext context, String groupId,
                                                                                     HeartbeatOutcome outcome) {
        if (outcome.missingTopics().isEmpty()) {
            return CompletableFuture.completedFuture(outcome.response());
        }
        return creation.create(context, groupId, outcome.missingTopics()).thenApply(failure -> {
            failure.ifPresent(reason -> outcome.response().status().stream()
                    .filter(status -> status.statusCode() == Status.MISSING_INTERNAL_TOPICS.code())
                    .forEach(status -> status.setStatusDetail(status.statusDetail() + "; Creation failed: " + reason)));
            return outcome.response();
        });
    }
}
