package org.milena.broker.log;

/** Flushes for simulations, which have no thread to give to the flushers. */
public final class Flushes {

    private Flushes() {
    }

    /** Serves all who wait for a flush now. */
    public static void serve(LogManager logs) {
        logs.directories().forEach(directory -> {
            while (((FileLogDirectory) directory).groupCommit().serveWaiting()) {
                // one log after the other
            }
        });
    }
}
