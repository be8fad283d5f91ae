package org.milena.broker.handler.group;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.TopicIds;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** OffsetFetch v1-10: one group before version 8, several from there on; topics by id from version 10. */
public final class OffsetFetchHandler implements RequestHandler<OffsetFetchRequestData> {

    private static final short BATCHED_SINCE = 8;
    private static final short TOPIC_IDS_SINCE = 10;

    private final GroupCoordinator coordinator;
    private final Supplier<MetadataImage> metadata;

    public OffsetFetchHandler(GroupCoordinator coordinator, Supplier<MetadataImage> metadata) {
        this.coordinator = coordinator;
        this.metadata = metadata;
    }

    Api<OffsetFetchRequestData, OffsetFetchResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.OFFSET_FETCH, 1, 10).topicIdsSince(TOPIC_IDS_SINCE),
                Routing.groupCoordinator(request -> request.groups().get(0).groupId()),
                AccessRule.of(this::authorize),
                OffsetFetchHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private void authorize(OffsetFetchRequestData request, AccessCheck<OffsetFetchResponseData> check) {
        if (check.version() < BATCHED_SINCE) {
            check.require(Operation.DESCRIBE, Resource.group(request.groupId()));
            if (request.topics() != null) {
                check.retainTopics(Operation.DESCRIBE, request.topics(), OffsetFetchRequestTopic::name,
                        (response, topic, denial) -> response.topics().add(refused(topic, denial.error())));
            }
            return;
        }
        check.retainGroups(Operation.DESCRIBE, request.groups(), OffsetFetchRequestGroup::groupId, (response, group, denial) ->
                response.groups().add(new OffsetFetchResponseGroup().setGroupId(group.groupId()).setErrorCode(denial.error().code())));
        for (int i = 0; i < request.groups().size(); i++) {
            int position = i; // the response has the groups in the order of the request
            List<OffsetFetchRequestTopics> topics = request.groups().get(i).topics();
            if (topics != null) {
                check.retainTopics(Operation.DESCRIBE, topics,
                        topic -> check.version() >= TOPIC_IDS_SINCE ? TopicIds.nameOf(metadata.get(), topic.topicId()) : topic.name(),
                        (response, topic, denial) -> response.groups().get(position).topics().add(refused(topic, denial.error())));
            }
        }
    }

    /** A request without topics returns all offsets of the group. */
    private static OffsetFetchResponseData filter(OffsetFetchResponseData response, Redactor redactor) {
        response.groups().forEach(group -> group.setTopics(redactor.describable(group.topics(), topic -> Resource.topic(topic.name()))));
        return response.setTopics(redactor.describable(response.topics(), topic -> Resource.topic(topic.name())));
    }

    @Override
    public void handle(RequestContext context, OffsetFetchRequestData request) {
        List<CompletableFuture<OffsetFetchResponseGroup>> parts = new ArrayList<>();
        for (OffsetFetchRequestGroup group : groups(context.apiVersion(), request)) {
            parts.add(fetch(context, group, request.requireStable()));
        }
        Replies.reply(context, CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)), done ->
                new OffsetFetchResponse.Builder(parts.stream().map(CompletableFuture::join).toList()).build(context.apiVersion()).data());
    }

    private static List<OffsetFetchRequestGroup> groups(short version, OffsetFetchRequestData request) {
        if (version >= BATCHED_SINCE) {
            return request.groups();
        }
        OffsetFetchRequestGroup group = new OffsetFetchRequestGroup().setGroupId(request.groupId());
        List<OffsetFetchRequestTopics> topics = request.topics() == null ? null : request.topics().stream()
                .map(t -> new OffsetFetchRequestTopics().setName(t.name()).setPartitionIndexes(t.partitionIndexes())).toList();
        return List.of(group.setTopics(topics));
    }

    private CompletableFuture<OffsetFetchResponseGroup> fetch(RequestContext context, OffsetFetchRequestGroup group, boolean requireStable) {
        if (context.apiVersion() < TOPIC_IDS_SINCE) {
            return coordinator.fetchOffsets(Replies.info(context), group, requireStable);
        }
        MetadataImage image = metadata.get();
        OffsetFetchRequestGroup known = group.duplicate();
        known.unknownTaggedFields().addAll(group.unknownTaggedFields());
        List<OffsetFetchResponseTopics> unknown = new ArrayList<>();
        if (group.topics() != null) {
            known.setTopics(new ArrayList<>());
            for (OffsetFetchRequestTopics topic : group.topics()) {
                TopicImage found = image.topic(topic.topicId());
                if (found == null) {
                    unknown.add(refused(topic, Errors.UNKNOWN_TOPIC_ID));
                } else {
                    known.topics().add(topic.duplicate().setName(found.name()));
                }
            }
        }
        return coordinator.fetchOffsets(Replies.info(context), known, requireStable).thenApply(response -> {
            if (group.topics() == null) {
                response.setTopics(withIds(image, response.topics()));
            } else if (response.errorCode() == Errors.NONE.code()) {
                response.topics().addAll(unknown);
            }
            return response;
        });
    }

    /** All offsets of a group, by id: those of topics that are gone can't be named. */
    private static List<OffsetFetchResponseTopics> withIds(MetadataImage image, List<OffsetFetchResponseTopics> topics) {
        List<OffsetFetchResponseTopics> named = new ArrayList<>();
        for (OffsetFetchResponseTopics topic : topics) {
            TopicImage found = image.topic(topic.name());
            if (found != null) {
                named.add(topic.setTopicId(found.id()));
            }
        }
        return named;
    }

    private static OffsetFetchResponseTopics refused(OffsetFetchRequestTopics topic, Errors error) {
        OffsetFetchResponseTopics answered = new OffsetFetchResponseTopics().setName(topic.name()).setTopicId(topic.topicId());
        topic.partitionIndexes().forEach(index -> answered.partitions().add(new OffsetFetchResponsePartitions().setPartitionIndex(index)
                .setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET).setMetadata(OffsetFetchResponse.NO_METADATA)
                .setErrorCode(error.code())));
        return answered;
    }

    private static OffsetFetchResponseTopic refused(OffsetFetchRequestTopic topic, Errors error) {
        return new OffsetFetchResponseTopic().setName(topic.name()).setPartitions(topic.partitionIndexes().stream().map(index ->
                new OffsetFetchResponsePartition().setPartitionIndex(index).setCommittedOffset(OffsetFetchResponse.INVALID_OFFSET)
                        .setMetadata(OffsetFetchResponse.NO_METADATA).setErrorCode(error.code())).toList());
    }
}
