package org.milena.broker.operation.record;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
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
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DeadLetterBatch;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.operation.finish.FinishRequests;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.topic.TopicRequests;
import org.milena.broker.time.BrokerClock;

/** Implements {@link RecordOperations} with ListOffsets, Fetch, Produce and DeleteRecords. */
public final class RecordRequests implements RecordOperations {

    private static final byte READ_COMMITTED = 1;
    private static final byte READ_UNCOMMITTED = 0;
    private static final long LATEST_TIMESTAMP = -1;
    private static final long EARLIEST_TIMESTAMP = -2;
    private static final short ACKS_ALL = -1;
    private static final int REPEATED_FETCH_WAIT_MS = 500;

    private final RequestRouter router;
    private final BrokerClock clock;
    private final BatchedRequests batched;
    private final TieredReads tiered;

    public RecordRequests(RequestRouter router, BrokerClock clock) {
        this.router = router;
        this.clock = clock;
        this.batched = new BatchedRequests(router);
        this.tiered = new TieredReads(router);
    }

    @Override
    public CompletionStage<Offsets> offsets(Caller caller, String topic, int partition) {
        return Failures.wrap("The offsets of partition " + topic + "-" + partition + " can't be read", () ->
                listOffset(caller, topic, partition, EARLIEST_TIMESTAMP, READ_UNCOMMITTED).thenCompose(first ->
                        listOffset(caller, topic, partition, LATEST_TIMESTAMP, READ_COMMITTED).thenCompose(stable ->
                                highWatermark(caller, topic, partition).thenApply(end -> new Offsets(first, end, stable)))));
    }

