package org.milena.broker.remote;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.LongSupplier;
import org.milena.broker.time.BrokerClock;

/**
 * Recognizes the readers of one remote log who continue where they have stopped, and says how far to download ahead of them. The distance grows with
 * what a reader has read, so that one page of the console or one look-up costs one chunk. Thread-safe.
 */
final class ReadAhead {

    /** Enough for several hundred MB/s from a bucket that takes 50 ms to respond. */
    private static final long MAX_BYTES = 32 << 20;
    private static final int GROWTH = 4;
    private static final int MAX_READERS = 32;
    private static final long IDLE_MS = 10_000;

    /**
     * A reader's last read.
     *
     * @param bytesBefore what it has read without a jump before that
     */
    private record Position(long offset, long nextOffset, int bytes, long bytesBefore, long readMs) {

        /** A share group reads more than it delivers, so it continues inside its last read. */
        long bytesUpTo(long next) {
            return bytesBefore + (long) ((double) bytes * (next - offset) / (nextOffset - offset));
        }
    }

    private final LongSupplier budgetPerReader;
    private final BrokerClock clock;
    private final Deque<Position> readers = new ArrayDeque<>(0);

    /** @param budgetPerReader the bytes of the cache that each reader of this broker may fill in advance */
    ReadAhead(LongSupplier budgetPerReader, BrokerClock clock) {
        this.budgetPerReader = budgetPerReader;
        this.clock = clock;
    }

    /** Records a read that has returned batches, and returns how many bytes after it to download. */
    synchronized long afterRead(long offset, long nextOffset, int bytes) {
        long before = 0;
        for (Iterator<Position> each = readers.iterator(); each.hasNext();) {
            Position last = each.next();
            if (last.offset() <= offset && offset <= last.nextOffset()) {
                before = last.bytesUpTo(offset);
                each.remove();
                break;
            }
        }
        readers.addFirst(new Position(offset, nextOffset, bytes, before, clock.monotonicMillis()));
        if (readers.size() > MAX_READERS) {
            readers.removeLast();
        }
        long budget = budgetPerReader.getAsLong();
        return budget < SegmentIndex.CHUNK_BYTES ? 0 : Math.min(Math.min(MAX_BYTES, budget), GROWTH * before);
    }

    /** How many have read recently. */
    synchronized int activeReaders() {
        readers.removeIf(reader -> clock.monotonicMillis() - reader.readMs() > IDLE_MS);
        return readers.size();
    }
}
