package org.milena.broker.retention;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.GroupPositions;
import org.milena.broker.group.GroupPositions.PartitionId;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.log.DeletionHistory;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metrics.LeaderOffsets;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.protocol.message.RetentionOffsetsRequestData;
import org.milena.protocol.message.RetentionOffsetsResponseData;

/**
 * Looks up the offsets of groups at their coordinators, and the deletions of partitions at their leaders: directly on this broker, and otherwise with
 * one RetentionOffsets request for each broker. No method blocks or retries, and the results omit what could not be read.
 */
public record RetentionOffsets(int nodeId, Supplier<MetadataImage> metadata, ReplicaManager replicas, GroupCoordinator coordinator,
                               InterBrokerSender peers) {

    /**
     * @param groups the topics to look up for each group
     * @return a separate future for each group, so that a broker which hangs delays no other groups; it fails if the offsets are unknown
     */
    Map<String, CompletableFuture<Map<PartitionId, Long>>> positions(Map<String, Set<Uuid>> groups) {
        MetadataImage image = metadata.get();
        Map<String, CompletableFuture<Map<PartitionId, Long>>> results = new HashMap<>();
        Map<Integer, Map<String, Set<Uuid>>> remote = new TreeMap<>();
        groups.forEach((group, topics) -> {
            int broker = LeaderOffsets.leader(image, new TopicPartition(OffsetsTopic.NAME, coordinator.partitionFor(group)));
            if (image.topic(OffsetsTopic.NAME) == null) {
                results.put(group, CompletableFuture.completedFuture(Map.of())); // no group has ever existed
            } else if (broker == nodeId || broker < 0) {
                results.put(group, GroupPositions.read(coordinator, group, topics));
            } else {
                remote.computeIfAbsent(broker, id -> new TreeMap<>()).put(group, topics);
            }
        });
        remote.forEach((broker, wanted) -> {
            CompletableFuture<Map<String, Map<PartitionId, Long>>> response = send(broker, wanted, List.of()).thenApply(RetentionMessages::positions);
            wanted.keySet().forEach(group -> results.put(group, response.thenApply(found ->
                    Optional.ofNullable(found.get(group)).orElseThrow(Errors.NOT_COORDINATOR::exception))));
        });
        return results;
    }

    /** A leader of an earlier release keeps no history, so its partitions get an empty one. */
    public CompletableFuture<Map<TopicPartition, DeletionHistory>> deletions(Set<TopicPartition> partitions) {
        MetadataImage image = metadata.get();
        Map<TopicPartition, DeletionHistory> results = new ConcurrentHashMap<>(localDeletions(partitions));
        Map<Integer, List<TopicPartition>> byLeader = partitions.stream().filter(partition -> !results.containsKey(partition))
                .collect(Collectors.groupingBy(partition -> LeaderOffsets.leader(image, partition), TreeMap::new, Collectors.toList()));
        return CompletableFuture.allOf(byLeader.entrySet().stream().filter(leader -> leader.getKey() >= 0 && leader.getKey() != nodeId)
                .map(leader -> send(leader.getKey(), Map.of(), leader.getValue()).handle((response, error) -> {
                    if (error == null) {
                        results.putAll(RetentionMessages.deletions(response));
                    } else if (Errors.maybeUnwrapException(error) instanceof UnsupportedVersionException) {
                        leader.getValue().forEach(partition -> results.put(partition, DeletionHistory.EMPTY));
                    }
                    return null;
                })).toArray(CompletableFuture[]::new)).thenApply(done -> results);
    }

    private CompletableFuture<RetentionOffsetsResponseData> send(int broker, Map<String, Set<Uuid>> groups, List<TopicPartition> partitions) {
        return peers.send(broker, RetentionMessages.request(groups, partitions), RetentionOffsetsResponseData.class);
    }

    private Map<TopicPartition, DeletionHistory> localDeletions(Collection<TopicPartition> partitions) {
        Map<TopicPartition, DeletionHistory> found = new HashMap<>();
        for (TopicPartition partition : partitions) {
            Partition led = replicas.led(partition.topic(), partition.partition());
            if (led != null) {
                found.put(partition, DeletionHistory.of(led.log()));
            }
        }
        return found;
    }

    /** This broker's response to RetentionOffsets. */
    public CompletableFuture<RetentionOffsetsResponseData> respond(RetentionOffsetsRequestData request) {
        Map<String, Map<PartitionId, Long>> groups = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(request.groups().stream()
                        .map(group -> GroupPositions.read(coordinator, group.groupId(), Set.copyOf(group.topicIds()))
                                .thenAccept(positions -> groups.put(group.groupId(), positions)))
                        .toArray(CompletableFuture[]::new))
                .handle((done, someUnknown) -> RetentionMessages.response(groups, localDeletions(RetentionMessages.wantedPartitions(request))));
    }
}
