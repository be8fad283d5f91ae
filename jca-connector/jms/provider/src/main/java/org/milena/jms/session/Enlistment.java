package org.milena.jms.session;

import jakarta.jms.JMSException;
import org.milena.client.Branch;

/** A session's part in the transactions of a transaction manager. */
public interface Enlistment {

    /** The branch in which the session works now. Null outside of a transaction, where the session's own mode applies. */
    Branch branch() throws JMSException;

    /** A request has failed. A container may need to know, because the application can hide that. */
    default void failed(JMSException failure) {
    }

    /** The session has been closed. What it has done in a branch is still committed or rolled back with that. */
    void close() throws JMSException;
}
