package org.milena.broker.platform;

import java.lang.System.Logger.Level;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.housekeeping.WatchedPool;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Scheduler;

/** Named threads from one thread factory. */
final class JvmThreads implements Threads {

    private static final System.Logger LOG = System.getLogger(JvmThreads.class.getName());

    private final ThreadFactory factory;
    private final BrokerClock clock;

    JvmThreads(ThreadFactory factory, BrokerClock clock) {
        this.factory = factory;
        this.clock = clock;
    }

    @Override
    public ThreadFactory factory(String name) {
        return task -> {
            Thread thread = factory.newThread(task);
            thread.setName("milena-" + name);
            return thread;
        };
    }

    @Override
    public ExecutorService pool(String name, int size) {
        return Executors.newFixedThreadPool(size, factory(name));
    }

    @Override
    public ExecutorService watchedPool(String name, int size, Pulse pulse) {
        WatchedPool pool = new WatchedPool(size, factory(name), clock);
        pulse.watch("a " + name + " thread", pool::longestTaskNanos);
        return pool;
    }

    @Override
    public Scheduler scheduler(String name) {
        return new SchedulerThread(factory(name));
    }

    /** Logs the failures of tasks, which the JDK's scheduler would keep in futures that are never read. */
    private static final class SchedulerThread extends ScheduledThreadPoolExecutor implements Scheduler {

        SchedulerThread(ThreadFactory factory) {
            super(1, factory, new ThreadPoolExecutor.DiscardPolicy());
            setRemoveOnCancelPolicy(true);
            setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        }

        @Override
        public void execute(Runnable task) {
            schedule(0, task);
        }

        @Override
        public Task schedule(long delayMs, Runnable action) {
            Future<?> scheduled = schedule(() -> run(action), delayMs, TimeUnit.MILLISECONDS);
            return () -> scheduled.cancel(false);
        }

        private static void run(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                LOG.log(Level.ERROR, "A background task of thread " + Thread.currentThread().getName() + " failed", e);
            }
        }
    }
}
