package org.milena.jms.destination;

import jakarta.jms.TemporaryQueue;

/** A temporary queue. */
public final class MilenaTemporaryQueue extends TemporaryDestination implements TemporaryQueue {

    private static final long serialVersionUID = 1L;

    /** @param owner null unless it was created by a connection that is open */
    public MilenaTemporaryQueue(String name, Owner owner) {
        super(name, owner);
    }

    @Override
    public String getQueueName() {
        return name();
    }
}
