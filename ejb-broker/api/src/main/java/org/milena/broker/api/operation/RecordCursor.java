package org.milena.broker.api.operation;

import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/** Returns records in offset order, and holds only a few megabytes of them at a time. No part of a record is truncated. Not thread-safe. */
public interface RecordCursor extends AutoCloseable {

    /**
     * Returns the next record, or null after the last. It blocks while more are read, so it must not be called in the callback of an operation.
     *
     * @throws OperationException if the remaining records cannot be read. All later calls throw too
     */
    StoredRecord next();

    @Override
    void close();
}
