package org.milena.broker.operation.tiered;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DisplacedStatus;
import org.milena.broker.api.operation.DisplacedStatus.Range;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.tiered.DisplacedMessages.Chunk;
import org.milena.protocol.message.DiscardDisplacedRecordsResponseData;
import org.milena.protocol.message.ExportDisplacedRecordsResponseData;
import org.milena.protocol.message.ListDisplacedRecordsResponseData;

/** Lists, exports and discards displaced records, with requests to the leaders of their partitions. Thread-safe. */
public record DisplacedRequests(RequestRouter router) {

    private static final Logger LOG = System.getLogger(DisplacedRequests.class.getName());

    /** Sends one request to each leader. The caller must be allowed to describe the topic. */
    public CompletableFuture<DisplacedStatus> list(Caller caller, String name) {
        TopicImage topic = router.topic(name);
        Map<Integer, List<Integer>> byLeader = topic.partitions().stream()
                .collect(Collectors.groupingBy(PartitionImage::leader, Collectors.mapping(PartitionImage::index, Collectors.toList())));
        return FutureUtils.mapAll(List.copyOf(byLeader.keySet()), leader -> list(caller, leader, name, byLeader.get(leader))).thenApply(shares -> {
            Map<Integer, List<Range>> known = new HashMap<>();
            shares.forEach(known::putAll);
            List<Range> ranges = known.values().stream().flatMap(List::stream)
                    .sorted(Comparator.comparingInt(Range::partition).thenComparing(Range::since)).toList();
            List<Integer> unknown = topic.partitions().stream().map(PartitionImage::index).filter(index -> !known.containsKey(index)).toList();
            return new DisplacedStatus(ranges, ClusterShares.isEnabled(topic) ? unknown : List.of());
        });
    }

    private CompletableFuture<Map<Integer, List<Range>>> list(Caller caller, int leader, String topic, List<Integer> partitions) {
        return CompletableFuture.completedFuture(leader)
                .thenCompose(id -> router.broker(id)
                .send(caller, DisplacedMessages.listRequest(topic, partitions), ListDisplacedRecordsResponseData.class))
                .thenApply(DisplacedMessages::ranges).exceptionally(error -> {
                    LOG.log(Level.DEBUG, () -> "The displaced records of partitions " + partitions + " of " + topic + " are unknown", error);
                    return Map.of();
                });
    }

    /** Completes when the first batches have been read. */
    public CompletionStage<RecordCursor> export(Caller caller, TopicPartition partition, String id) {
        String summary = "Cannot export the displaced records of " + partition;
        return Failures.wrap(summary, () -> read(caller, partition, id, DisplacedMessages.BEGIN)
                .thenApply(first -> new DisplacedCursor(summary, first, offset -> read(caller, partition, id, offset))));
    }

    private CompletableFuture<Chunk> read(Caller caller, TopicPartition partition, String id, long offset) {
        return router.send(caller, DisplacedMessages.exportRequest(partition, parse(id), offset), ExportDisplacedRecordsResponseData.class)
                .thenApply(response -> {
                    check(partition, response.errorCode(), response.errorMessage());
                    return DisplacedMessages.chunk(response);
                });
    }

    public CompletionStage<Void> discard(Caller caller, TopicPartition partition, String id) {
        return Failures.wrap("Cannot discard the displaced records of " + partition,
                () -> router.send(caller, DisplacedMessages.discardRequest(partition, parse(id)), DiscardDisplacedRecordsResponseData.class)
                        .thenAccept(response -> check(partition, response.errorCode(), response.errorMessage())));
    }

    private static long parse(String id) {
        if (!id.matches("\\p{XDigit}{16}")) {
            throw new InvalidRequestException("The id must have 16 hexadecimal digits");
        }
        return HexFormat.fromHexDigitsToLong(id);
    }

    private void check(TopicPartition partition, short error, String message) {
        if (error == Errors.NOT_LEADER_OR_FOLLOWER.code() && !ClusterShares.isEnabled(router.topic(partition.topic()))) {
            throw new ResourceNotFoundException("The topic is not tiered");
        }
        Failures.check(error, message);
    }
}
