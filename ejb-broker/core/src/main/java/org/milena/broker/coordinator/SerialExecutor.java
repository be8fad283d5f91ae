package org.milena.broker.coordinator;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/** Runs tasks one at a time and in order, on the threads of another executor. */
public final class SerialExecutor implements Executor {

    private static final System.Logger LOG = System.getLogger(SerialExecutor.class.getName());

    /** So many tasks run in a row, before the thread is given back: shards share threads. */
    private static final int TURN = 64;

    /** A task that the thread that submitted it may run. */
    private record Direct(Runnable task, Thread submitter) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private final Executor threads;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean running;

    public SerialExecutor(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        if (enqueue(task)) {
            start();
        }
    }

    /**
     * Like {@link #execute}, but the calling thread runs the task itself if no other is running or queued, which saves waking a thread. It also
     * runs the tasks that this one submits in the same way, but never those of other threads. For short tasks only.
     */
    void executeDirectly(Runnable task) {
        if (enqueue(new Direct(task, Thread.currentThread()))) {
            drain(Thread.currentThread());
        }
    }

    /** Returns whether the caller must have the queue drained. */
    private boolean enqueue(Runnable task) {
        synchronized (tasks) {
            tasks.add(task);
            boolean wasIdle = !running;
            running = true;
            return wasIdle;
        }
    }

    private void start() {
        try {
            threads.execute(() -> drain(null));
        } catch (RuntimeException refused) {
            // The server takes its threads back: nothing will run any more, and nothing should pile up.
            synchronized (tasks) {
                tasks.clear();
                running = false;
            }
            throw refused;
        } catch (Error e) {
            LOG.log(System.Logger.Level.ERROR, "Cannot start a thread for a coordinator's tasks. They stay queued until the next task is submitted",
                    e);
            synchronized (tasks) {
                running = false;
            }
        }
    }

    /** @param submitter the thread whose direct tasks are run, up to the first other task; null for all tasks */
    private void drain(Thread submitter) {
        for (int i = 0; i < TURN; i++) {
            Runnable task;
            synchronized (tasks) {
                task = tasks.peek();
                if (task == null) {
                    running = false;
                    return;
                }
                if (submitter != null && !(task instanceof Direct direct && direct.submitter() == submitter)) {
                    break;
                }
                tasks.remove();
            }
            try {
                task.run();
            } catch (RuntimeException | Error e) { // else everything behind it would wait for ever
                report(e);
            }
        }
        start();
    }

    private static void report(Throwable error) {
        try {
            LOG.log(System.Logger.Level.ERROR, "A coordinator's task failed", error);
        } catch (RuntimeException | Error e) {
            // there is no memory to say so, either
        }
    }
}
