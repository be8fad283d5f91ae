package org.milena.sql.common;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;

/** Names the threads of the application server's managed factory. */
public record Threads(ThreadFactory factory) {

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(60);

    public ThreadFactory named(String name) {
        return task -> {
            Thread thread = factory.newThread(task);
            thread.setName("milena-sql-" + name);
            return thread;
        };
    }

    public Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }

    /** Waits for a thread that has been told to end. */
    public static void join(Thread thread) {
        boolean interrupted = Thread.interrupted();
        try {
            thread.join(JOIN_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        } else if (thread.isAlive()) {
            System.getLogger(Threads.class.getName()).log(Level.WARNING, "The thread " + thread.getName() + " has not ended within a minute.");
        }
    }
}
