package org.milena.broker.command;

import java.io.IOException;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.jose4j.json.JsonUtil;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.log.StoredLog;

/**
 * The records of a log that a cluster lacks which was restored from one copy of it: the later ones, and those of the transactions that were open at
 * the point and committed afterwards. Aborted records are left out.
 */
final class LogTail {

    /** @param damage names the batches that were left out because they cannot be read */
    record Summary(long firstOffset, long lastOffset, long records, List<String> damage) {
    }

    /** The end of a transaction after the point. */
    private record End(long firstOffset, boolean isCommit) {
    }

    private final StoredLog log;
    private final Copy copy;
    /** By producer, and by the offset of the marker. */
    private final Map<Long, NavigableMap<Long, End>> ends = new HashMap<>();
    private long firstOffset;
    private long lastOffset;
    private long records;

    LogTail(StoredLog log, Copy copy) throws IOException {
        this.log = log;
        this.copy = copy;
        Map<Long, Long> open = new HashMap<>();
        log.forEachBatch(batch -> {
            if (batch.isTransactional() && !batch.isControlBatch()) {
                open.putIfAbsent(batch.producerId(), batch.baseOffset());
            } else if (batch.isControlBatch()) {
                noteEnd(batch, open.remove(batch.producerId()));
            }
        });
    }

    private void noteEnd(RecordBatch marker, Long first) {
        if (first != null && isAfterPoint(marker) && marker.isValid() && marker.iterator().hasNext()) {
            boolean isCommit = ControlRecordType.parse(marker.iterator().next().key()) == ControlRecordType.COMMIT;
            ends.computeIfAbsent(marker.producerId(), any -> new TreeMap<>()).put(marker.baseOffset(), new End(first, isCommit));
        }
    }

    /** A later epoch at an earlier offset is that of an unclean election, or of a restore to an earlier point. */
    private boolean isAfterPoint(RecordBatch batch) {
        return batch.lastOffset() >= copy.endOffset() || batch.partitionLeaderEpoch() > copy.leaderEpoch();
    }

    /** @param out gets one JSON object for each record; null to count them only */
    Summary read(Writer out) throws IOException {
        records = 0;
        List<String> damage = new ArrayList<>();
        damage.addAll(log.forEachBatch(batch -> {
            End end = endOf(batch);
            boolean isWanted = !batch.isControlBatch() && (end == null ? isAfterPoint(batch) : end.isCommit);
            if (isWanted && !batch.isValid()) {
                damage.add("the batch at offset " + batch.baseOffset() + " has a wrong checksum");
            } else if (isWanted) {
                read(batch, end != null, out);
            }
        }));
        return new Summary(firstOffset, lastOffset, records, damage);
    }

    /** Null unless the batch is part of a transaction that has ended after the point. */
    private End endOf(RecordBatch batch) {
        NavigableMap<Long, End> ofProducer = batch.isTransactional() ? ends.get(batch.producerId()) : null;
        Map.Entry<Long, End> next = ofProducer == null ? null : ofProducer.ceilingEntry(batch.baseOffset());
        return next != null && next.getValue().firstOffset <= batch.baseOffset() ? next.getValue() : null;
    }

    private void read(RecordBatch batch, boolean isCommitted, Writer out) throws IOException {
        for (Record record : batch) {
            firstOffset = records++ == 0 ? record.offset() : firstOffset;
            lastOffset = record.offset();
            if (out != null) {
                Map<String, Object> line = line(record);
                if (batch.isTransactional()) {
                    line.put("transaction", isCommitted ? "committed" : "open");
                }
                out.write(JsonUtil.toJson(line) + "\n");
            }
        }
    }

    private Map<String, Object> line(Record record) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("partition", log.partition().partition());
        line.put("offset", record.offset());
        line.put("timestamp", Instant.ofEpochMilli(record.timestamp()).toString());
        put(line, "key", record.key());
        put(line, "value", record.value());
        List<Map<String, Object>> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            Map<String, Object> entry = new LinkedHashMap<>(Map.of("name", header.key()));
            put(entry, "value", header.value() == null ? null : ByteBuffer.wrap(header.value()));
            headers.add(entry);
        }
        line.put("headers", headers);
        return line;
    }

    /** As in the REST API, bytes that are no text get a member of their own. */
    private static void put(Map<String, Object> object, String name, ByteBuffer bytes) {
        try {
            object.put(name, bytes == null ? null : StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString());
        } catch (CharacterCodingException e) {
            object.put(name + "Base64", Base64.getEncoder().encodeToString(Utils.toArray(bytes)));
        }
    }
}
