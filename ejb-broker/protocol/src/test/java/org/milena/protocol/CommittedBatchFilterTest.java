package org.milena.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** Two producers with interleaved transactions, each of which commits one and aborts one. */
class CommittedBatchFilterTest {

    private static final SimpleRecord RECORD = new SimpleRecord(new byte[1]);

    private final List<MemoryRecords> log = List.of(data(0, 1), data(1, 2), MemoryRecords.withRecords(2, Compression.NONE, RECORD),
            marker(3, 1, ControlRecordType.ABORT), marker(4, 2, ControlRecordType.COMMIT), data(5, 1), data(6, 2),
            marker(7, 1, ControlRecordType.COMMIT), data(8, 2), marker(9, 2, ControlRecordType.ABORT));

    @Test
    void dropsMarkersAndOnlyTheAbortedTransactionOfEachProducer() {
        assertThat(accepted(List.of(aborted(2, 6), aborted(1, 0)))).containsExactly(1L, 2L, 5L);
    }

    @Test
    void dropsOnlyMarkersForReadUncommitted() {
        assertThat(accepted(null)).containsExactly(0L, 1L, 2L, 5L, 6L, 8L);
    }

    private List<Long> accepted(List<AbortedTransaction> aborted) {
        return log.stream().map(MemoryRecords::firstBatch).filter(new CommittedBatchFilter(aborted)::accept).map(RecordBatch::baseOffset).toList();
    }

    private static AbortedTransaction aborted(long producerId, long firstOffset) {
        return new AbortedTransaction().setProducerId(producerId).setFirstOffset(firstOffset);
    }

    private static MemoryRecords data(long offset, long producerId) {
        return MemoryRecords.withTransactionalRecords(offset, Compression.NONE, producerId, (short) 0, 0, 0, RECORD);
    }

    private static MemoryRecords marker(long offset, long producerId, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(offset, 0, 0, producerId, (short) 0, new EndTransactionMarker(type, 0));
    }
}
