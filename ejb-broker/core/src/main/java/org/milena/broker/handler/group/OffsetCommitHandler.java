package org.milena.broker.handler.group;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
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
import org.milena.broker.handler.TopicIds;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.Results;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** OffsetCommit v2-10; topics by id from version 10. What names no topic or partition is
 * answered here and never reaches the coordinator. */
public final class OffsetCommitHandler implements RequestHandler<OffsetCommitRequestData> {

    private static final short TOPIC_IDS_SINCE = 10;

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> metadata;

    public OffsetCommitHandler(GroupCoordinator coordinator, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.metadata = metadata;
    }

    Api<OffsetCommitRequestData, OffsetCommitResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.OFFSET_COMMIT, 2, 10).topicIdsSince(TOPIC_IDS_SINCE),
                Routing.groupCoordinator(OffsetCommitRequestData::groupId),
                AccessRule.of(this::authorize),
                ResponseFilter.none(),
                Audit.ofOperators(OffsetCommitHandler::changes, OffsetCommitHandler::results),
                Throttling.REQUEST,
                this);
    }

    private void authorize(OffsetCommitRequestData request, AccessCheck<OffsetCommitResponseData> check) {
        check.require(Operation.READ, Resource.group(request.groupId()));
        check.retainTopics(Operation.ALTER_OFFSETS, request.topics(),
                topic -> check.version() >= TOPIC_IDS_SINCE ? TopicIds.nameOf(metadata.get(), topic.topicId()) : topic.name(),
                (response, topic, denial) -> response.topics().add(new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId())
                        .setPartitions(topic.partitions().stream().map(partition -> new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex()).setErrorCode(denial.error().code())).toList())));
    }

    private static void changes(OffsetCommitRequestData request, Changes changes) {
        request.topics().forEach(topic -> topic.partitions().forEach(partition ->
                changes.addOffset(request.groupId(), topic.name(), partition.partitionIndex(), partition.committedOffset())));
    }

    private static void results(OffsetCommitResponseData response, Results results) {
        response.topics().forEach(topic -> topic.partitions().forEach(partition ->
                results.addPartition(topic.name(), partition.partitionIndex(), partition.errorCode())));
    }

    @Override
    public void handle(RequestContext context, OffsetCommitRequestData request) {
        boolean byId = context.apiVersion() >= TOPIC_IDS_SINCE;
        MetadataImage image = metadata.get();
        OffsetCommitRequestData known = request.duplicate().setTopics(new ArrayList<>());
        List<OffsetCommitResponseTopic> unknown = new ArrayList<>();
        for (OffsetCommitRequestTopic topic : request.topics()) {
            TopicImage found = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            int partitions = found == null ? 0 : found.partitions().size();
            Errors error = found == null && byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            OffsetCommitResponseTopic refused = new OffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId());
            OffsetCommitRequestTopic exists = topic.duplicate().setPartitions(new ArrayList<>());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                if (partition.partitionIndex() >= 0 && partition.partitionIndex() < partitions) {
                    exists.partitions().add(partition);
                } else {
                    refused.partitions().add(new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex()).setErrorCode(error.code()));
                }
            }
            if (!refused.partitions().isEmpty()) {
                unknown.add(refused);
            }
            if (!exists.partitions().isEmpty()) {
                known.topics().add(exists.setName(found.name()).setTopicId(found.id()));
            }
        }
        if (known.topics().isEmpty() && !unknown.isEmpty()) {
            context.reply(new OffsetCommitResponseData().setTopics(unknown));
            return;
        }
        Replies.reply(context, coordinator.commitOffsets(Replies.info(context), known), response -> merge(response, unknown, byId));
    }

    private static OffsetCommitResponseData merge(OffsetCommitResponseData response, List<OffsetCommitResponseTopic> unknown, boolean byId) {
        for (OffsetCommitResponseTopic refused : unknown) {
            response.topics().stream()
                    .filter(topic -> byId ? topic.topicId().equals(refused.topicId()) : topic.name().equals(refused.name()))
                    .findFirst()
                    .ifPresentOrElse(topic -> topic.partitions().addAll(refused.partitions()), () -> response.topics().add(refused));
        }
        return response;
    }
}
