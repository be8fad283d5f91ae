package org.milena.broker.log;

import org.apache.kafka.common.errors.KafkaStorageException;

/** Records that are only in remote storage cannot be read now. Clients get KAFKA_STORAGE_ERROR, which they retry; the log directory stays online. */
public class RemoteReadException extends KafkaStorageException {

    private static final long serialVersionUID = 1L;

    public RemoteReadException(String message) {
        super(message);
    }
}
