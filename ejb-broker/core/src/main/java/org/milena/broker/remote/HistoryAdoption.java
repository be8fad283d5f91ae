package org.milena.broker.remote;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.remote.HistoryComparison.Behind;
import org.milena.broker.replication.Partition;

/** Makes the log of a waiting leader continue the remote records, durably. The followers do the same with their next fetches. */
final class HistoryAdoption {

    private static final Logger LOG = System.getLogger(HistoryAdoption.class.getName());

    /** Such a marker leaves the producer's epoch as it is. */
    private static final short TRANSACTION_VERSION = 1;

    private final Partition partition;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final Manifest manifest;

    HistoryAdoption(Partition partition, RemoteLog remote, Manifest manifest) {
        this.partition = partition;
        this.remote = remote;
        this.log = partition.log();
        this.manifest = manifest;
    }

    /** @param forgetsProducers for a restored cluster, which issues their ids again */
    CompletableFuture<Void> run(Behind behind, boolean forgetsProducers) {
        boolean skips = behind.agreedEnd() < manifest.endOffset();
        CompletableFuture<Optional<byte[]>> snapshot = !skips || forgetsProducers || manifest.segments().isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : remote.objects().producerSnapshot(manifest.segments().get(manifest.segments().size() - 1));
        CompletableFuture<Optional<RemoteSegment>> missing = !skips ? CompletableFuture.completedFuture(Optional.empty())
                : remote.objects().firstMissing(manifest, log.localStartOffset(), behind.agreedEnd());
        return snapshot.thenAcceptBothAsync(missing, (producers, lost) -> {
            if (!partition.online() || log.logEndOffset() != behind.logEnd()) {
                return;
            }
            if (behind.agreedEnd() < behind.logEnd()) {
                LOG.log(Level.WARNING, "The log of {0} loses its offsets {1,number,#} to {2,number,#}, because a later leader has uploaded other "
                        + "records", partition.topicPartition(), behind.agreedEnd(), behind.logEnd() - 1);
                truncateTo(behind.agreedEnd());
            }
            if (skips) {
                lost.ifPresent(segment -> remote.keepLocalCopy(segment.baseOffset())); // A leader that waits may not upload.
                skipToEnd(producers.orElseGet(() -> new byte[0]));
            } else if (log.logEndOffset() >= manifest.endOffset()) {
                log.activeProducers().stream().filter(this::spansTheEnd).forEach(producer -> end(producer, behind));
            }
            log.flush();
        }, partition::execute);
    }

    private void truncateTo(long offset) {
        if (offset < log.logStartOffset()) {
            log.restartAt(offset);
        } else {
            log.truncateTo(offset);
        }
    }

    /** The log forgets its transactional producers. Their markers may be lost, but the objects have recorded the outcomes. */
    private void skipToEnd(byte[] producers) {
        long logEnd = log.logEndOffset();
        long start = manifest.logStartOffset();
        ReplicaStart end = new ReplicaStart(start, manifest.endOffset(), manifest.epochs().slice(start, manifest.endOffset()),
                ByteBuffer.wrap(producers)).withoutTransactionalProducers();
        if (remote.tier().skipTo(end, logEnd)) {
            log.directory().keepLogStarts();
            LOG.log(Level.WARNING, "The log of {0} ended at offset {1,number,#}, before its remote records. It continues at their end, offset "
                    + "{2,number,#}", partition.topicPartition(), logEnd, manifest.endOffset());
        }
    }

    private boolean spansTheEnd(ProducerState producer) {
        return producer.currentTxnStartOffset() >= 0 && producer.currentTxnStartOffset() < manifest.endOffset();
    }

    private void end(ProducerState producer, Behind behind) {
        boolean commits = !behind.aborted().contains(producer.producerId());
        log.endTransaction(new TransactionEnd(producer.producerId(), (short) producer.producerEpoch(), Math.max(0, producer.coordinatorEpoch()),
                commits, TRANSACTION_VERSION), partition.leaderEpoch());
        LOG.log(Level.WARNING, "The transaction at offset {0,number,#} of {1} had lost its marker. It is {2}, as its remote records say",
                producer.currentTxnStartOffset(), partition.topicPartition(), commits ? "committed" : "aborted");
    }
}
