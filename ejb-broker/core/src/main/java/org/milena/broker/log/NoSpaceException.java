package org.milena.broker.log;

import org.apache.kafka.common.errors.KafkaStorageException;

/**
 * Thrown when an operation was not performed because a log directory is full. Clients receive the retriable error KAFKA_STORAGE_ERROR with this
 * message. The directory stays online.
 */
public final class NoSpaceException extends KafkaStorageException {

    private static final long serialVersionUID = 1;

    public NoSpaceException(String message, Throwable cause) {
        super(message, cause);
    }
}
