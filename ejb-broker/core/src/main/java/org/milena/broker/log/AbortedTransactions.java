package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The {@code .txnindex} of a segment: transactions whose abort marker lies in it. Rare, so read once and kept in memory then. */
final class AbortedTransactions {

    static final int ENTRY_BYTES = 34;
    private static final short VERSION = 0;

    /** @param lastStableOffset the last stable offset after this abort: no later entry can concern reads below it */
    record Entry(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {
    }

    private final LogFile file;
    private volatile List<Entry> entries;
    /** So many of them are in the file, and on disk. The others are found again in the log, where a start reads it from the recovery point on. */
    private int written;
    /** Of the beginning of the file, for as long as it has not been read; null if that is not known. */
    private volatile FileChecksum expected;

    AbortedTransactions(LogFile file) {
        this.file = file;
    }

    LogFile file() {
        return file;
    }

    /** @param checksum may be null */
    void expect(FileChecksum checksum) {
        expected = checksum;
    }

    /** Of the entries whose markers lie below this offset; null if that is not known. No I/O. */
    FileChecksum checksumBelow(long offset) {
        List<Entry> known = entries;
        return known == null ? expected : checksumOf(known.stream().filter(entry -> entry.lastOffset() < offset).toList());
    }

    private static FileChecksum checksumOf(List<Entry> all) {
        return all.isEmpty() ? FileChecksum.EMPTY : FileChecksum.of(encode(all.toArray(Entry[]::new), 0).array());
    }

    /** Whether the file has what was written to it, as far as that is known. One that cannot be read has not. */
    synchronized boolean matchesFile() {
        FileChecksum checksum = entries == null ? expected : checksumOf(List.copyOf(entries).subList(0, written));
        try {
            return checksum == null || checksum.matchesBeginningOf(file.readAllIfPresent());
        } catch (IOException e) {
            return false;
        }
    }

    /** Replaces the entries whose markers lie below {@code endOffset}, durably. Under both of the log's locks. */
    synchronized void replace(List<Entry> derived, long endOffset) throws IOException {
        List<Entry> all = new ArrayList<>(derived);
        if (entries != null) {
            entries.stream().filter(entry -> entry.lastOffset() >= endOffset).forEach(all::add);
        }
        file.replace(encode(all.toArray(Entry[]::new), 0).array(), true);
        file.disk().syncDirectory(file.path().getParent());
        written = all.size();
        entries = new CopyOnWriteArrayList<>(all);
    }

    /** The entries of a file that may be damaged, as far as they can be true. */
    List<Entry> readableEntries() throws IOException {
        List<Entry> read = new ArrayList<>();
        read(file.readAllIfPresent(), read);
        return read;
    }

    List<Entry> entries() throws IOException {
        List<Entry> loaded = entries;
        return loaded != null ? loaded : load();
    }

    private synchronized List<Entry> load() throws IOException {
        if (entries != null) {
            return entries;
        }
        List<Entry> read = new ArrayList<>();
        int whole = read(readChecked(), read);
        if (whole >= 0) {
            throw file.damaged(whole, "an invalid entry in the transaction index");
        }
        written = read.size();
        return entries = new CopyOnWriteArrayList<>(read);
    }

    private byte[] readChecked() throws IOException {
        byte[] content = file.readAllIfPresent();
        if (expected != null && !expected.matchesBeginningOf(content)) {
            throw file.damaged(0, "the transaction index does not match its checksum");
        }
        return content;
    }

    /** Adds the entries of the file, as far as they can be true; returns where one can't, or -1. */
    private static int read(byte[] content, List<Entry> into) {
        ByteBuffer bytes = ByteBuffer.wrap(content);
        long last = -1;
        while (bytes.hasRemaining()) {
            int at = bytes.position();
            if (bytes.remaining() < ENTRY_BYTES || bytes.getShort() != VERSION) {
                return at;
            }
            Entry entry = new Entry(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
            if (entry.firstOffset() > entry.lastOffset() || entry.lastOffset() <= last) {
                return at;
            }
            last = entry.lastOffset();
            into.add(entry);
        }
        return -1;
    }

    /** Under the log's lock. The file has it after the next {@link #flush}. */
    void append(Entry entry) throws IOException {
        entries().add(entry);
    }

    /** Keeps the entries whose marker lies below {@code offset}; what a crash tore goes, too. Excludes {@link #load}, which takes no log lock. */
    synchronized void truncate(long offset) throws IOException {
        List<Entry> kept = new ArrayList<>(entries == null ? List.of() : entries);
        boolean torn = entries == null && read(readChecked(), kept) >= 0;
        int inFile = entries == null ? kept.size() : written;
        kept.removeIf(e -> e.lastOffset() >= offset);
        written = Math.min(inFile, kept.size());
        if (written < inFile || torn) {
            Disk.Handle handle = file.create();
            try {
                handle.truncate((long) written * ENTRY_BYTES);
                // At once: the next start would not know of it, and after a power cut the old end would stand again.
                handle.force();
            } finally {
                file.release();
            }
        }
        entries = new CopyOnWriteArrayList<>(kept);
    }

    /**
     * Brings what is new to disk.
     *
     * @return true when the directory must be synced, too, or a power cut could take the whole file
     */
    boolean flush() throws IOException {
        List<Entry> known = entries;
        if (known == null || known.size() == written) {
            return false;
        }
        Entry[] all = known.toArray(Entry[]::new);
        ByteBuffer bytes = encode(all, written);
        Disk.Handle handle = file.create();
        try {
            handle.write(bytes.flip(), (long) written * ENTRY_BYTES);
            handle.force();
        } finally {
            file.release();
        }
        boolean isNew = written == 0;
        written = all.length;
        return isNew;
    }

    /** The content of the file for all entries. They stay in memory, so a reader no longer depends on the file, which a move renames. */
    byte[] bytes() throws IOException {
        return encode(entries().toArray(Entry[]::new), 0).array();
    }

    private static ByteBuffer encode(Entry[] all, int from) {
        ByteBuffer bytes = ByteBuffer.allocate((all.length - from) * ENTRY_BYTES);
        for (int i = from; i < all.length; i++) {
            bytes.putShort(VERSION).putLong(all[i].producerId()).putLong(all[i].firstOffset()).putLong(all[i].lastOffset())
                    .putLong(all[i].lastStableOffset());
        }
        return bytes;
    }

    /** Adds what overlaps [from, to); true when later segments can hold nothing more of interest. */
    boolean collect(long from, long to, List<Entry> into) throws IOException {
        for (Entry entry : entries()) {
            if (entry.lastOffset() >= from && entry.firstOffset() < to) {
                into.add(entry);
            }
            if (entry.lastStableOffset() >= to) {
                return true;
            }
        }
        return false;
    }
}
