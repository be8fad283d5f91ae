package org.milena.broker.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.PartitionLog;

/** A record as compaction leaves it: unlike a {@link LogEntry}, it has its key, and nothing of its batch that compaction changes. */
record KeyedEntry(long offset, int leaderEpoch, LogEntry.Kind kind, long producerId, int producerEpoch, String key, String value) {

    /** The epoch is bumped for each transaction (KIP-890). */
    record Transaction(long producerId, int epoch) {
    }

    boolean isMarker() {
        return kind == LogEntry.Kind.COMMIT || kind == LogEntry.Kind.ABORT;
    }

    boolean isTransactional() {
        return kind == LogEntry.Kind.TRANSACTIONAL;
    }

    Transaction transaction() {
        return new Transaction(producerId, producerEpoch);
    }

    static List<KeyedEntry> of(MemoryRecords records) {
        List<KeyedEntry> entries = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            for (Record record : batch) {
                entries.add(new KeyedEntry(record.offset(), batch.partitionLeaderEpoch(), LogEntry.kind(batch, record), batch.producerId(),
                        batch.producerEpoch(), text(record.key()), text(record.value())));
            }
        }
        return entries;
    }

    /** Loses nothing of the coordinators' binary records. */
    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : new String(Utils.toArray(bytes), StandardCharsets.ISO_8859_1);
    }

    static List<KeyedEntry> read(PartitionLog log, long from, long end) {
        List<KeyedEntry> entries = new ArrayList<>();
        for (long next = from, before = -1; next < end && next > before;) {
            before = next;
            MemoryRecords records = SimPeers.copy(log.read(next, 1 << 20, end, true));
            of(records).stream().filter(entry -> entry.offset >= from).forEach(entries::add);
            for (RecordBatch batch : records.batches()) {
                next = batch.nextOffset();
            }
        }
        return entries;
    }

    /** For each transactional record of one log that is followed by a marker, whether that is a commit. */
    static Map<KeyedEntry, Boolean> outcomes(List<KeyedEntry> log) {
        Map<KeyedEntry, Boolean> outcomes = new HashMap<>();
        Map<Long, Boolean> nextMarkers = new HashMap<>();
        for (int i = log.size() - 1; i >= 0; i--) {
            KeyedEntry entry = log.get(i);
            if (entry.isMarker()) {
                nextMarkers.put(entry.producerId, entry.kind == LogEntry.Kind.COMMIT);
            } else if (entry.isTransactional() && nextMarkers.containsKey(entry.producerId)) {
                outcomes.put(entry, nextMarkers.get(entry.producerId));
            }
        }
        return outcomes;
    }

    /** What compaction must keep: the last committed record of each key unless it is a tombstone, and the records of open transactions. */
    static List<KeyedEntry> live(List<KeyedEntry> log) {
        Map<KeyedEntry, Boolean> outcomes = outcomes(log);
        Map<String, KeyedEntry> latest = new HashMap<>();
        List<KeyedEntry> live = new ArrayList<>();
        for (KeyedEntry entry : log) {
            if (entry.kind == LogEntry.Kind.PLAIN || outcomes.getOrDefault(entry, false)) {
                latest.put(entry.key, entry);
            } else if (entry.isTransactional() && !outcomes.containsKey(entry)) {
                live.add(entry);
            }
        }
        latest.values().stream().filter(entry -> entry.value != null).forEach(live::add);
        live.sort(Comparator.comparingLong(KeyedEntry::offset));
        return live;
    }
}
