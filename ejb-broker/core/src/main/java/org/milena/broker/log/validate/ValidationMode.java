package org.milena.broker.log.validate;

/** Selects the checks that {@link RecordValidator} applies to a batch. */
public enum ValidationMode {
    /** All checks apply. */
    CLIENT,
    /** The checks that only concern clients are skipped. Control batches are refused. */
    COORDINATOR,
    /** The batch may be a control batch, and is never refused for its size. */
    TRANSACTION_MARKER,
    /** The batches keep their offsets and leader epochs, which must continue the log. */
    REPLICATION
}
