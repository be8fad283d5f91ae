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
import org.milena.broker.controller.partition.LeaderChoices;
import org.milena.broker.controller.partition.PartitionChanges;
import org.milena.broker.controller.recovery.LostPartitions;
import org.milena.broker.controller.topic.TopicChanges;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Elections that an operator asks for. On a broker that is alone every partition's only replica is its preferred leader; an unclean election gives a
 * partition that was lost a new, empty log.
 */
final class Leadership {

    private final AdminContext context;
    private final LostPartitions lost;
    /** Null where this broker is alone. */
    private Controllership controllership;

    Leadership(AdminContext context, TopicChanges changes, PartitionChanges partitions) {
        this.context = context;
        this.lost = new LostPartitions(context, changes, partitions);
    }

    /** There are others beside this broker. */
    void beside(Controllership decides) {
        controllership = decides;
    }

    /** Called on the serial executor. */
    CompletableFuture<ElectLeadersResponseData> elect(ElectLeadersRequestData request) {
        ElectionType type;
        try {
            type = ElectionType.valueOf(request.electionType());
        } catch (IllegalArgumentException e) {
            throw new InvalidRequestException("Unknown election type " + request.electionType());
        }
        if (controllership != null) {
            LeaderChoices choices = controllership.choices();
            return CompletableFuture.completedFuture(answer(request, type, controllership.decide(() ->
                    type == ElectionType.PREFERRED ? choices.prefer(asked(request)) : controllership.unclean().onRequest(asked(request)))));
        }
        return type == ElectionType.PREFERRED ? CompletableFuture.completedFuture(answer(request, type, Set.of()))
                : lost.beginAnew(context.image().topicsByName().values(), asked(request)).thenApply(elected -> answer(request, type, elected));
    }

    private static Predicate<TopicPartition> asked(ElectLeadersRequestData request) {
        return tp -> request.topicPartitions() == null
                || request.topicPartitions().find(tp.topic()) != null && request.topicPartitions().find(tp.topic()).partitions()
                        .contains(tp.partition());
    }

    private ElectLeadersResponseData answer(ElectLeadersRequestData request, ElectionType type, Set<TopicPartition> elected) {
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        MetadataImage image = context.image();
        if (request.topicPartitions() == null) {
            image.topicsByName().values().forEach(topic -> {
                List<PartitionResult> results = topic.partitions().stream().map(p -> result(p.index(), elect(topic, p, type, elected)))
                        .filter(r -> r.errorCode() != Errors.ELECTION_NOT_NEEDED.code()).toList();
                if (!results.isEmpty()) {
                    response.replicaElectionResults().add(new ReplicaElectionResult().setTopic(topic.name()).setPartitionResult(results));
                }
            });
            return response;
        }
        request.topicPartitions().forEach(asked -> {
            ReplicaElectionResult results = new ReplicaElectionResult().setTopic(asked.topic());
            for (int index : asked.partitions()) {
                results.partitionResult().add(result(index, elect(image, asked.topic(), index, type, elected)));
            }
            response.replicaElectionResults().add(results);
        });
        return response;
    }

    private ApiError elect(MetadataImage image, String name, int index, ElectionType type, Set<TopicPartition> elected) {
        TopicImage topic = image.topic(name);
        if (topic == null) {
            return new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such topic as " + name);
        }
        if (index < 0 || index >= topic.partitions().size()) {
            return new ApiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, "No such partition as " + name + "-" + index);
        }
        return elect(topic, topic.partitions().get(index), type, elected);
    }

    private ApiError elect(TopicImage topic, PartitionImage partition, ElectionType type, Set<TopicPartition> elected) {
        if (elected.contains(new TopicPartition(topic.name(), partition.index()))) {
            return ApiError.NONE;
        }
        boolean needed = type == ElectionType.PREFERRED ? partition.leader() != partition.replicas().get(0) : partition.leader() < 0;
        if (!needed) {
            return new ApiError(Errors.ELECTION_NOT_NEEDED);
        }
        return new ApiError(type == ElectionType.PREFERRED ? Errors.PREFERRED_LEADER_NOT_AVAILABLE : Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                controllership == null ? "The only replica of " + topic.name() + "-" + partition.index()
                        + " is in an offline log directory."
                        : "No replica of " + topic.name() + "-" + partition.index() + " that could lead is there.");
    }

    private static PartitionResult result(int index, ApiError error) {
        return new PartitionResult().setPartitionId(index).setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
