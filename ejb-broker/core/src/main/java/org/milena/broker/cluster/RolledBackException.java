package org.milena.broker.cluster;

import org.apache.kafka.common.errors.StaleBrokerEpochException;

/** This process was restored from a snapshot of its memory, and its incarnation is over. The message is for the operator. */
public final class RolledBackException extends StaleBrokerEpochException {

    private static final long serialVersionUID = 1L;

    RolledBackException(String message) {
        super(message);
    }
}
