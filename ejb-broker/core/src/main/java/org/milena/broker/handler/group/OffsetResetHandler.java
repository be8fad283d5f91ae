package org.milena.broker.handler.group;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetReset;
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
import org.milena.broker.handler.audit.AuditedRequest;
import org.milena.broker.handler.audit.Outcome;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ResetGroupOffsetsRequestData;
import org.milena.protocol.message.ResetGroupOffsetsResponseData;

/**
 * ResetGroupOffsets: a Milena extension of Kafka's protocol with which an operator sets the committed offsets of a group atomically. It can also
 * remove the group's active members, so that they rejoin at the new offsets.
 */
public final class OffsetResetHandler implements RequestHandler<ResetGroupOffsetsRequestData> {

    private static final System.Logger LOG = System.getLogger(OffsetResetHandler.class.getName());

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> metadata;

    OffsetResetHandler(GroupCoordinator coordinator, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.metadata = metadata;
    }

    Api<ResetGroupOffsetsRequestData, ResetGroupOffsetsResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.RESET_GROUP_OFFSETS),
                Routing.groupCoordinator(ResetGroupOffsetsRequestData::group),
                AccessRule.of(OffsetResetHandler::authorize, OffsetResetHandler::affectedGroups),
                ResponseFilter.none(),
                Audit.always(OffsetResetHandler::auditedRequest),
                Throttling.REQUEST,
                this);
    }

    /** One denied resource fails the whole request, because the offsets are set atomically. */
    private static void authorize(ResetGroupOffsetsRequestData request, AccessCheck<ResetGroupOffsetsResponseData> check) {
        check.refuseWith(e -> OffsetResetMessages.response(Errors.forException(e), e.getMessage()));
        check.require(Operation.READ, Resource.group(request.group()));
        OffsetResetMessages.offsets(request).forEach(entry ->
                check.require(Operation.ALTER_OFFSETS, Resource.topic(entry.partition().topic())));
    }

    /** Returns the group if the request removes its members, because that affects all topics of the group and not only those in the request. */
    private static List<Resource> affectedGroups(ResetGroupOffsetsRequestData request) {
        return OffsetResetMessages.memberHandling(request) == OffsetReset.MemberHandling.REJOIN
                ? List.of(Resource.group(request.group())) : List.of();
    }

    private static AuditedRequest<ResetGroupOffsetsResponseData> auditedRequest(ResetGroupOffsetsRequestData request) {
        return new AuditedRequest<>(PrivateApiKey.RESET_GROUP_OFFSETS.apiName(), response -> outcomes(request, response),
                error -> outcomes(request, OffsetResetMessages.response(error, null)));
    }

    private static List<Outcome> outcomes(ResetGroupOffsetsRequestData request, ResetGroupOffsetsResponseData response) {
        String group = request.group();
        Errors error = Errors.forCode(response.errorCode());
        String result = error == Errors.NONE ? Outcome.DONE : error.name();
        List<Outcome> outcomes = new ArrayList<>();
        if (response.removedMembers() > 0) {
            outcomes.add(new Outcome(response.removedMembers() + " members",
                    RequestedChange.withinGroup(group, null, " of group " + group + " removed, to join again", "removed, to join again"), result));
        }
        Map<TopicPartition, Long> previous = OffsetResetMessages.previousOffsets(response);
        for (OffsetResetMessages.Entry entry : OffsetResetMessages.offsets(request)) {
            long offset = previous.getOrDefault(entry.partition(), OffsetResetMessages.NO_OFFSET);
            String before = offset == OffsetResetMessages.NO_OFFSET ? null : String.valueOf(offset);
            String logSuffix = (before == null ? "" : " from " + before) + " to " + entry.offset() + " of group " + group;
            outcomes.add(new Outcome(entry.partition().toString(),
                    RequestedChange.withinGroup(group, entry.partition().topic(), logSuffix, String.valueOf(entry.offset())), result, before));
        }
        return outcomes;
    }

    @Override
    public void handle(RequestContext context, ResetGroupOffsetsRequestData request) {
        List<OffsetResetMessages.Entry> requested = OffsetResetMessages.offsets(request);
        OffsetReset reset;
        try {
            reset = new OffsetReset(group(request), OffsetResetMessages.memberHandling(request), targetOffsets(requested));
        } catch (ApiException e) {
            context.reply(OffsetResetMessages.response(Errors.forException(e), e.getMessage()));
            return;
        }
        coordinator.resetOffsets(reset).handle((result, error) -> error == null ? OffsetResetMessages.response(result, requested)
                : errorResponse(reset, Errors.maybeUnwrapException(error))).thenAccept(context::reply);
    }

    private static ResetGroupOffsetsResponseData errorResponse(OffsetReset reset, Throwable error) {
        Errors code = Errors.forException(error);
        if (!(error instanceof ApiException)) {
            LOG.log(Level.ERROR, "The offsets of group " + reset.groupId() + " could not be reset", error);
        }
        return OffsetResetMessages.response(code, error instanceof ApiException ? error.getMessage() : code.message());
    }

    private static String group(ResetGroupOffsetsRequestData request) {
        String group = request.group();
        if (group.isEmpty()) {
            throw Errors.INVALID_GROUP_ID.exception("The group id must not be empty");
        }
        return group;
    }

    private Map<TopicPartition, OffsetReset.TargetOffset> targetOffsets(List<OffsetResetMessages.Entry> requested) {
        Map<TopicPartition, OffsetReset.TargetOffset> targets = new HashMap<>();
        MetadataImage image = metadata.get();
        for (OffsetResetMessages.Entry entry : requested) {
            TopicPartition tp = entry.partition();
            TopicImage topic = image.topic(tp.topic());
            if (topic == null || tp.partition() < 0 || tp.partition() >= topic.partitions().size()) {
                throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("There is no partition " + tp);
            }
            if (entry.offset() < 0) {
                throw Errors.INVALID_REQUEST.exception("The offset must not be negative, but is " + entry.offset() + " for partition " + tp);
            }
            if (targets.put(tp, new OffsetReset.TargetOffset(topic.id(), entry.offset())) != null) {
                throw Errors.INVALID_REQUEST.exception("Partition " + tp + " is listed more than once");
            }
        }
        if (targets.isEmpty()) {
            throw Errors.INVALID_REQUEST.exception("At least one partition is required");
        }
        return targets;
    }
}
