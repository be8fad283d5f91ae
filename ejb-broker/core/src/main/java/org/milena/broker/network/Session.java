package org.milena.broker.network;

import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Principal;

/** The identity of the other end of a connection. Changed on the connection's event loop, and read by any thread. */
final class Session {

    private final Authorizer authorizer;
    private volatile Authorization authorization;
    private volatile int broker = -1;
    private volatile boolean encrypted;

    Session(Authorizer authorizer, Principal principal) {
        this.authorizer = authorizer;
        this.authorization = new Authorization(authorizer, principal);
    }

    Authorization authorization() {
        return authorization;
    }

    /** The broker of this cluster that has proved to be at the other end; -1 for any other peer. */
    int broker() {
        return broker;
    }

    boolean isEncrypted() {
        return encrypted;
    }

    void onEncrypted(Encryption.Established handshake) {
        encrypted = true;
        if (handshake.certificate() != null) {
            authorization = new Authorization(authorizer,
                    new Principal(handshake.certificate(), authorization.principal().host(), Principal.Origin.CLIENT, Principal.Source.EXTERNAL));
        }
    }

    /** Brokers are not subject to the authorizer. */
    void admitBroker(int id) {
        broker = id;
        authorization = new Authorization(Authorizer.ALLOW_ALL, authorization.principal());
    }
}
