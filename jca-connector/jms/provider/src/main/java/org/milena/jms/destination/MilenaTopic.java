package org.milena.jms.destination;

import jakarta.jms.Topic;

/** A topic, by its name. It is also a JavaBean, for containers that configure it. */
public class MilenaTopic extends MilenaDestination implements Topic {

    private static final long serialVersionUID = 1L;

    public MilenaTopic() {
        super(null);
    }

    public MilenaTopic(String name) {
        super(name);
    }

    @Override
    public String getTopicName() {
        return name();
    }

    public String getName() {
        return name();
    }

    public void setName(String name) {
        rename(name);
    }
}
