package org.milena.broker.log;

/**
 * Reports whether this broker's machine crashed, in which case acknowledged records may not have reached the disk. A crash is remembered across any
 * number of restarts, until it has been reported to a controller.
 */
public interface LastShutdown {

    /** Returns true if no records can have been lost: the broker shut down cleanly, or only its process was terminated. */
    boolean isIntact();

    /** The logs have shown a loss, which counts like a crash of the machine. */
    void markLoss();

    /** Records that a controller has handled the possible data loss. The logs then count as intact, so that later controllers trust them. */
    void markReported();

    /** Returns the marker files that record which incarnation (one run of this broker, from start to stop) last used each log directory. */
    IncarnationMarks incarnations();
}