    @Override
    public CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time) {
        return Failures.wrap("No offset can be found by timestamp in partition " + topic + "-" + partition, () ->
                listOffset(caller, topic, partition, Math.max(0, time.toEpochMilli()), READ_UNCOMMITTED).thenCompose(found ->
                        found >= 0 ? CompletableFuture.completedFuture(found) : highWatermark(caller, topic, partition)));
    }

    @Override
    public Map<Integer, CompletionStage<Range>> ranges(Caller caller, String topic, Collection<Integer> partitions) {
        return batched.ranges(caller, topic, partitions);
    }

    @Override
    public Map<Integer, CompletionStage<Long>> offsetsAt(Caller caller, String topic, Collection<Integer> partitions, Instant time) {
        return batched.offsetsAt(caller, topic, partitions, time);
    }

    @Override
    public CompletionStage<Map<Integer, RecordPage>> readTogether(Caller caller, List<RecordQuery> queries) {
        return batched.read(caller, queries);
    }

    private CompletableFuture<Long> highWatermark(Caller caller, String topic, int partition) {
        return listOffset(caller, topic, partition, LATEST_TIMESTAMP, READ_UNCOMMITTED);
    }

    private CompletableFuture<Long> listOffset(Caller caller, String topic, int partition, long timestamp, byte isolation) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1).setIsolationLevel(isolation)
                .setTimeoutMs(TieredReads.TIMEOUT_MS).setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(
                        new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(timestamp)))));
        return router.send(caller, request, ListOffsetsResponseData.class).thenApply(response -> {
            ListOffsetsPartitionResponse result = response.topics().get(0).partitions().get(0);
            tiered.check(topic, result.errorCode());
            return result.offset();
        });
    }

    /** Fetches without a fetch session. Returns at once at the end of the log, instead of waiting for new records. */
    @Override
    public CompletionStage<RecordPage> read(Caller caller, RecordQuery query) {
        return fetch(caller, query, RecordQuery.MAX_FIELD_BYTES);
    }

    @Override
    public CompletionStage<RecordPage> readLarge(Caller caller, String topic, int partition, long offset) {
        return fetch(caller, new RecordQuery(topic, partition, offset, 1, true), RecordQuery.MAX_LARGE_FIELD_BYTES);
    }

    private CompletionStage<RecordPage> fetch(Caller caller, RecordQuery query, int maxFieldBytes) {
        return Failures.wrap("Partition " + query.topic() + "-" + query.partition() + " can't be read from offset " + query.from(), () ->
                fetch(caller, query, 0, clock.monotonicMillis() + TieredReads.TIMEOUT_MS)
                        .thenApply(result -> new RecordPageReader(query, result, maxFieldBytes).read()));
    }

    /** A fetch returns no records while their download is slow. It is then repeated, with a wait, until the deadline. */
    private CompletableFuture<PartitionData> fetch(Caller caller, RecordQuery query, int maxWaitMs, long deadlineMs) {
        FetchRequestData request = new FetchRequestData().setReplicaId(-1).setMaxWaitMs(maxWaitMs).setMinBytes(maxWaitMs == 0 ? 0 : 1)
                .setMaxBytes(RecordQuery.MAX_BYTES).setIsolationLevel(query.committed() ? READ_COMMITTED : READ_UNCOMMITTED).setSessionEpoch(-1)
                .setTopics(List.of(new FetchTopic().setTopic(query.topic()).setPartitions(List.of(new FetchPartition()
                        .setPartition(query.partition()).setFetchOffset(query.from()).setPartitionMaxBytes(RecordQuery.MAX_BYTES)))));
        return router.send(caller, request, FetchResponseData.class).thenCompose(response -> {
            Failures.check(response.errorCode(), null);
            PartitionData result = response.responses().get(0).partitions().get(0);
            tiered.check(query.topic(), result.errorCode());
            if (!RecordPageReader.lacksRecords(query, result) || !tiered.isTiered(query.topic())) {
                return CompletableFuture.completedFuture(result);
            }
            if (clock.monotonicMillis() >= deadlineMs) {
                tiered.check(query.topic(), Errors.REQUEST_TIMED_OUT.code());
            }
            return fetch(caller, query, REPEATED_FETCH_WAIT_MS, deadlineMs);
        });
    }

    @Override
    public CompletionStage<SentRecord> send(Caller caller, String topic, NewRecord newRecord) {
        return produce(caller, topic, newRecord, Compression.NONE);
    }

    @Override
    public CompletionStage<SentRecord> sendCompressed(Caller caller, String topic, NewRecord newRecord) {
        return produce(caller, topic, newRecord, Compression.gzip().build());
    }

    private CompletionStage<SentRecord> produce(Caller caller, String topic, NewRecord newRecord, Compression compression) {
        return Failures.wrap("Cannot produce to topic " + topic, () -> {
            int partition = choosePartition(topic, newRecord);
            SimpleRecord record = new SimpleRecord(newRecord.timestamp() == null ? clock.millis() : newRecord.timestamp().toEpochMilli(),
                    newRecord.key(), newRecord.value(),
                    newRecord.headers().stream().map(header -> new RecordHeader(header.name(), header.value())).toArray(RecordHeader[]::new));
            ProduceRequestData request = new ProduceRequestData().setAcks(ACKS_ALL).setTimeoutMs(TopicRequests.TIMEOUT_MS);
            request.topicData().add(new TopicProduceData().setName(topic).setPartitionData(List.of(
                    new PartitionProduceData().setIndex(partition).setRecords(MemoryRecords.withRecords(compression, record)))));
            return router.send(caller, request, ProduceResponseData.class).thenApply(response -> {
                PartitionProduceResponse result = response.responses().iterator().next().partitionResponses().get(0);
                Failures.check(result.errorCode(), result.recordErrors().isEmpty() ? result.errorMessage()
                        : result.recordErrors().get(0).batchIndexErrorMessage());
                return new SentRecord(partition, result.baseOffset());
            });
        });
    }

    /** Chooses the partition like Kafka's default partitioner: the given partition, else the murmur2 hash of the key, else a random partition. */
    private int choosePartition(String topic, NewRecord newRecord) {
        if (newRecord.partition() >= 0) {
            return newRecord.partition();
        }
        int partitions = router.topic(topic).partitions().size();
        return newRecord.key() == null ? ThreadLocalRandom.current().nextInt(partitions)
                : Utils.toPositive(Utils.murmur2(newRecord.key())) % partitions;
    }

    @Override
    public CompletionStage<DeadLetterBatch.Outcome> closeDeadLetters(Caller caller, DeadLetterBatch batch) {
        return Failures.wrap("Dead letters of " + batch.topic() + " can't be " + (batch.target() == null ? "discarded" : "replayed"),
                () -> new FinishRequests(router, this).close(caller, batch));
    }

    @Override
    public CompletionStage<Long> deleteBefore(Caller caller, String topic, int partition, long before) {
        return Failures.wrap("Records of partition " + topic + "-" + partition + " can't be deleted", () -> {
            DeleteRecordsRequestData request = new DeleteRecordsRequestData().setTimeoutMs(TopicRequests.TIMEOUT_MS)
                    .setTopics(List.of(new DeleteRecordsTopic().setName(topic).setPartitions(List.of(
                            new DeleteRecordsPartition().setPartitionIndex(partition).setOffset(before)))));
            return router.send(caller, request, DeleteRecordsResponseData.class).thenCompose(response -> {
                DeleteRecordsPartitionResult result = response.topics().iterator().next().partitions().iterator().next();
                if (result.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                    return offsets(caller, topic, partition).handle((offsets, error) -> {
                        throw Errors.OFFSET_OUT_OF_RANGE.exception(error == null ? outOfRangeReason(before, offsets) : null);
                    });
                }
                Failures.check(result.errorCode(), null);
                return CompletableFuture.completedFuture(result.lowWatermark());
            });
        });
    }

    /** The DeleteRecords response has no error message, so the reason is derived from the offsets. Returns null if they do not explain the error. */
    private static String outOfRangeReason(long before, Offsets offsets) {
        if (before > offsets.end()) {
            return "Offset " + before + " is beyond the end of the partition";
        }
        return before > offsets.stableEnd() ? "An open transaction holds back the records from offset " + offsets.stableEnd() + " on" : null;
    }
}
