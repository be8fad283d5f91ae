package org.milena.broker.housekeeping;

import java.util.concurrent.Semaphore;

/** A fair semaphore that limits the number of concurrent compactions. The number of permits may be changed while some are held. */
final class CompactionPermits extends Semaphore {

    private static final long serialVersionUID = 1L;

    private int total;

    CompactionPermits() {
        super(0, true);
    }

    /** Sets the number of permits. If more than that are held, no permit is granted until enough have been released. */
    synchronized void resize(int newTotal) {
        if (newTotal > total) {
            release(newTotal - total);
        } else {
            reducePermits(total - newTotal);
        }
        total = newTotal;
    }
}
