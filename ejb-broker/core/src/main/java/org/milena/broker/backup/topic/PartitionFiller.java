package org.milena.broker.backup.topic;

import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RestoredBatches;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.replication.Partition;

/**
 * Appends the batches of a recovery point to a partition that this broker leads, at their offsets. It skips what the log has, and stays at most one
 * append ahead of the in-sync followers. It blocks, and is used by one thread.
 */
final class PartitionFiller {

    static final long FOLLOWER_TIMEOUT_MS = 30_000;

    private static final long POLL_MS = 100;

    private final Partition partition;
    private final PartitionLog log;
    private final Runnable checkWanted;
    private final Consumer<String> pause;
    private CompletableFuture<Void> committed = CompletableFuture.completedFuture(null);

    /**
     * @param checkWanted throws to end the work
     * @param pause       waits for a moment, for the given reason
     */
    PartitionFiller(Partition partition, Runnable checkWanted, Consumer<String> pause) {
        this.partition = partition;
        this.log = partition.log();
        this.checkWanted = checkWanted;
        this.pause = pause;
    }

    /** A stopping broker does not complete all futures. */
    static void await(CompletableFuture<?> future, Runnable checkWanted) {
        while (!future.isDone()) {
            checkWanted.run();
            try {
                future.get(POLL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException e) {
                continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException();
            }
        }
        RestoreContext.await(future);
    }

    void append(ByteBuffer batches) {
        RestoredBatches.adopt(batches, partition.leaderEpoch());
        int start = batches.position();
        int end = start;
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (batch.lastOffset() < log.logEndOffset()) {
                start += batch.sizeInBytes();
            } else if (end - start + batch.sizeInBytes() > log.config().segmentBytes()) {
                append(batches, start, end);
                start = end;
            }
            end += batch.sizeInBytes();
        }
        append(batches, start, end);
    }

    private void append(ByteBuffer batches, int start, int end) {
        if (start < end) {
            write(listener -> partition.appendRestored(batches.slice(start, end - start), listener));
        }
    }

    /** Waits for disk space, for {@code min.insync.replicas} and for the lease. A commit that fails leaves its records in the log. */
    private void write(Consumer<Partition.CommitListener> append) {
        await(committed, checkWanted);
        CompletableFuture<Void> next = new CompletableFuture<>();
        while (true) {
            try {
                onDisk(() -> append.accept(error -> next.complete(null)));
                committed = next;
                return;
            } catch (RetriableException e) {
                if (!partition.online() || partition.awaitsRemoteLog() || e instanceof CorruptRecordException) {
                    throw e;
                }
                pause.accept(e.getMessage());
            }
        }
    }

    private void onDisk(Runnable work) {
        checkWanted.run();
        try {
            await(CompletableFuture.runAsync(work, partition::execute), checkWanted);
        } catch (RejectedExecutionException e) {
            throw new KafkaStorageException("The log directory of " + partition.topicPartition() + " is closing", e);
        }
    }

    /**
     * Follows the last batch: ends the transactions that were open at the point, and gives the log the point's start offset.
     *
     * @param isCommitted receives the original producer id and the epoch of such a transaction
     */
    void finish(Copy copy, BiPredicate<Long, Short> isCommitted) {
        if (log.logEndOffset() < copy.endOffset()) { // The point has no records of this partition.
            append(RestoredBatches.emptyAt(copy.endOffset() - 1));
        }
        for (ProducerState producer : log.activeProducers()) {
            if (producer.currentTxnStartOffset() >= 0 && RestoredBatches.isRestoredProducer(producer.producerId())) {
                short epoch = (short) producer.producerEpoch();
                boolean commit = isCommitted.test(RestoredBatches.originalProducerId(producer.producerId()), epoch);
                TransactionEnd end = new TransactionEnd(producer.producerId(), epoch, Math.max(0, producer.coordinatorEpoch()), commit, (short) 0);
                write(listener -> partition.endTransaction(end, false, listener));
            }
        }
        if (log.logStartOffset() < copy.logStartOffset()) {
            await(partition.flush(), checkWanted);
            onDisk(() -> {
                log.advanceLogStart(copy.logStartOffset());
                log.directory().keepLogStarts();
            });
        }
    }
}
