package org.milena.client.security;

/** A SASL mechanism with its credentials. A step may compute or use the network for seconds. One thread at a time runs the steps of all logins. */
public interface Mechanism {

    /** One login. */
    interface Exchange {

        /**
         * @param challenge the broker's last message; empty at first
         * @return the next message for the broker, or null when the login is complete
         */
        byte[] respond(byte[] challenge) throws HandshakeException;
    }

    String name();

    Exchange begin(String host);

    /** What an operator should check when the broker rejects the credentials. */
    String remedy();
}
