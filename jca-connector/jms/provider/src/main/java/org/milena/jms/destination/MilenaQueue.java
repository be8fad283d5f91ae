package org.milena.jms.destination;

import jakarta.jms.Queue;

/** A queue, by its name. It is also a JavaBean, for containers that configure it. */
public class MilenaQueue extends MilenaDestination implements Queue {

    private static final long serialVersionUID = 1L;

    public MilenaQueue() {
        super(null);
    }

    public MilenaQueue(String name) {
        super(name);
    }

    @Override
    public String getQueueName() {
        return name();
    }

    public String getName() {
        return name();
    }

    public void setName(String name) {
        rename(name);
    }
}
