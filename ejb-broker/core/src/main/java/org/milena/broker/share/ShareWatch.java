package org.milena.broker.share;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.RemoteReadException;
import org.milena.protocol.selector.Selector;

/** Waits among the fetches of a share-partition until a fetch with its selector would get a record. It keeps none. Thread-safe; no method blocks. */
public final class ShareWatch {

    private static final Logger LOG = System.getLogger(ShareWatch.class.getName());

    private static final int READ_BYTES = 256 << 10;

    private final SharePartition share;
    private final Fetcher fetcher;
    private final Consumer<Errors> onEnd;
    private final Runnable wake = this::check;
    private final AtomicBoolean ended = new AtomicBoolean();

    /**
     * @param selector null for none
     * @param onEnd    called at most once, on any thread: with NONE if there is a record
     */
    public ShareWatch(SharePartition share, Selector selector, Consumer<Errors> onEnd) {
        this.share = share;
        this.fetcher = new Fetcher(Uuid.randomUuid().toString(), selector, null);
        this.onEnd = onEnd;
    }

    /** Begins the watch. */
    public void check() {
        if (share.isClosed()) {
            end(Errors.forException(share.closeReason()));
        } else if (!ended.get() && share.hasRecordsOrWait(fetcher, wake)) {
            readSoon();
        } else if (ended.get()) {
            release();
        }
    }

    private void readSoon() {
        try {
            share.partition().executeRead(this::read);
        } catch (RejectedExecutionException e) { // The log directory has been closed.
            end(Errors.NOT_LEADER_OR_FOLLOWER);
        }
    }

    private void read() {
        try {
            AcquiredBatches batches = ended.get() ? null : share.read(Acquisition.onTrial(fetcher), READ_BYTES, true);
            if (batches == null) {
                check();
            } else {
                batches.release();
                end(Errors.NONE);
            }
        } catch (RemoteReadException e) { // A fetch waits for the download, or reports why it fails.
            end(Errors.NONE);
        } catch (RuntimeException | Error e) {
            LOG.log(e instanceof ApiException ? Level.DEBUG : Level.ERROR, "Watching " + share + " failed", e);
            end(Errors.forException(e));
        }
    }

    private void end(Errors outcome) {
        if (ended.compareAndSet(false, true)) {
            onEnd.accept(outcome);
        }
        release();
    }

    public void cancel() {
        ended.set(true);
        release();
    }

    private void release() {
        share.stopWaiting(wake);
        if (fetcher.selector() != null) {
            share.releaseAll(fetcher.member()); // drops the selector's cursor
        }
    }
}
