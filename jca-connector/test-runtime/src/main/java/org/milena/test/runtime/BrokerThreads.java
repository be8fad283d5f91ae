package org.milena.test.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;

/** Creates the threads of one broker. They are daemons, so that a broker that is never closed does not keep the JVM alive. */
final class BrokerThreads implements ThreadFactory {

    private static final long JOIN_MS = 10_000;

    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = new Thread(null, task, "milena-test", 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(BrokerThreads.class.getClassLoader());
        threads.removeIf(old -> old.getState() == Thread.State.TERMINATED);
        threads.add(thread);
        return thread;
    }

    /** Waits for the threads of a closed broker. A pool reports its termination just before its last thread ends. */
    void join() {
        try {
            for (Thread thread : threads) {
                thread.join(JOIN_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
