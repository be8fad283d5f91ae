package org.milena.sql.engine.source;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.flink.core.memory.MemorySegmentFactory;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.binary.BinaryRowData;
import org.apache.flink.table.data.binary.BinarySegmentUtils;
import org.apache.flink.table.runtime.typeutils.RowDataSerializer;
import org.apache.flink.types.RowKind;
import org.apache.flink.util.FileUtils;
import org.apache.flink.util.IOUtils;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** Rows by their key, in a temporary RocksDB with about 16 MB of native memory. One thread at a time uses it. */
final class RowStore implements AutoCloseable {

    private static final long BUFFER_BYTES = 4 << 20;
    private static final int OPEN_FILES = 64;
    /** A value starts with its record's partition and timestamp. That of a deleted row ends there. */
    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;
    /** An open transaction can hide a key's older record, so the latest deletions are kept. */
    private static final int KEPT_DELETIONS = 10_000;
    /** Further deletions of one backlog stay on the disk. */
    private static final int MAX_LISTED_DELETIONS = 50_000;

    private final RowDataSerializer keys;
    private final RowDataSerializer rows;
    private final Path directory = Files.createTempDirectory("milena-join-");
    private final LRUCache cache;
    private final Options options;
    private final WriteOptions withoutLog;
    private final RocksDB db;
    /** The keys of deleted rows, oldest first. */
    private final Deque<byte[]> deletions = new ArrayDeque<>();

    RowStore(RowDataSerializer keys, RowDataSerializer rows) throws IOException, RocksDBException {
        this.keys = keys;
        this.rows = rows;
        NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
        RocksDB.loadLibrary();
        cache = new LRUCache(2 * BUFFER_BYTES, 0);
        options = new Options().setCreateIfMissing(true).setWriteBufferSize(BUFFER_BYTES).setMaxOpenFiles(OPEN_FILES)
                .setTargetFileSizeBase(4 * BUFFER_BYTES).setMaxBytesForLevelBase(8 * BUFFER_BYTES).setAvoidFlushDuringShutdown(true)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache));
        withoutLog = new WriteOptions().setDisableWAL(true);
        try {
            db = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            close();
            throw e;
        }
    }

    /**
     * Stores or deletes a row.
     *
     * @param unordered whether a newer record of the key may have been read from another partition
     */
    void apply(RowData key, RowData row, RecordOrigin origin, boolean unordered) throws RocksDBException {
        byte[] id = bytes(keys, key);
        byte[] previous = unordered ? db.get(id) : null;
        RecordOrigin known = previous == null ? null : originOf(previous);
        if (known != null && !origin.replaces(known)) {
            return;
        }
        boolean deleted = row.getRowKind() == RowKind.DELETE;
        if (deleted && !unordered) {
            db.delete(withoutLog, id);
        } else {
            byte[] content = deleted ? new byte[0] : bytes(rows, row);
            db.put(withoutLog, id, ByteBuffer.allocate(HEADER_BYTES + content.length).putInt(origin.partition())
                    .putLong(origin.after(known).timestamp()).put(content).array());
            if (deleted && deletions.size() < MAX_LISTED_DELETIONS) {
                deletions.add(id);
            }
        }
    }

    private static RecordOrigin originOf(byte[] value) {
        ByteBuffer header = ByteBuffer.wrap(value);
        return new RecordOrigin(header.getInt(), header.getLong());
    }

    /** Frees the space of all but the latest deletions. The caller has read every partition to its end, so no older record is still to come. */
    void forgetOldDeletions() throws RocksDBException {
        while (deletions.size() > KEPT_DELETIONS) {
            byte[] id = deletions.poll();
            byte[] value = db.get(id);
            if (value != null && value.length == HEADER_BYTES) {
                db.delete(withoutLog, id);
            }
        }
    }

    /** Returns null if the key has no row. */
    RowData get(RowData key) throws RocksDBException {
        byte[] value = db.get(bytes(keys, key));
        if (value == null || value.length == HEADER_BYTES) {
            return null;
        }
        BinaryRowData row = new BinaryRowData(rows.getArity());
        row.pointTo(MemorySegmentFactory.wrap(value), HEADER_BYTES, value.length - HEADER_BYTES);
        return row;
    }

    private static byte[] bytes(RowDataSerializer serializer, RowData row) {
        BinaryRowData binary = serializer.toBinaryRow(row);
        binary.setRowKind(RowKind.INSERT);
        return BinarySegmentUtils.copyToBytes(binary.getSegments(), binary.getOffset(), binary.getSizeInBytes());
    }

    long diskBytes() throws RocksDBException {
        return db.getLongProperty("rocksdb.live-sst-files-size");
    }

    /** Deletes the files. */
    @Override
    public void close() {
        IOUtils.closeAllQuietly(db, withoutLog, options, cache);
        FileUtils.deleteDirectoryQuietly(directory.toFile());
    }
}
