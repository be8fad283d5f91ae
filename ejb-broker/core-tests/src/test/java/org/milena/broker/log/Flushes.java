package org.milena.broker.log;

/** Runs flushes on the calling thread, for simulations, which have no flusher threads. */
public final class Flushes {

    private Flushes() {
    }

    /** Completes all pending flush requests. */
    public static void runPending(LogManager logs) {
        logs.directories().forEach(directory -> {
            while (((FileLogDirectory) directory).groupCommit().serveWaiting()) {
                // each call flushes one log
            }
        });
    }
}
