package org.milena.broker.group.share.state;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.coordinator.CoordinatorRuntime;
import org.milena.broker.coordinator.Producer;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.GroupCoordinatorShard;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.record.GroupRecord.Scope;
import org.milena.broker.log.TransactionGuard;
import org.milena.broker.transaction.TransactionAdmission;

/** The share-partitions of the groups that this broker coordinates. For any other group, calls fail with NotCoordinatorException. */
public final class LocalShareStateStore implements ShareStateStore {

    private final CoordinatorRuntime<GroupCoordinatorShard> runtime;
    private final ToIntFunction<String> partitionFor;
    private final TransactionAdmission admission;
    private final IntConsumer startFlush;

    /**
     * @param partitionFor returns the partition of {@code __consumer_offsets} that holds a group
     * @param startFlush   begins to flush such a partition
     */
    public LocalShareStateStore(CoordinatorRuntime<GroupCoordinatorShard> runtime, ToIntFunction<String> partitionFor,
                                TransactionAdmission admission, IntConsumer startFlush) {
        this.startFlush = startFlush;
        this.runtime = runtime;
        this.partitionFor = partitionFor;
        this.admission = admission;
    }

    int partitionFor(ShareKey key) {
        return partitionFor.applyAsInt(key.groupId());
    }

    @Override
    public CompletableFuture<ShareState> read(ShareKey key, int leaderEpoch, List<StateRange> offsets) {
        return run(key, states -> states.read(key, leaderEpoch, offsets));
    }

    @Override
    public CompletableFuture<StatePages.Slice> readPages(ShareKey key, int leaderEpoch, long stateEpoch, long fromOffset) {
        return run(key, states -> states.readPages(key, leaderEpoch, stateEpoch, fromOffset));
    }

    /** Reads the state for a leader that does not know about pages. */
    CompletableFuture<ShareState> readWithoutPages(ShareKey key, int leaderEpoch) {
        return run(key, states -> {
            states.checkNoPages(key);
            return states.read(key, leaderEpoch);
        });
    }

    @Override
    public CompletableFuture<ShareState> initialize(ShareKey key, int leaderEpoch, long startOffset) {
        return run(key, states -> states.initialize(key, leaderEpoch, startOffset));
    }

    @Override
    public CompletableFuture<ShareState> reconcile(ShareKey key, int leaderEpoch, long stateEpoch, long epochEndOffset) {
        return run(key, states -> states.reconcile(key, leaderEpoch, stateEpoch, epochEndOffset));
    }

    @Override
    public CompletableFuture<Void> write(ShareKey key, int leaderEpoch, long stateEpoch, StateUpdate update) {
        return run(key, states -> states.write(key, leaderEpoch, stateEpoch, update));
    }

    private <T> CompletableFuture<T> run(ShareKey key, Function<ShareStates, Result<T>> operation) {
        return runtime.writeUnlessFull(partitionFor(key), Scope.offsets(key.groupId()), shard -> operation.apply(shard.shareStates()));
    }

    /** A client prepares or commits right after its acknowledgement. The flush that the vote needs therefore begins before the client asks. */
    @Override
    public CompletableFuture<Void> acknowledge(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        int partition = partitionFor(key);
        return admit(partition, ack).thenCompose(producer -> runtime.writeTransactional(partition, Scope.offsets(key.groupId()), producer,
                shard -> shard.shareStates().acknowledge(key, leaderEpoch, stateEpoch, ack))).thenRun(() -> startFlush.accept(partition));
    }

    /** Adds the partition to the producer's transaction, unless the transaction is open there already (KIP-890). */
    private CompletableFuture<Producer> admit(int partition, TransactionalAck ack) {
        TransactionGuard guard;
        try {
            guard = runtime.expectTransaction(partition, ack.producerId(), ack.producerEpoch(), true);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
        Producer producer = new Producer(ack.producerId(), ack.producerEpoch(), guard);
        if (guard == null) {
            return CompletableFuture.completedFuture(producer);
        }
        TopicPartition offsets = new TopicPartition(OffsetsTopic.NAME, partition);
        return admission.admit(ack.transactionalId(), ack.producerId(), ack.producerEpoch(), List.of(offsets), true).thenApply(errors -> {
            errors.getOrDefault(offsets, Errors.INVALID_TXN_STATE).maybeThrow();
            return producer;
        });
    }
}
