package org.milena.broker.quota;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * The partitions that one request creates or deletes (KIP-599). A topic is identified as in the request: by its name or its {@link Uuid}.
 *
 * @param strictSince the first version that is refused, instead of served and throttled, while the quota is exceeded
 * @param partitions  by topic, in the order of the request; 0 for a topic that will fail anyway
 * @param without     returns a copy of the request without some topics
 * @param refuse      adds THROTTLING_QUOTA_EXCEEDED for a topic to a response
 * @param results     reports each topic of a response with its error code
 */
record Mutations<Q>(int strictSince, Map<Object, Integer> partitions, Function<Set<Object>, Q> without, BiConsumer<ApiMessage, Object> refuse,
                    BiConsumer<ApiMessage, BiConsumer<Object, Short>> results) {

    private static final Errors EXCEEDED = Errors.THROTTLING_QUOTA_EXCEEDED;

    /** Null if the request only validates. */
    @SuppressWarnings("unchecked") // Each branch returns the type of its request.
    static <Q> Mutations<Q> of(Q request, MetadataImage image, int defaultPartitions) {
        if (request instanceof CreateTopicsRequestData create) {
            return create.validateOnly() ? null : (Mutations<Q>) createTopics(create, image, defaultPartitions);
        }
        if (request instanceof CreatePartitionsRequestData create) {
            return create.validateOnly() ? null : (Mutations<Q>) createPartitions(create, image);
        }
        return (Mutations<Q>) deleteTopics((DeleteTopicsRequestData) request, image);
    }

    private static Mutations<CreateTopicsRequestData> createTopics(CreateTopicsRequestData request, MetadataImage image, int defaultPartitions) {
        Map<Object, Integer> partitions = new LinkedHashMap<>();
        for (CreatableTopic topic : request.topics()) {
            int count = !topic.assignments().isEmpty() ? topic.assignments().size()
                    : topic.numPartitions() == -1 ? defaultPartitions : topic.numPartitions();
            partitions.put(topic.name(), size(image.topic(topic.name())) > 0 ? 0 : Math.max(0, count));
        }
        return new Mutations<>(6, partitions,
                topics -> {
                    CreateTopicsRequestData copy = request.duplicate();
                    copy.topics().removeIf(topic -> topics.contains(topic.name()));
                    return copy;
                },
                (response, topic) -> ((CreateTopicsResponseData) response).topics().add(
                        new CreatableTopicResult().setName((String) topic).setErrorCode(EXCEEDED.code()).setErrorMessage(EXCEEDED.message())),
                (response, result) -> ((CreateTopicsResponseData) response).topics().forEach(each -> result.accept(each.name(), each.errorCode())));
    }

    private static Mutations<CreatePartitionsRequestData> createPartitions(CreatePartitionsRequestData request, MetadataImage image) {
        Map<Object, Integer> partitions = new LinkedHashMap<>();
        request.topics().forEach(topic -> {
            int existing = size(image.topic(topic.name()));
            partitions.put(topic.name(), existing == 0 || topic.count() < existing ? 0 : topic.count() - existing);
        });
        return new Mutations<>(3, partitions,
                topics -> {
                    CreatePartitionsRequestData copy = request.duplicate();
                    copy.topics().removeIf(topic -> topics.contains(topic.name()));
                    return copy;
                },
                (response, topic) -> ((CreatePartitionsResponseData) response).results().add(
                        new CreatePartitionsTopicResult().setName((String) topic).setErrorCode(EXCEEDED.code()).setErrorMessage(EXCEEDED.message())),
                (response, result) -> ((CreatePartitionsResponseData) response).results()
                        .forEach(each -> result.accept(each.name(), each.errorCode())));
    }

    private static Mutations<DeleteTopicsRequestData> deleteTopics(DeleteTopicsRequestData request, MetadataImage image) {
        Map<Object, Integer> partitions = new LinkedHashMap<>();
        request.topicNames().forEach(name -> partitions.put(name, size(image.topic(name))));
        request.topics().forEach(topic ->
                partitions.put(identity(topic), size(topic.name() != null ? image.topic(topic.name()) : image.topic(topic.topicId()))));
        return new Mutations<>(5, partitions,
                topics -> {
                    DeleteTopicsRequestData copy = request.duplicate();
                    copy.topicNames().removeIf(topics::contains);
                    copy.topics().removeIf(topic -> topics.contains(identity(topic)));
                    return copy;
                },
                (response, topic) -> ((DeleteTopicsResponseData) response).responses().add((topic instanceof Uuid id
                        ? new DeletableTopicResult().setName(null).setTopicId(id) : new DeletableTopicResult().setName((String) topic))
                        .setErrorCode(EXCEEDED.code()).setErrorMessage(EXCEEDED.message())),
                (response, result) -> ((DeleteTopicsResponseData) response).responses().forEach(each -> {
                    result.accept(each.name(), each.errorCode());
                    result.accept(each.topicId(), each.errorCode());
                }));
    }

    private static Object identity(DeleteTopicState topic) {
        return topic.name() != null ? topic.name() : topic.topicId();
    }

    private static int size(TopicImage topic) {
        return topic == null ? 0 : topic.partitions().size();
    }
}
