package org.milena.broker.backup.restore;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RestoredBatches;

/**
 * Takes a restored log across lost offsets. The marker of a transaction that is open before them may be lost too, and the transaction would then
 * share the outcome of its producer's next one. So it is aborted at one of the lost offsets. Every replica gets the same batches.
 */
record GapBridge(PartitionLog log, RestoreContext.Listener listener) {

    private List<ProducerState> openTransactions() {
        return log.activeProducers().stream().filter(producer -> producer.currentTxnStartOffset() >= 0)
                .sorted(Comparator.comparingLong(ProducerState::currentTxnStartOffset)).toList();
    }

    /** Whether enough offsets are free before this one. */
    boolean canEndAt(long offset) {
        return offset - log.logEndOffset() >= openTransactions().size();
    }

    /** The last offset gets an empty batch, as compaction leaves one, so that a consumer passes a gap at the end of the log. */
    void endAt(long offset) {
        int epoch = log.latestEpoch().orElse(0);
        long next = log.logEndOffset();
        List<ByteBuffer> batches = new ArrayList<>();
        for (ProducerState producer : openTransactions().stream().limit(offset - next).toList()) {
            EndTransactionMarker abort = new EndTransactionMarker(ControlRecordType.ABORT, Math.max(0, producer.coordinatorEpoch()));
            batches.add(MemoryRecords.withEndTransactionMarker(next++, 0, epoch, producer.producerId(), (short) producer.producerEpoch(), abort)
                    .buffer());
            listener.message(log.topicPartition() + ": the transaction from offset " + producer.currentTxnStartOffset()
                    + " on is aborted, because its outcome may have been among the lost records");
        }
        if (next < offset) {
            ByteBuffer empty = RestoredBatches.emptyAt(offset - 1);
            RestoredBatches.adopt(empty, epoch);
            batches.add(empty);
        }
        batches.forEach(batch -> log.append(batch, AppendOrigin.REPLICATION, 0));
    }
}
