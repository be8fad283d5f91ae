package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.apache.kafka.common.network.TransferableChannel;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.milena.broker.log.PrefixChecksums.Prefix;

/** A {@link LogRead} over a part of one segment file. The file is acquired at construction, so it can't vanish before it is sent. */
final class SegmentRead implements LogRead {

    /** How much of the file is read again after a failed send: what Linux's sendfile reads in one step. */
    private static final int PROBE_BYTES = 64 * 1024;

    /** A segment's beginning of this size is checked for a copy without the scrub. */
    private static final int QUICK_CHECK_BYTES = 1 << 20;

    private final LogIntegrity integrity;
    private final LogSegment segment;
    private final LogFile file;
    private final SegmentBytes content;
    private final Disk.Handle handle;
    private final int from;
    private final int length;
    private final long startOffset;
    /** Bytes of the segment that were there to be read: a batch begins behind the range if there are more. */
    private final int available;
    /** Where the range ends when it holds all of these. */
    private final long availableTo;
    private final boolean more;
    private boolean released;

    /**
     * An empty range.
     *
     * @param more see {@link #more}
     */
    SegmentRead(long offset, boolean more) {
        this.integrity = null;
        this.segment = null;
        this.file = null;
        this.content = null;
        this.handle = null;
        this.from = 0;
        this.length = 0;
        this.startOffset = offset;
        this.available = 0;
        this.availableTo = offset;
        this.more = more;
        this.released = true;
    }

    /**
     * @param available   position behind the last batch of the segment below the read's bound
     * @param availableTo offset of that: the bound, or the next segment's first
     * @param more        see {@link #more}
     */
    SegmentRead(LogIntegrity integrity, LogSegment segment, int from, int length, long startOffset, int available, long availableTo, boolean more)
            throws IOException {
        this.integrity = integrity;
        this.segment = segment;
        this.file = segment.log();
        this.content = segment.content();
        this.handle = file.acquire();
        this.from = from;
        this.length = length;
        this.startOffset = startOffset;
        this.available = available;
        this.availableTo = availableTo;
        this.more = more;
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public long endOffset(long bound) throws IOException {
        if (length == 0 || from + length >= available) {
            return Math.min(bound, availableTo);
        }
        ensureHeld();
        ByteBuffer next = ByteBuffer.allocate(BatchHeader.SIZE);
        content.read(handle, next, from + length, content.fetchHeaderUse());
        // The base offset of a batch of magic 2; of an older one, which has no transactions, its last.
        return Math.min(bound, BatchHeader.baseOffset(next, 0));
    }

    @Override
    public int sizeInBytes() {
        return length;
    }

    @Override
    public boolean more() {
        return more;
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        int wanted = (int) Math.min(into.remaining(), length - position);
        if (wanted <= 0) {
            return 0;
        }
        ensureHeld();
        int limit = into.limit();
        into.limit(into.position() + wanted);
        try {
            int read = content.read(handle, into, from + (int) position, LogCache.Use.COPY);
            if (read < wanted) {
                file.suspect();
            }
            return read;
        } catch (IOException e) {
            file.suspect();
            throw e;
        } finally {
            into.limit(limit);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        long wanted = Math.min(count, length - position);
        if (wanted <= 0) {
            return 0;
        }
        ensureHeld();
        long sent;
        try {
            sent = content.transferTo(handle, from + (int) position, wanted, target);
        } catch (IOException e) {
            suspectIfUnreadable(from + position, wanted);
            throw e;
        }
        if (sent == 0 && handle.size() < from + (long) length) {
            file.suspect();
            // Else whoever sends would take it for a target that is full, and try for ever.
            throw new IOException("Segment " + file + " ends before position " + (from + (long) length) + ", where a batch was expected to end");
        }
        return sent;
    }

    /** A failed send does not tell whether the socket or the disk has failed, and a disconnect must not cost a check of the whole segment. */
    private void suspectIfUnreadable(long position, long bytes) {
        try {
            handle.read(ByteBuffer.allocate((int) Math.min(bytes, PROBE_BYTES)), position);
        } catch (IOException e) {
            file.suspect();
        }
    }

    @Override
    public void verify() {
        verify(0, length, startOffset);
    }

    @Override
    public void verify(int position, int bytes, long offset) {
        if (bytes == 0) {
            return;
        }
        SegmentCheck.Rules rules = integrity.rules(segment);
        scan(new SegmentScanner(handle::read, 0, position == 0 ? startOffset : offset, rules.isDense(), rules), from + position, bytes);
    }

    /** Returns what the batches add to the segment's checksum. */
    private long scan(SegmentScanner scanner, int start, int bytes) {
        ensureHeld();
        long[] checksum = {0};
        try {
            int sound = scanner.scan(start, start + bytes, (batch, at, position, size) -> checksum[0] += SegmentChecksums.ofBatch(batch, at));
            if (sound < start + bytes) {
                throw file.damaged(sound, scanner.damage());
            }
        } catch (IOException e) {
            throw file.unreadable(start, e);
        }
        return checksum[0];
    }

    @Override
    public void verifyForCopy() {
        if (!isComparable()) {
            verify();
            return;
        }
        int end = from + length;
        Prefix start = segment.prefixes().startFor(from);
        Prefix stop = start.size() >= end ? start : prefixWithRange();
        verify(0, Math.max(0, Math.min(start.size(), end) - from), startOffset);
        SegmentScanner scanner = new SegmentScanner(handle::read, 0, segment.baseOffset(), false, integrity.rules(segment));
        if (start.checksum() + scan(scanner, start.size(), stop.size() - start.size()) != stop.checksum()) {
            segment.prefixes().clear(); // They may come from a recovery that has read the wrong batch.
            throw file.damaged(start.size(), "its batches are valid, but not those that were written");
        }
        segment.prefixes().noteCopy(end, stop);
    }

    /** The sound batches of a damaged segment must remain available, because other replicas may need them for their own repair. */
    private boolean isComparable() {
        return length > 0 && segment.checksum() != SegmentChecksums.UNKNOWN && segment.damage().isEmpty();
    }

    private Prefix prefixWithRange() {
        Prefix known = segment.prefixes().ceiling(from + length);
        return known != null ? known : integrity.whole(segment);
    }

    @Override
    public boolean prepareCopy() {
        if (!isComparable() || segment.prefixes().isComplete() || segment.prefixes().startFor(from).size() > 0
                || prefixWithRange().size() - length <= QUICK_CHECK_BYTES) {
            return true;
        }
        integrity.scrubSoon(segment);
        return false;
    }

    @Override
    public boolean isCold() {
        return length > 0 && integrity.isCold(startOffset);
    }

    /** Whether this read holds a file that is not in the given directory of its log. */
    boolean isOutside(Path directory) {
        return file != null && !file.path().startsWith(directory);
    }

    private void ensureHeld() {
        if (released) {
            throw new IllegalStateException("This read has been released");
        }
    }

    @Override
    public void release() {
        if (!released) {
            released = true;
            file.release();
        }
    }

    @Override
    public RecordsSend<SegmentRead> toSend() {
        return new RecordsSend<>(this, length) {
            @Override
            protected int writeTo(TransferableChannel channel, int previouslyWritten, int remaining) throws IOException {
                return (int) records().transferTo(previouslyWritten, remaining, channel);
            }
        };
    }
}
