package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * One sparse index of a segment: ascending keys, each with a value, in Kafka's file format. The offset index maps relative offset
 * (4 bytes) to position, the time index timestamp (8 bytes) to relative offset.
 *
 * <p>An open-ended table lives in memory (one writer, readers without locks) until {@link #persist} has it on disk; then it is
 * searched in the file. {@link #NONE} is the answer "before the first entry".
 */
final class IndexTable {

    static final int NONE = -1;
    private static final int BLOCK = 512;

    private static final class Entries {
        final long[] keys;
        final int[] values;
        volatile int count;

        Entries(int capacity) {
            keys = new long[capacity];
            values = new int[capacity];
        }
    }

    private final LogFile file;
    private final int keyBytes;
    /** Null while the table is searched in the file. */
    private volatile Entries entries;
    /** Somebody may have the file open, and would go on with the old one if it were replaced. */
    private volatile boolean searched;
    /** How many entries the file is known to hold durably, all of them and no others; {@link #NONE} when that is not known. */
    private int durable = NONE;
    /** Of the file as it was last written; null if that is not known. */
    private volatile FileChecksum checksum;
    /** The file is yet to be compared with {@link #checksum}. */
    private volatile boolean isUnchecked;

    private IndexTable(LogFile file, int keyBytes, Entries entries) {
        this.file = file;
        this.keyBytes = keyBytes;
        this.entries = entries;
    }

    static IndexTable offsets(LogFile file, boolean inMemory) {
        return new IndexTable(file, 4, inMemory ? new Entries(8) : null);
    }

    static IndexTable times(LogFile file, boolean inMemory) {
        return new IndexTable(file, 8, inMemory ? new Entries(8) : null);
    }

    LogFile file() {
        return file;
    }

    int entryBytes() {
        return keyBytes + 4;
    }

    boolean inMemory() {
        return entries != null;
    }

    FileChecksum checksum() {
        return checksum;
    }

    /** The file is compared with this checksum, which may be null, at its first search. */
    void expect(FileChecksum expected) {
        checksum = expected;
        isUnchecked = expected != null;
    }

    /** Reads the whole file. One that cannot be read does not match. */
    boolean matchesFile() {
        try {
            return file.disk().exists(file.path()) && checksum.matches(file.readAllIfPresent());
        } catch (IOException e) {
            return false;
        }
    }

    private void checkOnce(Disk.Handle handle) throws IOException {
        if (isUnchecked) {
            FileChecksum expected = checksum;
            ByteBuffer bytes = ByteBuffer.allocate(expected.length());
            if (handle.size() != expected.length() || handle.read(bytes, 0) != expected.length() || !expected.matches(bytes.array())) {
                throw file.damaged(0, "the index does not match its checksum");
            }
            isUnchecked = false;
        }
    }

    /** Takes the entries of a table that was derived from the segment, and writes them. Readers search them in memory meanwhile. */
    void replace(IndexTable derived) throws IOException {
        entries = derived.entries;
        durable = NONE;
        file.close(); // The open file may be one that has vanished.
        persist(true, true);
    }

    /** As {@link #replace}, but writes nothing if the file has these entries. */
    void adoptOrReplace(IndexTable derived) throws IOException {
        FileChecksum before = checksum;
        checksum = FileChecksum.of(derived.bytes());
        if (matchesFile()) {
            isUnchecked = false;
        } else {
            checksum = before;
            replace(derived);
        }
    }

    /** Under the log's lock. Keys must not descend; an equal key is ignored (the first entry of a timestamp counts). */
    void append(long key, int value) {
        Entries e = entries;
        int n = e.count;
        if (n > 0 && key <= e.keys[n - 1]) {
            return;
        }
        if (n == e.keys.length) {
            Entries larger = new Entries(n * 2);
            System.arraycopy(e.keys, 0, larger.keys, 0, n);
            System.arraycopy(e.values, 0, larger.values, 0, n);
            larger.count = n;
            entries = e = larger;
        }
        e.keys[n] = key;
        e.values[n] = value;
        e.count = n + 1;
    }

    /** Number of entries in memory. */
    int count() {
        Entries e = entries;
        return e == null ? NONE : e.count;
    }

    /** Forgets the entries whose value is {@code limit} or more (a truncation of positions or relative offsets). In memory only. */
    void truncateValues(int limit) {
        Entries e = entries;
        int n = e.count;
        while (n > 0 && e.values[n - 1] >= limit) {
            n--;
        }
        Entries shorter = new Entries(Math.max(8, n));
        System.arraycopy(e.keys, 0, shorter.keys, 0, n);
        System.arraycopy(e.values, 0, shorter.values, 0, n);
        shorter.count = n;
        entries = shorter;
        durable = NONE;
    }

    void clear() {
        entries = new Entries(8);
        durable = NONE;
        expect(FileChecksum.EMPTY);
    }

    /** Also empties the file, if there is one: what it says of bytes that are yet to come would be wrong. */
    void reset() throws IOException {
        clear();
        if (file.disk().exists(file.path())) {
            persist(false, false);
        }
    }

    /** The value of the largest key &lt;= {@code key}, or {@link #NONE}. */
    int valueAtFloor(long key) throws IOException {
        Entries e = entries;
        if (e == null) {
            return (int) search(key, false);
        }
        int i = floor(e, key);
        return i < 0 ? NONE : e.values[i];
    }

    /** The largest value &lt;= {@code value}, or {@link #NONE}: values ascend as keys do. */
    int floorValue(int value) throws IOException {
        Entries e = entries;
        if (e == null) {
            return (int) search(value, true);
        }
        int i = Arrays.binarySearch(e.values, 0, e.count, value);
        if (i < 0) {
            i = -i - 2;
        }
        return i < 0 ? NONE : e.values[i];
    }

    private static int floor(Entries e, long key) {
        int i = Arrays.binarySearch(e.keys, 0, e.count, key);
        return i >= 0 ? i : -i - 2;
    }

    private long search(long target, boolean byValue) throws IOException {
        searched = true;
        Disk.Handle handle = file.acquire();
        ByteBuffer buffer = file.scratch().borrow();
        try {
            checkOnce(handle);
            int low = 0;
            int high = (int) (handle.size() / entryBytes());
            while (high - low > BLOCK) {
                int middle = (low + high) >>> 1;
                buffer.clear().limit(entryBytes());
                handle.read(buffer, (long) middle * entryBytes());
                if (field(buffer, 0, byValue) <= target) {
                    low = middle;
                } else {
                    high = middle;
                }
            }
            buffer.clear().limit((high - low) * entryBytes());
            handle.read(buffer, (long) low * entryBytes());
            int found = NONE;
            for (int i = 0; i < high - low && field(buffer, i, byValue) <= target; i++) {
                found = (int) field(buffer, i, true);
            }
            return found;
        } finally {
            file.scratch().giveBack(buffer);
            file.release();
        }
    }

    private long field(ByteBuffer b, int entry, boolean value) {
        int at = entry * entryBytes();
        if (value) {
            return b.getInt(at + keyBytes);
        }
        return keyBytes == 4 ? b.getInt(at) : b.getLong(at);
    }

    /** The last entry as {key, value}, or null for an empty table. */
    long[] last() throws IOException {
        Entries e = entries;
        if (e != null) {
            int n = e.count;
            return n == 0 ? null : new long[] {e.keys[n - 1], e.values[n - 1]};
        }
        searched = true;
        Disk.Handle handle = file.acquire();
        try {
            checkOnce(handle);
            long n = handle.size() / entryBytes();
            if (n == 0) {
                return null;
            }
            ByteBuffer buffer = ByteBuffer.allocate(entryBytes());
            handle.read(buffer, (n - 1) * entryBytes());
            return new long[] {field(buffer, 0, false), field(buffer, 0, true)};
        } finally {
            file.release();
        }
    }

    /**
     * Loads the file's entries, to be continued in memory.
     *
     * @param onDisk the file was synced since it was written
     * @return false if the file does not begin as its checksum says. Entries that the checksum does not cover are not loaded
     */
    boolean load(boolean onDisk) throws IOException {
        byte[] bytes = file.disk().readOrGarbage(file.path());
        if (checksum != null && !checksum.matchesBeginningOf(bytes)) {
            return false;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int n = (checksum == null ? bytes.length : checksum.length()) / entryBytes();
        Entries e = new Entries(Math.max(8, n));
        for (int i = 0; i < n; i++) {
            e.keys[i] = field(buffer, i, false);
            e.values[i] = (int) field(buffer, i, true);
        }
        e.count = n;
        entries = e;
        durable = onDisk && bytes.length == n * entryBytes() ? n : NONE;
        return true;
    }

    /** True when keys and values ascend, and none reaches its limit: what {@link #load} brought can be trusted. */
    boolean ascendsBelow(long keyLimit, int valueLimit) {
        Entries e = entries;
        for (int i = 0; i < e.count; i++) {
            boolean ordered = i == 0 ? e.keys[i] >= 0 && e.values[i] >= 0
                    : e.keys[i] > e.keys[i - 1] && e.values[i] >= e.values[i - 1];
            if (!ordered || e.keys[i] >= keyLimit || e.values[i] >= valueLimit) {
                return false;
            }
        }
        return true;
    }

    /** Writes the entries to the file, and with {@code forget} searches them there from now on; false when it held them already. */
    boolean persist(boolean sync, boolean forget) throws IOException {
        Entries e = entries;
        boolean due = e != null && durable != e.count;
        if (due) {
            write(e, sync);
        }
        if (forget) {
            entries = null;
        }
        return due;
    }

    /** The content of the file for the current entries. */
    byte[] bytes() throws IOException {
        Entries e = entries;
        return e == null ? file.disk().readAll(file.path()) : encode(e, e.count).array();
    }

    /** This table with a copy of its file. With {@code inMemory} it takes over the entries, and this one must get no more. */
    IndexTable copyIn(LogFile copy, boolean inMemory) {
        IndexTable table = new IndexTable(copy, keyBytes, inMemory ? entries : null);
        Entries e = entries;
        table.expect(e == null ? checksum : FileChecksum.of(encode(e, e.count).array()));
        return table;
    }

    private ByteBuffer encode(Entries e, int n) {
        ByteBuffer buffer = ByteBuffer.allocate(n * entryBytes());
        for (int i = 0; i < n; i++) {
            if (keyBytes == 4) {
                buffer.putInt((int) e.keys[i]);
            } else {
                buffer.putLong(e.keys[i]);
            }
            buffer.putInt(e.values[i]);
        }
        return buffer;
    }

    private void write(Entries e, boolean sync) throws IOException {
        int n = e.count;
        ByteBuffer buffer = encode(e, n);
        durable = NONE;
        if (searched) {
            overwrite(buffer.flip(), sync);
        } else {
            file.replace(buffer.array(), sync);
        }
        durable = sync ? n : NONE;
        checksum = FileChecksum.of(buffer.array());
        isUnchecked = false;
    }

    private void overwrite(ByteBuffer bytes, boolean sync) throws IOException {
        Disk.Handle handle = file.create();
        try {
            handle.truncate(0);
            handle.write(bytes, 0);
            if (sync) {
                handle.force();
            }
        } finally {
            file.release();
        }
    }
}
