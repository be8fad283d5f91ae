package org.milena.broker.log;

/**
 * Reports whether this broker's machine crashed, in which case acknowledged records may not have reached the disk. That state persists across any
 * number of restarts, until a controller has learned of it.
 */
public interface LastShutdown {

    /** Returns true if no records can have been lost: the broker shut down cleanly, or only its process was terminated. */
    boolean isIntact();

    /** Records that a controller has handled the possible data loss. The logs then count as intact, so that later controllers trust them. */
    void markReported();

    /** Returns the record of which incarnation last used each log directory. */
    IncarnationMarks incarnations();
}
