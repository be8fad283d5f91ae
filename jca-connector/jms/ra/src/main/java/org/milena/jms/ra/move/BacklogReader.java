package org.milena.jms.ra.move;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.connector.OutboundRecord;

/** Reads the file of a {@link BacklogWriter}, in portions that each become one transaction. */
final class BacklogReader implements Closeable {

    private static final int PORTION_RECORDS = 1_000;
    private static final int PORTION_BYTES = 4 * 1024 * 1024;

    private final Path path;
    private final String topic;
    private final DataInputStream in;

    BacklogReader(Path path, String topic) throws IOException {
        this.path = path;
        this.topic = topic;
        this.in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path)));
    }

    void skip(long messages) throws IOException {
        for (long skipped = 0; skipped < messages; skipped++) {
            in.skipNBytes(in.readInt());
        }
    }

    /** @param remaining how many messages the file still has */
    List<OutboundRecord> nextPortion(long remaining) throws IOException {
        List<OutboundRecord> records = new ArrayList<>();
        long bytes = 0;
        while (records.size() < Math.min(remaining, PORTION_RECORDS) && bytes < PORTION_BYTES) {
            byte[] batch = in.readNBytes(Math.max(0, in.readInt()));
            records.add(decode(batch));
            bytes += batch.length;
        }
        return records;
    }

    private OutboundRecord decode(byte[] bytes) throws IOException {
        try {
            RecordBatch batch = MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).firstBatch();
            if (batch == null) {
                throw new IOException(path + " is truncated");
            }
            batch.ensureValid();
            Record stored = batch.iterator().next();
            OutboundRecord record = OutboundRecord.to(topic).key(Utils.toNullableArray(stored.key())).value(Utils.toNullableArray(stored.value()));
            if (stored.timestamp() != RecordBatch.NO_TIMESTAMP) {
                record.timestamp(stored.timestamp());
            }
            for (Header header : stored.headers()) {
                record.header(header.key(), header.value());
            }
            return record;
        } catch (KafkaException e) {
            throw new IOException(path + " is damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
