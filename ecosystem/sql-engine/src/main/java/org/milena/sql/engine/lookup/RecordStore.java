package org.milena.sql.engine.lookup;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.flink.util.FileUtils;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.source.RecordOrigin;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The last record of each key and partition of one topic, in RocksDB, with about 12 MB of native memory. A key can be in several partitions.
 * Its {@link RecordOrigin} then decides which record counts, which is why tombstones are stored too. Thread-safe.
 */
final class RecordStore implements AutoCloseable {
    /**
     * A stored record. The value of a tombstone is null, and so is a schema header that the record lacks.
     *
     * @param latest the highest timestamp that the key has had in the partition
     */
    record Entry(int partition, long offset, long timestamp, long latest, byte[] key, byte[] keyHeader, byte[] value, byte[] valueHeader) {

        RecordOrigin origin() {
            return new RecordOrigin(partition, latest);
        }
    }

    private static final long BUFFER_BYTES = 4 << 20;
    private static final int OPEN_FILES = 64;

    private final Path directory;
    private final LRUCache cache;
    private final Options options;
    private final WriteOptions withoutLog;
    private final RocksDB db;
    /** The highest timestamp of each partition. Only a record below it can be older than its key's previous one. */
    private final Map<Integer, Long> newest = new HashMap<>();
    private boolean closed;

    RecordStore(Path directory) {
        this.directory = directory;
        try {
            loadLibrary(Files.createDirectories(directory).getParent());
        } catch (IOException e) {
            throw failure(e);
        }
        cache = new LRUCache(BUFFER_BYTES, 0);
        options = new Options().setCreateIfMissing(true).setWriteBufferSize(BUFFER_BYTES).setMaxWriteBufferNumber(2).setMaxOpenFiles(OPEN_FILES)
                .setTargetFileSizeBase(4 * BUFFER_BYTES).setMaxBytesForLevelBase(8 * BUFFER_BYTES).setAvoidFlushDuringShutdown(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache));
        withoutLog = new WriteOptions().setDisableWAL(true);
        try {
            db = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            close();
            throw failure(e);
        }
    }

    /** The loader does nothing if Flink's state backend has already loaded the library. */
    private static void loadLibrary(Path directory) throws IOException {
        NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        RocksDB.loadLibrary();
    }

    /** @param records each with its canonical key, in the order of their offsets */
    synchronized void put(List<Map.Entry<byte[], ConsumerRecord<byte[], byte[]>>> records) {
        requireOpen();
        try (WriteBatch batch = new WriteBatch()) {
            Map<ByteBuffer, Long> unwritten = new HashMap<>();
            for (Map.Entry<byte[], ConsumerRecord<byte[], byte[]>> entry : records) {
                ConsumerRecord<byte[], byte[]> record = entry.getValue();
                byte[] key = storedKey(entry.getKey(), record.partition());
                byte[] previous = newest.merge(record.partition(), record.timestamp(), Math::max) > record.timestamp() ? db.get(key) : null;
                long latest = previous == null ? record.timestamp() : Math.max(record.timestamp(), decode(record.partition(), previous).latest());
                batch.put(key, encode(record, unwritten.merge(ByteBuffer.wrap(key), latest, Math::max)));
            }
            db.write(withoutLog, batch);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    /** The latest of the key's records that the filter accepts. */
    synchronized Optional<Entry> get(byte[] canonicalKey, Predicate<Entry> filter) {
        requireOpen();
        byte[] first = storedKey(canonicalKey, 0);
        int prefix = first.length - Integer.BYTES;
        Entry latest = null;
        try (RocksIterator entries = db.newIterator()) {
            for (entries.seek(first); entries.isValid(); entries.next()) {
                byte[] key = entries.key();
                if (key.length != first.length || !Arrays.equals(key, 0, prefix, first, 0, prefix)) {
                    break;
                }
                Entry entry = decode(ByteBuffer.wrap(key).getInt(prefix), entries.value());
                if (filter.test(entry) && (latest == null || entry.origin().replaces(latest.origin()))) {
                    latest = entry;
                }
            }
            entries.status();
        } catch (RocksDBException e) {
            throw failure(e);
        }
        return Optional.ofNullable(latest);
    }

    synchronized long sizeBytes() {
        try {
            return closed ? 0 : db.getLongProperty("rocksdb.total-sst-files-size") + db.getLongProperty("rocksdb.cur-size-all-mem-tables");
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private static byte[] storedKey(byte[] canonicalKey, int partition) {
        return ByteBuffer.allocate(2 * Integer.BYTES + canonicalKey.length).putInt(canonicalKey.length).put(canonicalKey).putInt(partition).array();
    }

    private static byte[] encode(ConsumerRecord<byte[], byte[]> record, long latest) {
        byte[][] parts = {record.key(), schemaHeader(record, RecordPart.KEY), record.value(), schemaHeader(record, RecordPart.VALUE)};
        int size = Arrays.stream(parts).mapToInt(part -> Integer.BYTES + (part == null ? 0 : part.length)).sum();
        ByteBuffer buffer = ByteBuffer.allocate(3 * Long.BYTES + size).putLong(record.offset()).putLong(record.timestamp()).putLong(latest);
        for (byte[] part : parts) {
            if (part == null) {
                buffer.putInt(-1);
            } else {
                buffer.putInt(part.length).put(part);
            }
        }
        return buffer.array();
    }

    static byte[] schemaHeader(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        Header header = record.headers().lastHeader(part.headerName());
        return header == null ? null : header.value();
    }

    private static Entry decode(int partition, byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Entry(partition, buffer.getLong(), buffer.getLong(), buffer.getLong(), sized(buffer), sized(buffer), sized(buffer),
                sized(buffer));
    }

    private static byte[] sized(ByteBuffer buffer) {
        int length = buffer.getInt();
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    private void requireOpen() {
        if (closed) {
            throw new EngineException(ErrorCode.UNAVAILABLE, "The look-up index is being replaced. Try again.");
        }
    }

    private static EngineException failure(Exception cause) {
        return new EngineException(ErrorCode.UNAVAILABLE, "The look-up index cannot use the server's disk: " + cause.getMessage(), cause);
    }

    /** Deletes the files. */
    @Override
    public synchronized void close() {
        closed = true;
        try (cache; options; withoutLog; db) {
            System.getLogger(RecordStore.class.getName()).log(Level.DEBUG, "Closing the look-up index in " + directory);
        }
        FileUtils.deleteDirectoryQuietly(directory.toFile());
    }
}
