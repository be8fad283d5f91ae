package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.PartitionLog;

/**
 * One record of a simulated log, together with the fields of its batch header.
 *
 * @param checksum the CRC of the batch; together with the offset and the leader epoch, which the CRC does not cover, it identifies the batch's bytes
 */
record LogEntry(long offset, int leaderEpoch, long checksum, Kind kind, long producerId, int producerEpoch, int sequence, String value) {

    /** A record of a client or a coordinator, or a marker. */
    enum Kind { PLAIN, TRANSACTIONAL, COMMIT, ABORT }

    boolean isMarker() {
        return kind == Kind.COMMIT || kind == Kind.ABORT;
    }

    static List<LogEntry> of(MemoryRecords records) {
        List<LogEntry> entries = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            for (Record record : batch) {
                entries.add(new LogEntry(record.offset(), batch.partitionLeaderEpoch(), batch.checksum(), kind(batch, record), batch.producerId(),
                        batch.producerEpoch(), record.sequence(), record.hasValue() ? Utils.utf8(record.value()) : null));
            }
        }
        return entries;
    }

    static Kind kind(RecordBatch batch, Record record) {
        if (batch.isControlBatch()) {
            return ControlRecordType.parse(record.key()) == ControlRecordType.COMMIT ? Kind.COMMIT : Kind.ABORT;
        }
        return batch.isTransactional() ? Kind.TRANSACTIONAL : Kind.PLAIN;
    }

    static List<LogEntry> read(PartitionLog log, long from, long end) {
        List<LogEntry> all = new ArrayList<>();
        long next = from;
        while (next < end && all.addAll(of(SimPeers.copy(log.read(next, 1 << 20, end, true))))) {
            next = all.get(all.size() - 1).offset + 1;
        }
        return all;
    }

    /** The values before {@code end}, by offset. */
    static Map<Long, String> values(PartitionLog log, long end) {
        Map<Long, String> values = new TreeMap<>();
        read(log, log.logStartOffset(), end).forEach(entry -> values.put(entry.offset, entry.value));
        return values;
    }
}
