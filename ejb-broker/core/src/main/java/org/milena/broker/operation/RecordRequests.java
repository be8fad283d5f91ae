package org.milena.broker.operation;

import java.time.Instant;
import java.util.List;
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
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.time.BrokerClock;

/** Records, by ListOffsets, Fetch, Produce and DeleteRecords. */
final class RecordRequests implements RecordOperations {

    private static final byte COMMITTED = 1;
    private static final byte UNCOMMITTED = 0;
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final short ALL_IN_SYNC = -1;

    private final Addresses addresses;
    private final BrokerClock clock;

    RecordRequests(Addresses addresses, BrokerClock clock) {
        this.addresses = addresses;
        this.clock = clock;
    }

    @Override
    public CompletionStage<Offsets> offsets(Caller caller, String topic, int partition) {
        return Failures.told("The offsets of partition " + topic + "-" + partition + " can't be read", () ->
                offset(caller, topic, partition, EARLIEST, UNCOMMITTED).thenCompose(first ->
                        offset(caller, topic, partition, LATEST, COMMITTED).thenCompose(stable ->
                                end(caller, topic, partition).thenApply(end -> new Offsets(first, end, stable)))));
    }

    @Override
    public CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time) {
        return Failures.told("No offset can be found by timestamp in partition " + topic + "-" + partition, () ->
                offset(caller, topic, partition, Math.max(0, time.toEpochMilli()), UNCOMMITTED).thenCompose(found ->
                        found >= 0 ? CompletableFuture.completedFuture(found) : end(caller, topic, partition)));
    }

    private CompletableFuture<Long> end(Caller caller, String topic, int partition) {
        return offset(caller, topic, partition, LATEST, UNCOMMITTED);
    }

    private CompletableFuture<Long> offset(Caller caller, String topic, int partition, long timestamp, byte isolation) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1).setIsolationLevel(isolation)
                .setTopics(List.of(new ListOffsetsTopic().setName(topic).setPartitions(List.of(
                        new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(timestamp)))));
        return addresses.ask(caller, request, ListOffsetsResponseData.class).thenApply(response -> {
            ListOffsetsPartitionResponse answer = response.topics().get(0).partitions().get(0);
            Failures.check(answer.errorCode(), null);
            return answer.offset();
        });
    }

    /** Without a session, and without waiting: there may be nothing to read. */
    @Override
    public CompletionStage<RecordPage> read(Caller caller, RecordQuery query) {
        return fetch(caller, query, RecordQuery.MAX_FIELD_BYTES);
    }

    @Override
    public CompletionStage<RecordPage> readLarge(Caller caller, String topic, int partition, long offset) {
        return fetch(caller, new RecordQuery(topic, partition, offset, 1, true), RecordQuery.MAX_LARGE_FIELD_BYTES);
    }

    private CompletionStage<RecordPage> fetch(Caller caller, RecordQuery query, int maxFieldBytes) {
        return Failures.told("Partition " + query.topic() + "-" + query.partition() + " can't be read from offset " + query.from(), () -> {
            FetchRequestData request = new FetchRequestData().setReplicaId(-1).setMaxWaitMs(0).setMinBytes(0).setMaxBytes(RecordQuery.MAX_BYTES)
                    .setIsolationLevel(query.committed() ? COMMITTED : UNCOMMITTED).setSessionEpoch(-1)
                    .setTopics(List.of(new FetchTopic().setTopic(query.topic()).setPartitions(List.of(new FetchPartition()
                            .setPartition(query.partition()).setFetchOffset(query.from()).setPartitionMaxBytes(RecordQuery.MAX_BYTES)))));
            return addresses.ask(caller, request, FetchResponseData.class).thenApply(response -> {
                Failures.check(response.errorCode(), null);
                PartitionData answer = response.responses().get(0).partitions().get(0);
                Failures.check(answer.errorCode(), null);
                return new RecordPageReader(query, answer, maxFieldBytes).read();
            });
        });
    }

    @Override
    public CompletionStage<SentRecord> send(Caller caller, String topic, NewRecord content) {
        return produce(caller, topic, content, Compression.NONE);
    }

    @Override
    public CompletionStage<SentRecord> sendCompressed(Caller caller, String topic, NewRecord content) {
        return produce(caller, topic, content, Compression.gzip().build());
    }

    private CompletionStage<SentRecord> produce(Caller caller, String topic, NewRecord content, Compression compression) {
        return Failures.told("Cannot produce to topic " + topic, () -> {
            int partition = partition(topic, content);
            SimpleRecord record = new SimpleRecord(content.timestamp() == null ? clock.millis() : content.timestamp().toEpochMilli(), content.key(),
                    content.value(),
                    content.headers().stream().map(header -> new RecordHeader(header.name(), header.value())).toArray(RecordHeader[]::new));
            ProduceRequestData request = new ProduceRequestData().setAcks(ALL_IN_SYNC).setTimeoutMs(TopicRequests.TIMEOUT_MS);
            request.topicData().add(new TopicProduceData().setName(topic).setPartitionData(List.of(
                    new PartitionProduceData().setIndex(partition).setRecords(MemoryRecords.withRecords(compression, record)))));
            return addresses.ask(caller, request, ProduceResponseData.class).thenApply(response -> {
                PartitionProduceResponse answer = response.responses().iterator().next().partitionResponses().get(0);
                Failures.check(answer.errorCode(), answer.recordErrors().isEmpty() ? answer.errorMessage()
                        : answer.recordErrors().get(0).batchIndexErrorMessage());
                return new SentRecord(partition, answer.baseOffset());
            });
        });
    }

    /** As Kafka's producer does by default. */
    private int partition(String topic, NewRecord content) {
        if (content.partition() >= 0) {
            return content.partition();
        }
        int partitions = addresses.topic(topic).partitions().size();
        return content.key() == null ? ThreadLocalRandom.current().nextInt(partitions) : Utils.toPositive(Utils.murmur2(content.key())) % partitions;
    }

    @Override
    public CompletionStage<Long> deleteBefore(Caller caller, String topic, int partition, long before) {
        return Failures.told("Records of partition " + topic + "-" + partition + " can't be deleted", () -> {
            DeleteRecordsRequestData request = new DeleteRecordsRequestData().setTimeoutMs(TopicRequests.TIMEOUT_MS)
                    .setTopics(List.of(new DeleteRecordsTopic().setName(topic).setPartitions(List.of(
                            new DeleteRecordsPartition().setPartitionIndex(partition).setOffset(before)))));
            return addresses.ask(caller, request, DeleteRecordsResponseData.class).thenApply(response -> {
                DeleteRecordsPartitionResult answer = response.topics().iterator().next().partitions().iterator().next();
                Failures.check(answer.errorCode(), answer.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                        ? "Offset " + before + " is beyond the end of the partition" : null);
                return answer.lowWatermark();
            });
        });
    }
}
