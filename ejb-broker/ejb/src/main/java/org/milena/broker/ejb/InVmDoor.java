package org.milena.broker.ejb;

import java.lang.System.Logger.Level;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Where other deployments of this server find the broker: a function of JDK types, bound in JNDI while the broker runs (decision 6). */
final class InVmDoor {

    static final String NAME = "java:global/milena/broker";

    private static final System.Logger LOG = System.getLogger(InVmDoor.class.getName());

    private final String name;
    private final String remedy;
    private Object bound;

    InVmDoor() {
        this(NAME, "connectors in this server must use bootstrapServers");
    }

    /** @param remedy what the other deployments must do if the name cannot be bound */
    InVmDoor(String name, String remedy) {
        this.name = name;
        this.remedy = remedy;
    }

    /** Without it other deployments need a socket: told, but no reason not to start. */
    void open(Object access) {
        try {
            new InitialContext().rebind(name, access);
            bound = access;
        } catch (NamingException e) {
            LOG.log(Level.WARNING, "Milena can''t be bound to {0}: {1}: {2}", name, remedy, e.toString());
        }
    }

    /** WildFly takes back what a deployment has bound before it destroys the deployment's beans, and says of an unbind then that it failed. */
    void close() {
        if (bound == null) {
            return;
        }
        try {
            new InitialContext().unbind(name);
        } catch (NamingException e) {
            if (isBound()) {
                LOG.log(Level.WARNING, "{0} can''t be unbound: {1}", name, e.toString());
            }
        }
        bound = null;
    }

    private boolean isBound() {
        try {
            return new InitialContext().lookup(name) == bound;
        } catch (NamingException e) {
            return false;
        }
    }
}
