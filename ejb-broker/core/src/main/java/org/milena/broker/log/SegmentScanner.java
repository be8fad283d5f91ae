package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Walks all batches of a segment file in large reads and stops at the first that is not whole. Takes the same memory for any file: what
 * claims to be a batch may be a gigabyte of anything.
 */
final class SegmentScanner {

    private static final int CHUNK = 1 << 20;
    private static final int SECTOR = 512;
    static final long NOT = Long.MAX_VALUE;

    /** Sees one batch, of a very large one only the beginning; the buffer is the scanner's and changes afterwards. */
    @FunctionalInterface
    interface Visitor {
        void batch(ByteBuffer buffer, int at, int position, int size) throws IOException;
    }

    /** The file. */
    @FunctionalInterface
    interface Source {
        /** See {@link Disk.Handle#read}. */
        int read(ByteBuffer into, long position) throws IOException;
    }

    /** A further check of a batch's header. */
    @FunctionalInterface
    interface Rule {
        /** Null if the header passes. */
        String violation(ByteBuffer buffer, int at);
    }

    private final Source handle;
    private final Rule rule;
    private final long verifyFrom;
    private final boolean dense;
    /** As large as what there is to read, at most {@link #CHUNK}: a start opens thousands of short logs. */
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private int chunkStart;
    private long expected;
    /** Why the walk stopped, or null when it came to the end. */
    private String damage;
    private boolean cutShort;

    /**
     * @param verifyFrom checks the CRC of the batches that reach this offset, and of the first; {@link #NOT} for none
     * @param expected   offsets below this are a damage
     * @param dense      so is any gap between offsets
     */
    SegmentScanner(Disk.Handle handle, long verifyFrom, long expected, boolean dense) {
        this(handle::read, verifyFrom, expected, dense, (buffer, at) -> null);
    }

    SegmentScanner(Source handle, long verifyFrom, long expected, boolean dense, Rule rule) {
        this.handle = handle;
        this.rule = rule;
        this.verifyFrom = verifyFrom;
        this.dense = dense;
        this.expected = expected;
    }

    String damage() {
        return damage;
    }

    /** The walk stopped at a batch of which the file holds only the beginning. */
    boolean cutShort() {
        return cutShort;
    }

    /** The offset after the last batch seen. */
    long nextOffset() {
        return expected;
    }

    /** Returns the position after the last whole batch. */
    int scan(int from, int limit, Visitor visitor) throws IOException {
        return scan(from, limit, limit, visitor);
    }

    /** The same, but begins no batch at or after {@code stop}. */
    int scan(int from, int stop, int limit, Visitor visitor) throws IOException {
        chunkStart = from;
        chunk.clear().limit(0);
        int position = from;
        while (position < stop) {
            if (!fill(position, Math.min(BatchHeader.SIZE, limit - position), limit)) {
                damage = "the file is shorter than expected";
                return position;
            }
            int size = plausible(position, limit);
            if (size == 0) {
                return position;
            }
            boolean verify = verifyFrom != NOT && (position == from || BatchHeader.lastOffset(chunk, position - chunkStart) >= verifyFrom);
            if (verify && !crcMatches(position, size, limit)) {
                damage = "a batch of " + size + " bytes whose CRC does not match";
                return position;
            }
            if (!fill(position, Math.min(size, CHUNK), limit)) {
                damage = "the file is shorter than expected";
                return position;
            }
            int at = position - chunkStart;
            expected = BatchHeader.lastOffset(chunk, at) + 1;
            visitor.batch(chunk, at, position, size);
            position += size;
        }
        return position;
    }

    /** The batch's size when its header makes sense here, else 0. */
    private int plausible(int position, int limit) {
        int size = wholeSize(position, limit);
        if (size == 0) {
            return 0;
        }
        int at = position - chunkStart;
        long last = BatchHeader.lastOffset(chunk, at);
        long base = BatchHeader.baseOffset(chunk, at);
        boolean gap = dense && BatchHeader.magic(chunk, at) == 2 && base != expected;
        if (base < expected || last < base || gap) {
            damage = "a batch with offsets " + base + " to " + last + " where " + expected + (dense ? "" : " or later") + " is expected";
            return 0;
        }
        damage = rule.violation(chunk, at);
        return damage == null ? size : 0;
    }

    /** The first sound batch after the one at which the walk has stopped, or null. If the CRC of that one matches, it is skipped as a whole. */
    BatchPosition nextSoundBatch(int damaged, int limit) throws IOException {
        long claimed = fill(damaged, BatchHeader.SIZE, Math.max(damaged, limit)) ? BatchHeader.size(chunk, damaged - chunkStart) : 0;
        boolean isSizeRight = claimed >= BatchHeader.SIZE && damaged + claimed <= limit && crcMatches(damaged, (int) claimed, limit);
        for (int position = damaged + (isSizeRight ? (int) claimed : 1); position <= limit - BatchHeader.SIZE; position++) {
            if (fill(position, BatchHeader.SIZE, limit) && BatchHeader.possible(chunk, position - chunkStart)) {
                BatchPosition batch = soundBatchAt(position, limit);
                if (batch != null) {
                    return batch;
                }
            }
        }
        return null;
    }

