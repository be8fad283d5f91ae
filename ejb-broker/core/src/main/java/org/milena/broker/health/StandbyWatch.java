package org.milena.broker.health;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.SynchronousStandby;

/** Reads every ten seconds whether the metadata database has a synchronous standby. One thread at a time calls {@link #review}. */
public final class StandbyWatch {

    private static final System.Logger LOG = System.getLogger(StandbyWatch.class.getName());
    private static final int REVIEWS_BETWEEN_READS = 10;

    private final MemberStore store;
    private final Executor blocking;
    private final BooleanSupplier hasOtherBrokers;
    private volatile SynchronousStandby standby = SynchronousStandby.UNKNOWN;
    private CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
    private int reviewsUntilRead;

    public StandbyWatch(MemberStore store, Executor blocking, BooleanSupplier hasOtherBrokers) {
        this.store = store;
        this.blocking = blocking;
        this.hasOtherBrokers = hasOtherBrokers;
    }

    /** While the database fails, this is the last result. */
    SynchronousStandby standby() {
        return standby;
    }

    /** Called about once a second. No I/O. */
    public void review() {
        if (!hasOtherBrokers.getAsBoolean()) {
            standby = SynchronousStandby.UNKNOWN;
        } else if (read.isDone() && --reviewsUntilRead <= 0) {
            reviewsUntilRead = REVIEWS_BETWEEN_READS;
            read = CompletableFuture.runAsync(this::read, blocking);
        }
    }

    private void read() {
        SynchronousStandby before = standby;
        try {
            standby = store.standby();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The standbys of the metadata database cannot be read", e);
        }
        if (before == SynchronousStandby.PRESENT && standby == SynchronousStandby.MISSING) {
            LOG.log(Level.WARNING, "The metadata database has lost its synchronous standby, so it may not survive the next failure. Restore one");
        } else if (before == SynchronousStandby.MISSING && standby == SynchronousStandby.PRESENT) {
            LOG.log(Level.INFO, "The metadata database has a synchronous standby");
        }
    }
}
