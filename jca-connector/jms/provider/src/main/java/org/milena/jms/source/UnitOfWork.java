package org.milena.jms.source;

import jakarta.jms.JMSException;

/** Identifies what settles the messages that a consumer receives now: a global transaction, or else its session. */
@FunctionalInterface
public interface UnitOfWork {

    /** The result is only compared by identity. */
    Object current() throws JMSException;
}
