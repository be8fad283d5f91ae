package org.milena.broker.operation.record;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.apache.kafka.common.requests.ListOffsetsRequest.EARLIEST_TIMESTAMP;
import static org.apache.kafka.common.requests.ListOffsetsRequest.LATEST_TIMESTAMP;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.Range;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.protocol.message.DescribeBacklogsRequestData;
import org.milena.protocol.message.DescribeBacklogsResponseData;

/** The record operations that cover many partitions of a topic. Their number of requests depends on the number of leaders, not of partitions. */
final class BatchedRequests {

    /** The stored bytes that all partitions of one {@link #read} share equally. Those of one leader also share {@link RecordQuery#MAX_BYTES}. */
    private static final int MAX_FETCH_BYTES = 4 << 20;

    private final RequestRouter router;

    BatchedRequests(RequestRouter router) {
        this.router = router;
    }

    Map<Integer, CompletionStage<Range>> ranges(Caller caller, String topic, Collection<Integer> partitions) {
        Map<Integer, CompletableFuture<Backlog>> backlogs = sendToLeaders(topic, partitions, (leader, led) ->
                router.supportsMaxTimestamps() ? describe(leader, caller, topic, led) : listBounds(leader, caller, topic, led));
        return toStages(backlogs, partition -> "The offsets of partition " + topic + "-" + partition + " can't be read", backlog -> {
            Failures.check(backlog.error().code(), null);
            return new Range(new Offsets(backlog.logStartOffset(), backlog.highWatermark(), backlog.stableOffset()), backlog.maxTimestamp());
        });
    }

    private static CompletableFuture<Map<Integer, Backlog>> describe(RequestTarget leader, Caller caller, String topic, List<Integer> partitions) {
        List<Position> positions = partitions.stream().map(each -> new Position(new TopicPartition(topic, each), BacklogMessages.NO_OFFSET)).toList();
        DescribeBacklogsRequestData request = BacklogMessages.request(positions, /* withMaxTimestamps */ true);
        return leader.send(caller, request, DescribeBacklogsResponseData.class).thenApply(response -> {
            List<Backlog> backlogs = BacklogMessages.backlogs(response);
            Map<Integer, Backlog> byPartition = new HashMap<>();
            for (int i = 0; i < backlogs.size(); i++) {
                byPartition.put(partitions.get(i), backlogs.get(i));
            }
            return byPartition;
        });
    }

    /**
     * Replaces {@link #describe} during a rolling upgrade. Version 0 of DescribeBacklogs would return the high watermark of a new leader, which can
     * be lower than that of the previous one. The requests are sent one after another, so that each offset is at most the next.
     */
    private static CompletableFuture<Map<Integer, Backlog>> listBounds(RequestTarget leader, Caller caller, String topic, List<Integer> partitions) {
        return listOffsets(leader, caller, topic, partitions, EARLIEST_TIMESTAMP, READ_UNCOMMITTED).thenCompose(first ->
                listOffsets(leader, caller, topic, partitions, LATEST_TIMESTAMP, READ_COMMITTED).thenCompose(stable ->
                        listOffsets(leader, caller, topic, partitions, LATEST_TIMESTAMP, READ_UNCOMMITTED).thenApply(end -> {
                            Map<Integer, Backlog> byPartition = new HashMap<>();
                            partitions.forEach(each -> byPartition.put(each, bounds(first.get(each), end.get(each), stable.get(each))));
                            return byPartition;
                        })));
    }

    private static Backlog bounds(ListOffsetsPartitionResponse first, ListOffsetsPartitionResponse end, ListOffsetsPartitionResponse stable) {
        Errors error = Stream.of(first, stable, end).map(result -> Errors.forCode(result.errorCode())).filter(each -> each != Errors.NONE)
                .findFirst().orElse(Errors.NONE);
        return new Backlog(error, first.offset(), end.offset(), stable.offset(), BacklogMessages.UNKNOWN_AGE);
    }

