package org.milena.broker.handler.group;

import java.util.ArrayList;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopicCollection;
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
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.Results;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** OffsetDelete v0 (KIP-496). */
public final class OffsetDeleteHandler implements RequestHandler<OffsetDeleteRequestData> {

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> metadata;

    public OffsetDeleteHandler(GroupCoordinator coordinator, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.metadata = metadata;
    }

    Api<OffsetDeleteRequestData, OffsetDeleteResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.OFFSET_DELETE, 0, 0),
                Routing.groupCoordinator(OffsetDeleteRequestData::groupId),
                AccessRule.of(OffsetDeleteHandler::authorize),
                ResponseFilter.none(),
                Audit.always(OffsetDeleteHandler::changes, OffsetDeleteHandler::results),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(OffsetDeleteRequestData request, AccessCheck<OffsetDeleteResponseData> check) {
        check.require(Operation.DELETE, Resource.group(request.groupId()));
        check.retainTopics(Operation.ALTER_OFFSETS, request.topics(), OffsetDeleteRequestTopic::name, (response, topic, denial) -> {
            OffsetDeleteResponseTopic refused = new OffsetDeleteResponseTopic().setName(topic.name());
            topic.partitions().forEach(partition -> refused.partitions().add(
                    new OffsetDeleteResponsePartition().setPartitionIndex(partition.partitionIndex()).setErrorCode(denial.error().code())));
            response.topics().add(refused);
        });
    }

    private static void changes(OffsetDeleteRequestData request, Changes changes) {
        request.topics().forEach(topic -> topic.partitions().forEach(partition ->
                changes.addOffset(request.groupId(), topic.name(), partition.partitionIndex(), null)));
    }

    private static void results(OffsetDeleteResponseData response, Results results) {
        results.others(response.errorCode());
        response.topics().forEach(topic -> topic.partitions().forEach(partition ->
                results.addPartition(topic.name(), partition.partitionIndex(), partition.errorCode())));
    }

    @Override
    public void handle(RequestContext context, OffsetDeleteRequestData request) {
        MetadataImage image = metadata.get();
        OffsetDeleteRequestData known = new OffsetDeleteRequestData().setGroupId(request.groupId())
                .setTopics(new OffsetDeleteRequestTopicCollection());
        OffsetDeleteResponseTopicCollection unknown = new OffsetDeleteResponseTopicCollection();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            TopicImage found = image.topic(topic.name());
            OffsetDeleteRequestTopic exists = topic.duplicate().setPartitions(new ArrayList<>());
            OffsetDeleteResponseTopic missing = new OffsetDeleteResponseTopic().setName(topic.name());
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                int index = partition.partitionIndex();
                if (found != null && index >= 0 && index < found.partitions().size()) {
                    exists.partitions().add(partition);
                } else {
                    missing.partitions().add(new OffsetDeleteResponsePartition().setPartitionIndex(index)
                            .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
                }
            }
            if (!exists.partitions().isEmpty()) {
                known.topics().add(exists);
            }
            if (!missing.partitions().isEmpty()) {
                unknown.add(missing);
            }
        }
        Replies.reply(context, coordinator.deleteOffsets(known), response -> merge(response, unknown));
    }

    private static OffsetDeleteResponseData merge(OffsetDeleteResponseData response, OffsetDeleteResponseTopicCollection unknown) {
        if (response.errorCode() != Errors.NONE.code()) {
            return response;
        }
        for (OffsetDeleteResponseTopic topic : unknown) {
            OffsetDeleteResponseTopic answered = response.topics().find(topic.name());
            if (answered == null) {
                response.topics().add(topic.duplicate());
            } else {
                topic.partitions().forEach(p -> answered.partitions().add(p.duplicate()));
            }
        }
        return response;
    }
}
