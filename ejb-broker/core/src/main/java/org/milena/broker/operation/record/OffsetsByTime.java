package org.milena.broker.operation.record;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;

/** Looks up the offsets for a timestamp in many partitions. Sends one ListOffsets request to each leader. */
public final class OffsetsByTime {

    private final RequestRouter router;

    public OffsetsByTime(RequestRouter router) {
        this.router = router;
    }

    /**
     * Returns each partition's first offset with a timestamp at or after {@code time}, or {@link Long#MAX_VALUE} if all its records are older. Omits
     * a partition that is deleted or has no leader, or for which the leader returns an error.
     */
    public CompletableFuture<Map<TopicPartition, Long>> lookUp(Caller caller, Collection<TopicPartition> partitions, Instant time) {
        long timestamp = Math.max(0, time.toEpochMilli()); // negative timestamps have special meanings in ListOffsets
        Map<RequestTarget, Map<String, ListOffsetsTopic>> byLeader = new HashMap<>();
        for (TopicPartition partition : partitions) {
            RequestTarget leader;
            try {
                leader = router.leader(partition.topic(), partition.partition());
            } catch (InvalidMetadataException | BrokerNotAvailableException e) {
                continue;
            }
            byLeader.computeIfAbsent(leader, target -> new HashMap<>())
                    .computeIfAbsent(partition.topic(), topic -> new ListOffsetsTopic().setName(topic).setPartitions(new ArrayList<>()))
                    .partitions().add(new ListOffsetsPartition().setPartitionIndex(partition.partition()).setTimestamp(timestamp));
        }
        return FutureUtils.mapAll(List.copyOf(byLeader.entrySet()), leader -> leader.getKey().send(caller,
                new ListOffsetsRequestData().setReplicaId(-1).setTimeoutMs(TieredReads.TIMEOUT_MS).setTopics(List.copyOf(leader.getValue().values())),
                ListOffsetsResponseData.class)).thenApply(OffsetsByTime::collectOffsets);
    }

    private static Map<TopicPartition, Long> collectOffsets(List<ListOffsetsResponseData> responses) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        responses.forEach(response -> response.topics().forEach(topic -> topic.partitions().stream()
                .filter(partition -> partition.errorCode() == Errors.NONE.code())
                .forEach(partition -> offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()),
                        partition.offset() < 0 ? Long.MAX_VALUE : partition.offset()))));
        return offsets;
    }
}
