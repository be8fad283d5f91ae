package org.milena.broker.operation.finish;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.milena.broker.operation.routing.RequestRouter.STEP;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.internals.RecordHeader;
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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.GroupOperations.CommittedOffset;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.operation.finish.FinishMessages.Request;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.topic.TopicRequests;
import org.milena.broker.share.QueueBrowser;

/**
 * One Kafka transaction of the broker, in version 2 of the protocol (KIP-890). Beginning it fences every earlier one with the same id, on any
 * broker. All its copies are one batch, so a topic that refuses them leaves no aborted record for consumers that read uncommitted ones.
 *
 * <p>Its steps run one after another, on any thread.
 */
final class CopyTransaction {

    /** If this broker fails, {@code read_committed} consumers of the target wait this long. */
    private static final int TIMEOUT_MS = 60_000;
    private static final short ACKS_ALL = -1;
    private static final Set<Errors> FENCED = EnumSet.of(Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_TXN_STATE,
            Errors.TRANSACTION_ABORTABLE, Errors.INVALID_PRODUCER_ID_MAPPING);

    private final FinishEnvironment environment;
    private final String id;
    private final long producerId;
    private final short epoch;
    /** The coordinator refuses to commit a transaction that has nothing. */
    private volatile boolean hasFinishedRecords;
    private volatile boolean mayHaveCopied;

    private CopyTransaction(FinishEnvironment environment, String id, long producerId, short epoch) {
        this.environment = environment;
        this.id = id;
        this.producerId = producerId;
        this.epoch = epoch;
    }

    /** Commits if the steps succeed, and otherwise aborts. The future fails with TimeoutException if the outcome is unknown. */
    static <T> CompletableFuture<T> run(FinishEnvironment environment, String id, Function<CopyTransaction, CompletableFuture<T>> steps) {
        return begin(environment, id).thenCompose(transaction -> completedFuture(transaction).thenCompose(steps)
                .exceptionallyCompose(transaction::abort)
                .thenCompose(result -> transaction.commit().thenApply(committed -> result)));
    }

    private static CompletableFuture<CopyTransaction> begin(FinishEnvironment environment, String id) {
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(id).setProducerId(-1).setProducerEpoch((short) -1)
                .setTransactionTimeoutMs(Math.min(TIMEOUT_MS, environment.config().get().intValue("transaction.max.timeout.ms")));
        return environment.retry(() -> environment.router().send(STEP, request, InitProducerIdResponseData.class).thenApply(response -> {
            Failures.check(response.errorCode(), null);
            return new CopyTransaction(environment, id, response.producerId(), response.producerEpoch());
        }));
    }

    /** Writes the copies of the given offsets, if the request has a target. */
    CompletableFuture<Void> copy(Request request, List<Letter> letters, List<Long> offsets) {
        if (request.target() == null) {
            return completedFuture(null);
        }
        Set<Long> wanted = Set.copyOf(offsets);
        long nowMs = environment.clock().millis();
        SimpleRecord[] copies = letters.stream().filter(letter -> wanted.contains(letter.offset())).map(letter -> record(letter.copy(), nowMs))
                .toArray(SimpleRecord[]::new);
        TopicPartition target = new TopicPartition(request.target(), request.targetPartition());
        // The original may have fitted into its topic only when compressed.
        return FutureUtils.recover(produce(target, Compression.NONE, copies), RecordTooLargeException.class,
                () -> produce(target, Compression.gzip().build(), copies));
    }

    private static SimpleRecord record(NewRecord copy, long timestamp) {
        return new SimpleRecord(timestamp, copy.key(), copy.value(),
                copy.headers().stream().map(header -> new RecordHeader(header.name(), header.value())).toArray(RecordHeader[]::new));
    }

