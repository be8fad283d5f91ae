package org.milena.jms.destination;

import jakarta.jms.TemporaryTopic;

/** A temporary topic. */
public final class MilenaTemporaryTopic extends TemporaryDestination implements TemporaryTopic {

    private static final long serialVersionUID = 1L;

    /** @param owner null unless it was created by a connection that is open */
    public MilenaTemporaryTopic(String name, Owner owner) {
        super(name, owner);
    }

    @Override
    public String getTopicName() {
        return name();
    }
}
