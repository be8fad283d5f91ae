package org.milena.jms.session;

import jakarta.jms.JMSException;
import org.milena.jms.message.ObjectFilter;

/**
 * How a factory sets up a connection.
 *
 * @param clientId  null unless the administrator has set one
 * @param container null outside of an application server
 */
public record ConnectionOptions(Domain domain, String clientId, ObjectFilter filter, Container container) {

    /** An application server. Its connections share a configured client id, and have no message listeners. */
    @FunctionalInterface
    public interface Container {

        /** Called for each new session, on the application's thread. */
        Enlistment enlist() throws JMSException;

        /** The mode that a new session has outside of JTA transactions. A server may disregard the one that the application asks for. */
        default int sessionMode(int requested) {
            return requested;
        }
    }
}
