package org.milena.broker.controller;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** Serves ElectLeaders: the {@link ControllerMode} holds the elections, and this class derives each partition's result from the next image. */
final class Leadership {

    private final AdminContext context;
    private final ControllerMode mode;

    Leadership(AdminContext context, ControllerMode mode) {
        this.context = context;
        this.mode = mode;
    }

    /** Called on the serial executor. */
    CompletableFuture<ElectLeadersResponseData> elect(ElectLeadersRequestData request) {
        ElectionType type;
        try {
            type = ElectionType.valueOf(request.electionType());
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("Unknown election type " + request.electionType());
        }
        return mode.electLeaders(type, requested(request)).thenApply(elected -> response(request, type, elected));
    }

    private static Predicate<TopicPartition> requested(ElectLeadersRequestData request) {
        return tp -> request.topicPartitions() == null
                || request.topicPartitions().find(tp.topic()) != null && request.topicPartitions().find(tp.topic()).partitions()
                        .contains(tp.partition());
    }

    private ElectLeadersResponseData response(ElectLeadersRequestData request, ElectionType type, Set<TopicPartition> elected) {
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        MetadataImage image = context.image();
        if (request.topicPartitions() == null) {
            image.topicsByName().values().forEach(topic -> {
                List<PartitionResult> results = topic.partitions().stream().map(p -> result(p.index(), outcome(topic, p, type, elected)))
                        .filter(r -> r.errorCode() != Errors.ELECTION_NOT_NEEDED.code()).toList();
                if (!results.isEmpty()) {
                    response.replicaElectionResults().add(new ReplicaElectionResult().setTopic(topic.name()).setPartitionResult(results));
                }
            });
            return response;
        }
        request.topicPartitions().forEach(requested -> {
            ReplicaElectionResult results = new ReplicaElectionResult().setTopic(requested.topic());
            for (int index : requested.partitions()) {
                results.partitionResult().add(result(index, outcome(image, requested.topic(), index, type, elected)));
            }
            response.replicaElectionResults().add(results);
        });
        return response;
    }

    private ApiError outcome(MetadataImage image, String name, int index, ElectionType type, Set<TopicPartition> elected) {
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such topic as " + name);
        }
        if (index < 0 || index >= topic.partitions().size()) {
            return new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such partition as " + name + "-" + index);
        }
        return outcome(topic, topic.partitions().get(index), type, elected);
    }

    private ApiError outcome(TopicImage topic, PartitionImage partition, ElectionType type, Set<TopicPartition> elected) {
        if (elected.contains(new TopicPartition(topic.name(), partition.index()))) {
            return ApiError.NONE;
        }
        boolean needed = type == ElectionType.PREFERRED ? partition.leader() != partition.replicas().get(0) : partition.leader() < 0;
        if (!needed) {
            return new ApiError(Errors.ELECTION_NOT_NEEDED);
        }
        return new ApiError(type == ElectionType.PREFERRED ? Errors.PREFERRED_LEADER_NOT_AVAILABLE : Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                mode.noCandidateMessage(new TopicPartition(topic.name(), partition.index())));
    }

    private static PartitionResult result(int index, ApiError error) {
        return new PartitionResult().setPartitionId(index).setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
