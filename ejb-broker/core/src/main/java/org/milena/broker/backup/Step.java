package org.milena.broker.backup;

/** The requests of a round, in their order. The ordinal is sent. */
enum Step {
    /** Brings a leader its {@link Plan}s, and shows that it responds before any commit has to wait. */
    PREPARE,
    /** Holds and notes the high watermarks, at most for the given time. */
    HOLD,
    /** Ends the hold, and returns whether it has lasted until now. */
    RELEASE,
    /** Starts the upload for a chain or, when it is repeated, asks for its {@link Upload}. */
    UPLOAD
}
