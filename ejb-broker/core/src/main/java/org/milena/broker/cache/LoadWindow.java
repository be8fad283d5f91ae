package org.milena.broker.cache;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Bounds the heap of the remote chunks that are being loaded or wait for a store. A load that does not fit starts when earlier ones have left, so
 * that readers with a long read-ahead cannot load faster than the cache stores. Thread-safe.
 */
final class LoadWindow {

    /** Sixteen chunks of the usual size, which is more than the default number of threads that read from the bucket. */
    static final long MAX_BYTES = 64 << 20;

    private record Waiting(int bytes, Runnable start) {
    }

    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long bytes;
    /** Whether a thread is starting loads. It prevents a recursion through loads that end immediately. */
    private boolean isStarting;

    /** Runs {@code start}, which must not throw, as soon as there is room. A load that is larger than the window runs alone. */
    void enter(int loadBytes, Runnable start) {
        synchronized (this) {
            waiting.add(new Waiting(loadBytes, start));
        }
        startWaiting();
    }

    /** Must be called once for each load that has started, and without holding a lock. */
    void leave(int loadBytes) {
        synchronized (this) {
            bytes -= loadBytes;
        }
        startWaiting();
    }

    private void startWaiting() {
        for (Waiting next = admit(false); next != null; next = admit(true)) {
            next.start().run();
        }
    }

    private synchronized Waiting admit(boolean isStarter) {
        if (isStarting && !isStarter) {
            return null;
        }
        Waiting next = waiting.peek();
        isStarting = next != null && (bytes == 0 || bytes + next.bytes() <= MAX_BYTES);
        if (!isStarting) {
            return null;
        }
        bytes += next.bytes();
        return waiting.poll();
    }
}