    Map<Integer, CompletionStage<Long>> offsetsAt(Caller caller, String topic, Collection<Integer> partitions, Instant time) {
        long timestamp = Math.max(0, time.toEpochMilli()); // negative timestamps have special meanings in ListOffsets
        Map<Integer, CompletableFuture<ListOffsetsPartitionResponse>> results = sendToLeaders(topic, partitions, (leader, led) ->
                listOffsets(leader, caller, topic, led, timestamp, READ_UNCOMMITTED).thenCompose(found -> {
                    List<Integer> allOlder = led.stream().filter(each -> found.get(each).errorCode() == 0 && found.get(each).offset() < 0).toList();
                    return allOlder.isEmpty() ? CompletableFuture.completedFuture(found)
                            : listOffsets(leader, caller, topic, allOlder, LATEST_TIMESTAMP, READ_UNCOMMITTED).thenApply(ends -> {
                                found.putAll(ends);
                                return found;
                            });
                }));
        return toStages(results, partition -> "No offset can be found by timestamp in partition " + topic + "-" + partition, result -> {
            new TieredReads(router).check(topic, result.errorCode());
            return result.offset();
        });
    }

    private static CompletableFuture<Map<Integer, ListOffsetsPartitionResponse>> listOffsets(RequestTarget leader, Caller caller, String topic,
            List<Integer> partitions, long timestamp, IsolationLevel isolation) {
        ListOffsetsTopic wanted = new ListOffsetsTopic().setName(topic)
                .setPartitions(partitions.stream().map(each -> new ListOffsetsPartition().setPartitionIndex(each).setTimestamp(timestamp)).toList());
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1).setIsolationLevel(isolation.id()).setTopics(List.of(wanted))
                .setTimeoutMs(TieredReads.TIMEOUT_MS);
        return leader.send(caller, request, ListOffsetsResponseData.class).thenApply(response -> {
            Map<Integer, ListOffsetsPartitionResponse> byPartition = new HashMap<>();
            response.topics().forEach(results -> results.partitions().forEach(result -> byPartition.put(result.partitionIndex(), result)));
            return byPartition;
        });
    }

    /** Fails only if the queries are invalid or the caller is not authorized. */
    CompletionStage<Map<Integer, RecordPage>> read(Caller caller, List<RecordQuery> queries) {
        if (queries.isEmpty()) {
            return CompletableFuture.completedStage(Map.of());
        }
        RecordQuery first = queries.get(0);
        return Failures.wrap("Topic " + first.topic() + " can't be read", () -> {
            Map<Integer, RecordQuery> byPartition = new LinkedHashMap<>();
            for (RecordQuery query : queries) {
                if (!query.topic().equals(first.topic()) || query.committed() != first.committed()
                        || byPartition.put(query.partition(), query) != null) {
                    throw Errors.INVALID_REQUEST.exception("Queries that are read together need one topic, one isolation level and different "
                            + "partitions");
                }
            }
            Map<Integer, CompletableFuture<PartitionData>> fetched = sendToLeaders(first.topic(), byPartition.keySet(),
                    (leader, led) -> fetch(leader, caller, led.stream().map(byPartition::get).toList(),
                            Math.min(RecordQuery.MAX_BYTES / led.size(), MAX_FETCH_BYTES / queries.size())));
            return FutureUtils.mapAll(queries, query -> fetched.get(query.partition()).handle(BatchedRequests::nullIfFailed))
                    .thenApply(results -> toPages(queries, results));
        });
    }

    private static CompletableFuture<Map<Integer, PartitionData>> fetch(RequestTarget leader, Caller caller, List<RecordQuery> queries,
                                                                        int partitionBytes) {
        IsolationLevel isolation = queries.get(0).committed() ? READ_COMMITTED : READ_UNCOMMITTED;
        List<FetchPartition> partitions = queries.stream().map(query ->
                new FetchPartition().setPartition(query.partition()).setFetchOffset(query.from()).setPartitionMaxBytes(partitionBytes)).toList();
        FetchRequestData request = new FetchRequestData().setReplicaId(-1).setMaxWaitMs(0).setMinBytes(0).setMaxBytes(RecordQuery.MAX_BYTES)
                .setIsolationLevel(isolation.id()).setSessionEpoch(-1)
                .setTopics(List.of(new FetchTopic().setTopic(queries.get(0).topic()).setPartitions(partitions)));
        return leader.send(caller, request, FetchResponseData.class).thenApply(response -> {
            Failures.check(response.errorCode(), null);
            Map<Integer, PartitionData> byPartition = new HashMap<>();
            response.responses().forEach(results -> results.partitions().forEach(result -> byPartition.put(result.partitionIndex(), result)));
            return byPartition;
        });
    }

    /** Throws an authorization error, because it applies to all partitions. */
    private static PartitionData nullIfFailed(PartitionData result, Throwable error) {
        Throwable cause = error != null ? Errors.maybeUnwrapException(error) : result == null ? null : Errors.forCode(result.errorCode()).exception();
        if (cause instanceof AuthorizationException) {
            throw new CompletionException(cause);
        }
        return cause == null ? result : null;
    }

    /** Stops once the pages have the size of one full page, because compressed records can be many times larger than what was fetched. */
    private static Map<Integer, RecordPage> toPages(List<RecordQuery> queries, List<PartitionData> results) {
        Map<Integer, RecordPage> pages = new HashMap<>();
        long bytes = 0;
        for (int i = 0; i < queries.size() && bytes < RecordQuery.MAX_SHOWN_BYTES; i++) {
            RecordQuery query = queries.get(i);
            PartitionData result = results.get(i);
            if (result == null || result.records() == null || result.records().sizeInBytes() == 0) {
                continue;
            }
            RecordPageReader reader = new RecordPageReader(query, result, RecordQuery.MAX_FIELD_BYTES);
            try {
                RecordPage page = reader.read();
                if (page.next() > query.from()) { // otherwise only a part of the first batch fit
                    pages.put(query.partition(), page);
                }
            } catch (ApiException corrupt) {
                continue; // reading this partition alone reports the error
            }
            bytes += reader.pageBytes();
        }
        return pages;
    }

    /** Sends one request to each leader, and returns each partition's part of the response. A partition without a leader gets a failed future. */
    private <T> Map<Integer, CompletableFuture<T>> sendToLeaders(String topic, Collection<Integer> partitions,
            BiFunction<RequestTarget, List<Integer>, CompletableFuture<Map<Integer, T>>> request) {
        Map<Integer, CompletableFuture<T>> results = new LinkedHashMap<>();
        Map<RequestTarget, List<Integer>> byLeader = new LinkedHashMap<>();
        for (int partition : new LinkedHashSet<>(partitions)) {
            try {
                byLeader.computeIfAbsent(router.leader(topic, partition), leader -> new ArrayList<>()).add(partition);
            } catch (ApiException e) {
                results.put(partition, CompletableFuture.failedFuture(e));
            }
        }
        byLeader.forEach((leader, led) -> {
            CompletableFuture<Map<Integer, T>> response = request.apply(leader, led);
            led.forEach(partition -> results.put(partition, response.thenApply(byPartition -> byPartition.get(partition))));
        });
        return results;
    }

    private static <T, R> Map<Integer, CompletionStage<R>> toStages(Map<Integer, CompletableFuture<T>> results, IntFunction<String> failureSummary,
                                                                    Function<T, R> convert) {
        Map<Integer, CompletionStage<R>> stages = new LinkedHashMap<>();
        results.forEach((partition, result) -> stages.put(partition,
                Failures.wrap(failureSummary.apply(partition), () -> result.thenApply(convert))));
        return stages;
    }
}
