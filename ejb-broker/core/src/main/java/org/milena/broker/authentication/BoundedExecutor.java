package org.milena.broker.authentication;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/** Limits the tasks that wait for a pool. A login's task outlives its connection, so the limit on connections does not bound them. Thread-safe. */
public final class BoundedExecutor implements Executor {

    private final Executor pool;
    private final Semaphore permits;

    public BoundedExecutor(Executor pool, int maxTasks) {
        this.pool = pool;
        this.permits = new Semaphore(maxTasks);
    }

    /** @throws RejectedExecutionException the limit is reached, or the pool has stopped */
    @Override
    public void execute(Runnable task) {
        if (!permits.tryAcquire()) {
            throw new RejectedExecutionException("too many logins are waiting");
        }
        pool.execute(() -> {
            try {
                task.run();
            } finally {
                permits.release();
            }
        });
    }
}
