package org.milena.service;

/** Lets a service stop before the broker in its application server. Jakarta EE defines no order between deployments. */
public interface BrokerListener {

    /** Stops the service's jobs, and returns when they have stopped or a bounded time has passed. The broker serves requests until then. */
    default void brokerStopping() {
    }

    /** A broker runs again after {@link #brokerStopping}. Must not block. */
    default void brokerRestarted() {
    }
}
