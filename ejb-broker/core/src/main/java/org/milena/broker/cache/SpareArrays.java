package org.milena.broker.cache;

import java.util.ArrayDeque;
import java.util.Deque;

/** The arrays of finished downloads, for the next ones. A new array would be zeroed, and so large that it soon causes a collection. Thread-safe. */
final class SpareArrays {

    /** Holds a chunk of the usual size. With its header, it fills whole regions of G1. */
    static final int ARRAY_BYTES = (4 << 20) - 64;
    /** As many as one reader's read-ahead loads at once. */
    private static final int MAX_SPARES = 8;

    private final Deque<byte[]> spares = new ArrayDeque<>();
    private boolean isUsed;

    /** Returns an array of this length, or of up to twice that, with any content. */
    byte[] take(int length) {
        if (length <= ARRAY_BYTES / 2 || length > ARRAY_BYTES) {
            return new byte[length];
        }
        byte[] spare;
        synchronized (this) {
            isUsed = true;
            spare = spares.poll();
        }
        return spare != null ? spare : new byte[ARRAY_BYTES];
    }

    /** Nothing may use the array afterwards. */
    synchronized void giveBack(byte[] array) {
        if (array.length == ARRAY_BYTES && spares.size() < MAX_SPARES) {
            spares.push(array);
        }
    }

    /** Drops the spares if none was wanted since the last call. */
    synchronized void dropIfUnused() {
        if (!isUsed) {
            spares.clear();
        }
        isUsed = false;
    }
}
