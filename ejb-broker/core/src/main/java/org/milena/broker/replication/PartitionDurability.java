package org.milena.broker.replication;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.UnstableOffsetCommitException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SealedTransaction;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.broker.transaction.TransactionTopic;

/** Puts partitions that this broker leads on disk, by the group commit of their directories; and so at their other replicas. */
public final class PartitionDurability implements TransactionDurability {

    /** Lets no more offsets into a transaction in a partition of the offsets topic, and nobody else near those that are there (rules 18). */
    @FunctionalInterface
    public interface OffsetSeal {
        CompletableFuture<Set<BranchContent>> seal(int partition, long producerId, short producerEpoch);
    }

    private final ReplicaManager replicas;
    private final String offsetsTopic;
    private final OffsetSeal offsets;

    /** @param offsets takes the partitions of {@code offsetsTopic}: their only writer is the group coordinator */
    public PartitionDurability(ReplicaManager replicas, String offsetsTopic, OffsetSeal offsets) {
        this.replicas = replicas;
        this.offsetsTopic = offsetsTopic;
        this.offsets = offsets;
    }

    @Override
    public CompletableFuture<Set<BranchContent>> secure(TopicPartition tp, long producerId, short producerEpoch) {
        try {
            Partition partition = replicas.partition(tp.topic(), tp.partition());
            if (tp.topic().equals(offsetsTopic)) {
                return offsets.seal(tp.partition(), producerId, producerEpoch).exceptionally(PartitionDurability::lost)
                        .thenCompose(sealed -> partition.flush().thenApply(flushed -> sealed));
            }
            return seal(partition, producerId, producerEpoch).thenCompose(sealed -> partition.flush(sealed.endOffset())
                    .thenApply(flushed -> Set.of(new BranchContent.Records(partition.topicId(), tp.partition(), sealed.lastSequence()))));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Sealing may wait for an append, so a thread that must not block leaves it to the flusher. */
    private static CompletableFuture<SealedTransaction> seal(Partition partition, long producerId, short producerEpoch) {
        PartitionLog log = partition.log();
        if (partition.inContext()) {
            return CompletableFuture.completedFuture(log.sealTransaction(producerId, producerEpoch));
        }
        CompletableFuture<SealedTransaction> flushed = new CompletableFuture<>();
        SealedTransaction[] sealed = new SealedTransaction[1]; // the flusher's thread calls both
        log.directory().groupCommit().await(log, () -> sealed[0] = log.sealTransaction(producerId, producerEpoch),
                error -> complete(flushed, sealed[0], error));
        return flushed;
    }

    static <T> void complete(CompletableFuture<T> future, T value, Throwable error) {
        if (error == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(error);
        }
    }

    /** A producer that went on in a newer epoch has no transaction open here either; and one beside another's offsets must not be committed. */
    private static Set<BranchContent> lost(Throwable error) {
        Throwable cause = Errors.maybeUnwrapException(error);
        boolean lost = cause instanceof InvalidProducerEpochException || cause instanceof UnstableOffsetCommitException;
        throw new CompletionException(lost ? new InvalidTxnStateException(cause.getMessage()) : cause);
    }

    @Override
    public CompletableFuture<Void> flushState(int partition) {
        try {
            return replicas.partition(TransactionTopic.NAME, partition).flush();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Begins a vote's flush early, unless other transactions are open there: their votes share an fsync, and this would only add one. A failure is
     * left to the vote, which flushes again.
     */
    public void startOffsetsFlush(int index) {
        Partition partition = replicas.led(offsetsTopic, index);
        if (partition != null && partition.log().openTransactions() <= 1) {
            partition.flush();
        }
    }

    @Override
    public boolean allOnline() {
        return replicas.allOnline();
    }

    /** Everything before {@code end}, with what others have had flushed; exceptionally: that is not known. */
    static CompletableFuture<Void> flush(PartitionLog log, long end) {
        CompletableFuture<Void> flushed = new CompletableFuture<>();
        if (end <= log.recoveryPoint()) {
            flushed.complete(null);
        } else {
            log.directory().groupCommit().await(log, end - 1, error -> complete(flushed, null, error));
        }
        return flushed;
    }
}
