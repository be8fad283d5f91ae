package org.milena.broker.objects;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One call of a {@link BlockingStore}, as its thread and its watchdog see it. A call is aborted when it is too slow or the store is closed. Its
 * thread is never interrupted, because that would close the log's file channel from which an upload is reading.
 */
public final class StoreCall {

    /** What a call must transfer in each period of its timeout. A server that trickles is as useless as one that is silent. */
    static final int MIN_PROGRESS_BYTES = 256 << 10;

    private final AtomicLong progress = new AtomicLong();
    private volatile boolean aborted;
    private volatile Runnable onAbort;

    /** @throws IOException if the call was aborted */
    public void transferred(long bytes) throws IOException {
        if (aborted) {
            throw new IOException("The call was aborted");
        }
        progress.addAndGet(bytes);
    }

    /** Reports a finished step of a long call, such as a page of a listing. */
    public void advanced() throws IOException {
        transferred(MIN_PROGRESS_BYTES);
    }

    /** Sets what unblocks the call's thread, or null. The action must not block, and may run more than once. */
    public void onAbort(Runnable action) {
        onAbort = action;
        if (aborted && action != null) {
            action.run();
        }
    }

    public boolean isAborted() {
        return aborted;
    }

    void abort() {
        aborted = true;
        Runnable action = onAbort;
        if (action != null) {
            action.run();
        }
    }

    /** Whether the call has made enough progress since this was last asked. */
    boolean hasProgressed() {
        return progress.getAndSet(0) >= MIN_PROGRESS_BYTES;
    }
}