    private BatchPosition soundBatchAt(int position, int limit) throws IOException {
        int at = position - chunkStart;
        long base = BatchHeader.baseOffset(chunk, at);
        long last = BatchHeader.lastOffset(chunk, at);
        int size = base < expected || last < base || rule.violation(chunk, at) != null ? 0 : wholeSize(position, limit);
        return size > 0 && crcMatches(position, size, limit) ? new BatchPosition(position, size, base, last) : null;
    }

    /** The size that the header claims, if the file can hold that; else 0. */
    private int wholeSize(int position, int limit) {
        int at = position - chunkStart;
        int left = limit - position;
        cutShort = left < BatchHeader.WALK_BYTES;
        if (cutShort) {
            damage = "only " + left + " bytes of a batch header";
            return 0;
        }
        int size = BatchHeader.size(chunk, at);
        byte magic = BatchHeader.magic(chunk, at);
        if (magic < 0 || magic > 2 || size < (magic == 2 ? BatchHeader.SIZE : BatchHeader.WALK_BYTES - 1)) {
            damage = "no batch header (magic " + magic + ", size " + size + ")";
            return 0;
        }
        cutShort = size > left;
        if (cutShort) {
            damage = "a batch of " + size + " bytes, of which the file holds " + left;
            return 0;
        }
        return size;
    }

    /** Of the batch whose header is in the chunk; it need not be there afterwards. */
    private boolean crcMatches(int position, int size, int limit) throws IOException {
        int at = position - chunkStart;
        boolean old = BatchHeader.magic(chunk, at) < 2;
        Checksum crc = old ? new CRC32() : new CRC32C();
        int field = old ? BatchHeader.OLD_CRC : BatchHeader.CRC;
        int claimed = chunk.getInt(at + field);
        int skipped = field + Integer.BYTES;
        for (int from = position; from < position + size; skipped = 0) {
            int bytes = Math.min(CHUNK, position + size - from);
            if (!fill(from, bytes, limit)) {
                return false;
            }
            crc.update(chunk.array(), from - chunkStart + skipped, bytes - skipped);
            from += bytes;
        }
        return (int) crc.getValue() == claimed;
    }

    /** Makes {@code bytes} from {@code position} on available in the chunk; at most {@link #CHUNK}. */
    private boolean fill(int position, int bytes, int limit) throws IOException {
        if (position >= chunkStart && position - chunkStart + bytes <= chunk.limit()) {
            return true;
        }
        int size = Math.min(CHUNK, limit - position);
        if (chunk.capacity() < size) {
            chunk = ByteBuffer.allocate(size);
        }
        chunk.clear().limit(size);
        chunkStart = position;
        handle.read(chunk, position);
        chunk.flip();
        return chunk.limit() >= bytes;
    }

    /**
     * Whether the batch that the walk stopped at shows what a power cut leaves: its header, or a whole sector of it, is zeros,
     * which is what a file system shows for blocks that it allotted and never wrote.
     */
    boolean unwritten(int position, int limit) throws IOException {
        int header = Math.min(BatchHeader.WALK_BYTES, limit - position);
        if (!fill(position, header, limit)) {
            return false;
        }
        if (zeros(position, header)) {
            return true;
        }
        long claimed = header < BatchHeader.WALK_BYTES ? 0 : BatchHeader.size(chunk, position - chunkStart);
        long end = position + Math.max(1, claimed);
        for (long sector = (position + SECTOR - 1L) / SECTOR * SECTOR; sector < end && sector + SECTOR <= limit; sector += SECTOR) {
            if (fill((int) sector, SECTOR, limit) && zeros((int) sector, SECTOR)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the batch that the walk stopped at is whole but for its size, which lies outside of its CRC: the rest of the file is
     * exactly what the CRC was made of. Then nothing was cut short, whatever the size says.
     */
    boolean wholeButForItsSize(int position, int limit) throws IOException {
        int left = limit - position;
        return left > BatchHeader.SIZE && fill(position, BatchHeader.SIZE, limit) && BatchHeader.magic(chunk, position - chunkStart) == 2
                && crcMatches(position, left, limit);
    }

    private boolean zeros(int position, int bytes) {
        for (int i = position - chunkStart; i < position - chunkStart + bytes; i++) {
            if (chunk.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether a batch with a matching CRC lies anywhere in [from, limit): then what stopped the scan is no torn tail. */
    boolean validBatchBehind(int from, int limit) throws IOException {
        String found = damage;
        boolean foundShort = cutShort;
        chunkStart = from;
        chunk.clear().limit(0);
        boolean valid = false;
        for (int position = from; !valid && position + BatchHeader.SIZE <= limit; position++) {
            if (!fill(position, BatchHeader.SIZE, limit)) {
                break;
            }
            if (BatchHeader.possible(chunk, position - chunkStart)) {
                int size = wholeSize(position, limit);
                valid = size > 0 && crcMatches(position, size, limit);
            }
        }
        damage = found;
        cutShort = foundShort;
        return valid;
    }
}
