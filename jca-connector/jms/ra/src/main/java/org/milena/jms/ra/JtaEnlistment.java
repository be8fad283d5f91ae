package org.milena.jms.ra;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import org.milena.client.Branch;
import org.milena.connector.ra.BranchClient;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.session.ConnectionOptions;
import org.milena.jms.session.Enlistment;

/**
 * Puts the sessions of one connection into the JTA transactions of their callers, whenever they were created.
 *
 * @param honoursModes false to make every session acknowledge automatically outside of JTA. Artemis and OpenMQ ignore the argument
 *                     {@code transacted} there, so existing code may pass true and never commit
 */
record JtaEnlistment(BranchClient client, boolean honoursModes) implements ConnectionOptions.Container, Enlistment {

    @Override
    public Enlistment enlist() {
        return this;
    }

    @Override
    public int sessionMode(int requested) {
        return honoursModes || requested == Session.DUPS_OK_ACKNOWLEDGE ? requested : Session.AUTO_ACKNOWLEDGE;
    }

    @Override
    public Branch branch() throws JMSException {
        try {
            return client.branch();
        } catch (ResourceException e) {
            throw failure("The session cannot take part in the JTA transaction", e);
        }
    }

    /** Servers wrap the reason in exceptions of their own. */
    static JMSException failure(String event, ResourceException cause) {
        String reason = cause.getMessage();
        for (Throwable each = cause.getCause(); each != null; each = each.getCause()) {
            reason = each.getMessage() == null ? reason : each.getMessage();
        }
        return JmsErrors.caused(new JMSException(event + ": " + reason), cause);
    }

    @Override
    public void failed(JMSException failure) {
        client.failed(failure);
    }

    @Override
    public void close() {
        // A session holds no pooled connection.
    }
}
