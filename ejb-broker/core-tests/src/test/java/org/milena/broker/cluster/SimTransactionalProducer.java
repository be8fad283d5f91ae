package org.milena.broker.cluster;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/**
 * Writes transactions as Kafka's producer does with KIP-890: a record to each partition, and an offset of a group. It repeats a request whose error
 * is retriable; after any other it begins anew under the same transactional id, as an application that is started again.
 */
final class SimTransactionalProducer {

    static final String GROUP = "transactional";

    private static final String ID = "writer";
    private static final int TIMEOUT_MS = 8_000;

    private enum Step { INIT, BEGIN, PRODUCE, SEND_OFFSET, END }

    private final SimClient client;
    private final ClusterHistory history;
    private final List<TopicPartition> partitions;
    private final Random random;
    private Step step = Step.INIT;
    private boolean waits;
    private long producerId;
    private short epoch;
    private long number;
    private int written;
    private boolean commits;

    SimTransactionalProducer(SimClient client, ClusterHistory history, List<TopicPartition> partitions, Random random) {
        this.client = client;
        this.history = history;
        this.partitions = partitions;
        this.random = random;
    }

    boolean isBetweenTransactions() {
        return step == Step.BEGIN;
    }

    /** Sends the next request, unless one is under way. */
    void poll() {
        if (waits) {
            return;
        }
        switch (step) {
            case INIT -> init();
            case BEGIN -> begin();
            case PRODUCE -> produce(partitions.get(written));
            case SEND_OFFSET -> sendOffset();
            case END -> end();
        }
    }

    private void init() {
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(ID).setTransactionTimeoutMs(TIMEOUT_MS);
        send(SimClient.TRANSACTIONS, 5, () -> request, InitProducerIdResponseData.class, InitProducerIdResponseData::errorCode,
                answer -> goOnAs(answer.producerId(), answer.producerEpoch()));
    }

    private void goOnAs(long newProducerId, short newEpoch) {
        producerId = newProducerId;
        epoch = newEpoch;
        step = Step.BEGIN;
    }

    private void begin() {
        number++;
        written = 0;
        commits = random.nextInt(4) > 0;
        step = Step.PRODUCE;
        poll();
    }

    private void produce(TopicPartition partition) {
        String value = "x" + number;
        byte[] batch = Utils.toArray(MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, 0,
                new SimpleRecord(Utils.utf8(value))).buffer());
        send(partition, 12, () -> produceRequest(partition, batch.clone()), ProduceResponseData.class, answer -> only(answer).errorCode(), answer -> {
            history.checkLater(() -> history.of(partition).acknowledged(only(answer).baseOffset(), value));
            step = ++written < partitions.size() ? Step.PRODUCE : Step.SEND_OFFSET;
        });
    }

    private static ProduceRequestData produceRequest(TopicPartition partition, byte[] batch) {
        ProduceRequestData request = new ProduceRequestData().setTransactionalId(ID).setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setName(partition.topic()).setPartitionData(List.of(new PartitionProduceData()
                .setIndex(partition.partition()).setRecords(MemoryRecords.readableRecords(ByteBuffer.wrap(batch))))));
        return request;
    }

    private static PartitionProduceResponse only(ProduceResponseData answer) {
        return answer.responses().iterator().next().partitionResponses().get(0);
    }

    private void sendOffset() {
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData().setTransactionalId(ID).setGroupId(GROUP).setProducerId(producerId)
                .setProducerEpoch(epoch).setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(partitions.get(0).topic())
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setCommittedOffset(number)))));
        send(SimClient.OFFSETS, 5, request::duplicate, TxnOffsetCommitResponseData.class,
                answer -> answer.topics().get(0).partitions().get(0).errorCode(), answer -> step = Step.END);
    }

    private void end() {
        if (commits) {
            history.transactions.asksToCommit(producerId, epoch, number);
        }
        EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(ID).setProducerId(producerId).setProducerEpoch(epoch)
                .setCommitted(commits);
        send(SimClient.TRANSACTIONS, 5, () -> request, EndTxnResponseData.class, EndTxnResponseData::errorCode, answer -> {
            history.checkLater(() -> history.transactions.ended(request.producerId(), request.producerEpoch(), request.committed()));
            goOnAs(answer.producerId(), answer.producerEpoch());
        });
    }

    private <T> void send(TopicPartition to, int version, Supplier<ApiMessage> request, Class<T> type, Function<T, Short> code, Consumer<T> done) {
        waits = true;
        client.send(client.leader(to), version, request, type, answer -> {
            waits = false;
            Errors error = Errors.forCode(code.apply(answer));
            if (error == Errors.NONE) {
                done.accept(answer);
                if (step != Step.BEGIN && random.nextBoolean()) {
                    poll();
                }
            } else if (!(error.exception() instanceof RetriableException) || random.nextInt(20) == 0) {
                step = Step.INIT;
            }
        }, () -> waits = false);
    }
}
