package org.milena.jms.message;

import jakarta.jms.JMSException;

/** What {@link jakarta.jms.Message#acknowledge} does for a received message. */
@FunctionalInterface
public interface Acknowledger {

    void acknowledge() throws JMSException;
}
