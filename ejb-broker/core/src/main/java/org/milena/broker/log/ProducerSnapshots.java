package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Kafka's producer snapshot files, version 1: {@code <offset>.snapshot} holds the producers as of just before that offset.
 *
 * <p>Kafka answers a connection's requests one after the other, and remembers one batch of each producer across a restart. Here several may be in
 * the log and not answered yet: each batch that is known has an entry of its own, the last one last. Kafka takes that one.
 */
final class ProducerSnapshots {

    static final String SUFFIX = ".snapshot";
    private static final int CRC_AT = 2;
    private static final int ENTRIES_AT = 6;
    private static final int ENTRY_BYTES = 46;

    /** The file is torn or damaged: what it held is found in the log. */
    static final class DamagedException extends IOException {
        DamagedException(Path file) {
            super("Damaged producer snapshot " + file);
        }
    }

    private ProducerSnapshots() {
    }

    static Path file(Path directory, long offset) {
        return LogSegment.file(directory, offset, SUFFIX);
    }

    static byte[] encode(Collection<ProducerEntry> entries) {
        int count = entries.stream().mapToInt(e -> Math.max(1, e.batches())).sum();
        ByteBuffer bytes = ByteBuffer.allocate(ENTRIES_AT + 4 + count * ENTRY_BYTES);
        bytes.putShort((short) 1).putInt(0).putInt(count);
        for (ProducerEntry e : entries) {
            e.forEachEarlierBatch((sequence, offset, delta, timestamp) ->
                    put(bytes, e, sequence, offset, delta, timestamp, ProducerEntry.NO_TRANSACTION));
            put(bytes, e, e.lastSequence(), e.lastDataOffset(), e.lastOffsetDelta(), e.lastTimestamp, e.transactionStart);
        }
        bytes.putInt(CRC_AT, crc(bytes.array()));
        return bytes.array();
    }

    private static void put(ByteBuffer bytes, ProducerEntry e, int sequence, long offset, int delta, long timestamp, long transactionStart) {
        bytes.putLong(e.producerId).putShort(e.epoch).putInt(sequence).putLong(offset).putInt(delta).putLong(timestamp).putInt(e.coordinatorEpoch)
                .putLong(transactionStart);
    }

    /** @throws DamagedException the file is not what was written */
    static Collection<ProducerEntry> read(Disk disk, Path file) throws IOException {
        byte[] array = disk.readOrGarbage(file);
        ByteBuffer bytes = ByteBuffer.wrap(array);
        if (array.length < ENTRIES_AT + 4 || bytes.getShort(0) != 1 || bytes.getInt(CRC_AT) != crc(array)) {
            throw new DamagedException(file);
        }
        return decode(bytes);
    }

    /** @param bytes have been verified by a checksum */
    static Collection<ProducerEntry> decode(ByteBuffer bytes) {
        bytes.position(ENTRIES_AT);
        int count = bytes.getInt();
        Map<Long, ProducerEntry> entries = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            ProducerEntry e = entries.computeIfAbsent(bytes.getLong(), ProducerEntry::new);
            e.epoch = bytes.getShort();
            int sequence = bytes.getInt();
            long offset = bytes.getLong();
            int delta = bytes.getInt();
            long timestamp = bytes.getLong();
            e.coordinatorEpoch = bytes.getInt();
            e.transactionStart = Math.max(ProducerEntry.NO_TRANSACTION, bytes.getLong());
            e.lastTimestamp = timestamp;
            if (offset >= 0) {
                e.addBatch(sequence, offset, delta, timestamp);
            }
        }
        return entries.values();
    }

    private static int crc(byte[] array) {
        CRC32C crc = new CRC32C();
        crc.update(array, ENTRIES_AT, array.length - ENTRIES_AT);
        return (int) crc.getValue();
    }
}
