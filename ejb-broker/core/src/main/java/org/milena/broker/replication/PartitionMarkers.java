package org.milena.broker.replication;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.HangingTransactions;
import org.milena.broker.transaction.HangingTransactions.Unconfirmed;
import org.milena.broker.transaction.TransactionMarkers;

/**
 * Writes the markers that end transactions into the partitions this broker leads. Those of the offsets topic go through the group
 * coordinator, which applies or drops the offsets.
 */
public final class PartitionMarkers implements TransactionMarkers, HangingTransactions.Partitions {

    /** Where the markers of the offsets topic go to. */
    public interface OffsetMarkers {

        /** See {@link TransactionMarkers#write}. */
        CompletableFuture<Void> write(int partition, TransactionEnd end, boolean flushed);
    }

    private static final Logger LOG = System.getLogger(PartitionMarkers.class.getName());

    private final ReplicaManager replicas;
    private final String offsetsTopic;
    private final OffsetMarkers offsets;
    /** Null if every marker is flushed at once. */
    private final PostponedFlushes postponed;
    /** The election count at the last search that found nothing. Only an election adds a partition with unconfirmed transactions. */
    private volatile long confirmedElections = -1;

    /** @param offsets takes the partitions of {@code offsetsTopic} */
    public PartitionMarkers(ReplicaManager replicas, String offsetsTopic, OffsetMarkers offsets) {
        this(replicas, offsetsTopic, offsets, null);
    }

    private PartitionMarkers(ReplicaManager replicas, String offsetsTopic, OffsetMarkers offsets, PostponedFlushes postponed) {
        this.replicas = replicas;
        this.offsetsTopic = offsetsTopic;
        this.offsets = offsets;
        this.postponed = postponed;
    }

    /**
     * For this broker's own transaction coordinator, whose markers may {@linkplain PostponedFlushes wait for their flush}. Another broker sends a
     * partition's next marker only after the response to the previous one.
     */
    public PartitionMarkers postponingFlushes(Timer timer) {
        return new PartitionMarkers(replicas, offsetsTopic, offsets, new PostponedFlushes(timer));
    }

    @Override
    public CompletableFuture<Void> write(TopicPartition tp, long producerId, short producerEpoch, int coordinatorEpoch, boolean commit,
                                         short transactionVersion, boolean flushed) {
        return write(tp, new TransactionEnd(producerId, producerEpoch, coordinatorEpoch, commit, transactionVersion), flushed);
    }

    @Override
    public boolean hangs(long producerId, Set<TopicPartition> known) {
        return unconfirmed().stream().anyMatch(each -> each.producerId() == producerId && !known.contains(each.partition()));
    }

    @Override
    public int lastCoordinatorEpoch(TopicPartition tp, long producerId) {
        return replicas.partition(tp.topic(), tp.partition()).log().activeProducers().stream().filter(each -> each.producerId() == producerId)
                .mapToInt(DescribeProducersResponseData.ProducerState::coordinatorEpoch).findAny().orElse(-1);
    }

    @Override
    public short lastEpoch(long producerId) {
        short last = -1;
        for (Partition partition : replicas.partitions()) {
            last = (short) Math.max(last, partition.log().lastEpoch(producerId));
        }
        return last;
    }

    @Override
    public List<Unconfirmed> unconfirmed() {
        long elections = replicas.elections();
        if (elections == confirmedElections) {
            return List.of();
        }
        List<Unconfirmed> all = new ArrayList<>();
        for (Partition partition : replicas.partitions()) {
            if (partition.online() && !replicas.isRestoring(partition.topicId())) {
                partition.log().unconfirmedTransactions().forEach(each ->
                        all.add(new Unconfirmed(partition.topicPartition(), each.producerId(), each.producerEpoch())));
            }
        }
        if (all.isEmpty()) {
            confirmedElections = elections;
        }
        return all;
    }

    @Override
    public CompletableFuture<Void> end(Unconfirmed hanging, boolean commit) {
        TopicPartition tp = hanging.partition();
        try {
            return replicas.partition(tp.topic(), tp.partition()).log().unconfirmedTransactions().stream()
                    .filter(each -> each.producerId() == hanging.producerId() && each.producerEpoch() == hanging.producerEpoch()).findAny()
                    .map(each -> write(tp, TransactionEnd.of(each, commit), true)).orElseGet(() ->
                            CompletableFuture.failedFuture(new InvalidTxnStateException("The transaction is no longer hanging in " + tp)));
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> write(TopicPartition tp, TransactionEnd end, boolean flushed) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        try {
            Partition partition = replicas.partitionForFetch(tp.topic(), tp.partition());
            if (replicas.isRestoring(partition.topicId())) { // It has no record of this transaction, and a marker would take a restored offset.
                return CompletableFuture.completedFuture(null);
            }
            if (tp.topic().equals(offsetsTopic)) {
                return flushed && postponed != null ? writeToOffsets(tp.partition(), end) : offsets.write(tp.partition(), end, flushed);
            }
            // A branch's marker needs no order, because the epoch fences a late one. So it goes to a thread that is awake.
            Executor executor = flushed && end.epochRises() ? partition.log().directory().executor().nearest(tp) : partition::execute;
            executor.execute(() -> write(partition, end, flushed, written));
        } catch (ApiException e) {
            written.completeExceptionally(e);
        } catch (RejectedExecutionException e) {
            written.completeExceptionally(new KafkaStorageException("The log directory of " + tp + " is closing", e));
        }
        return written;
    }

    /**
     * The marker applies without a flush. Fails if the leader epoch has ended since before it was written, because it may then be in another log, or
     * in none.
     */
    private CompletableFuture<Void> writeToOffsets(int index, TransactionEnd end) {
        Partition partition = replicas.partition(offsetsTopic, index);
        return offsets.write(index, end, false).thenCompose(written -> {
            long endOffset = partition.log().logEndOffset();
            return postponed.due().thenCompose(due -> partition.flush(endOffset)).thenRun(partition::ensureNotEnded);
        });
    }

    private void write(Partition partition, TransactionEnd end, boolean flushed, CompletableFuture<Void> written) {
        Partition.CommitListener listener = error -> PartitionDurability.complete(written, null, error);
        try {
            if (flushed && postponed != null) {
                partition.endTransaction(end, postponed, listener);
            } else {
                partition.endTransaction(end, flushed, listener);
            }
        } catch (ApiException e) {
            written.completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Writing the transaction marker of producer " + end.producerId() + " to " + partition.topicPartition() + " failed",
                    e);
            written.completeExceptionally(e);
        }
    }
}
