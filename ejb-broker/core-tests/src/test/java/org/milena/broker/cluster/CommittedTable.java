package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.PartitionLog;

/** The latest value of each key, as a consumer with {@code read_committed} gets it from one replica. */
final class CommittedTable {

    private CommittedTable() {
    }

    static Map<String, String> of(PartitionLog log, long from) {
        long end = Math.min(log.highWatermark(), log.firstUnstableOffset());
        List<AbortedTransaction> upcoming = new ArrayList<>(log.abortedTransactions(from, end));
        Set<Long> aborted = new HashSet<>();
        Map<String, String> table = new TreeMap<>();
        for (long next = from, before = -1; next < end && next > before;) {
            before = next;
            for (RecordBatch batch : SimPeers.copy(log.read(next, 1 << 20, end, true)).batches()) {
                upcoming.stream().filter(each -> each.firstOffset() <= batch.lastOffset()).forEach(each -> aborted.add(each.producerId()));
                upcoming.removeIf(each -> each.firstOffset() <= batch.lastOffset());
                if (batch.isControlBatch()) {
                    aborted.remove(batch.producerId());
                } else if (!batch.isTransactional() || !aborted.contains(batch.producerId())) {
                    apply(batch, from, table);
                }
                next = batch.nextOffset();
            }
        }
        return table;
    }

    private static void apply(RecordBatch batch, long from, Map<String, String> table) {
        for (Record record : batch) {
            if (record.offset() >= from) {
                table.compute(Utils.utf8(record.key()), (key, old) -> record.hasValue() ? Utils.utf8(record.value()) : null);
            }
        }
    }
}