    private CompletableFuture<Void> produce(TopicPartition target, Compression compression, SimpleRecord[] copies) {
        return environment.retry(() -> {
            MemoryRecords batch = MemoryRecords.withTransactionalRecords(compression, producerId, epoch, 0, copies);
            ProduceRequestData request = new ProduceRequestData().setTransactionalId(id).setAcks(ACKS_ALL).setTimeoutMs(TopicRequests.TIMEOUT_MS);
            request.topicData().add(new TopicProduceData().setName(target.topic())
                    .setPartitionData(List.of(new PartitionProduceData().setIndex(target.partition()).setRecords(batch))));
            return environment.router().send(STEP, request, ProduceResponseData.class).thenAccept(response -> {
                PartitionProduceResponse result = response.responses().iterator().next().partitionResponses().get(0);
                String reason = result.recordErrors().isEmpty() ? result.errorMessage() : result.recordErrors().get(0).batchIndexErrorMessage();
                Errors error = Errors.forCode(result.errorCode());
                Failures.check(error.code(), "Cannot produce to " + target + ": " + (reason == null ? error.message() : reason));
            }).whenComplete((done, failure) -> {
                if (failure == null || isUndecided(Errors.forException(failure))) {
                    mayHaveCopied = true;
                }
            });
        });
    }

    private static boolean isUndecided(Errors error) {
        return error == Errors.REQUEST_TIMED_OUT || error == Errors.BROKER_NOT_AVAILABLE || error == Errors.NOT_LEADER_OR_FOLLOWER
                || error == Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
    }

    CompletableFuture<Void> accept(QueueBrowser browser, List<Long> offsets) {
        hasFinishedRecords = true;
        return environment.retry(() -> FutureUtils.recover(browser.accept(offsets, id, producerId, epoch), NotLeaderOrFollowerException.class,
                () -> failedFuture(new InvalidRecordStateException("The locks were lost, because the partition has a new leader. Try again."))));
    }

    /** @param offsets of one topic */
    CompletableFuture<Void> commitOffsets(String group, List<CommittedOffset> offsets) {
        hasFinishedRecords = true;
        List<TxnOffsetCommitRequestPartition> partitions = offsets.stream().map(each -> new TxnOffsetCommitRequestPartition()
                .setPartitionIndex(each.partition()).setCommittedOffset(each.offset()).setCommittedMetadata(each.metadata())).toList();
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData().setTransactionalId(id).setProducerId(producerId)
                .setProducerEpoch(epoch).setGroupId(group)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(offsets.get(0).topic()).setPartitions(partitions)));
        return environment.retry(() -> environment.router().send(STEP, request, TxnOffsetCommitResponseData.class).thenAccept(response ->
                response.topics().forEach(topic -> topic.partitions().forEach(each -> Failures.check(each.errorCode(), null)))));
    }

    private CompletableFuture<Void> commit() {
        if (!hasFinishedRecords) {
            return completedFuture(null);
        }
        return end(true).exceptionallyCompose(failure -> failedFuture(new TimeoutException("It is unknown whether the transaction " + id
                + " was committed (" + Errors.forException(failure).name() + "). Look at the list again in a minute")));
    }

    /** If the abort fails too, the transaction times out. */
    private <T> CompletableFuture<T> abort(Throwable failure) {
        Throwable cause = Errors.maybeUnwrapException(failure);
        return end(false).handle((aborted, ignored) -> null).thenCompose(ended -> failedFuture(explain(cause)));
    }

    private Throwable explain(Throwable cause) {
        Errors error = Errors.forException(cause);
        String note = mayHaveCopied ? " The copies were aborted, but a consumer that reads uncommitted records may receive them." : "";
        if (FENCED.contains(error)) {
            return Errors.CONCURRENT_TRANSACTIONS.exception("The transaction has timed out, or another broker has taken over. Try again." + note);
        }
        return mayHaveCopied && cause instanceof ApiException ? error.exception(cause.getMessage() + note) : cause;
    }

    private CompletableFuture<Void> end(boolean committed) {
        EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(id).setProducerId(producerId).setProducerEpoch(epoch)
                .setCommitted(committed);
        return environment.retry(() -> environment.router().send(STEP, request, EndTxnResponseData.class)
                .thenAccept(response -> Failures.check(response.errorCode(), null)));
    }
}
