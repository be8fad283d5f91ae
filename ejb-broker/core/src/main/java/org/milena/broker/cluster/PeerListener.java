package org.milena.broker.cluster;

/**
 * Is notified when another broker cannot be reached, long before that broker's session times out. Both notifications are only hints: the broker
 * may be back when they arrive. They are called on an event loop and must not block.
 */
@FunctionalInterface
public interface PeerListener {

    /** Nothing listens on the broker's port: its process has ended, or it has closed its listeners. */
    void onConnectionRefused(int broker);

    /** An established connection to the broker has broken. The client reconnects at once, which shows whether the broker is still running. */
    default void onConnectionLost(int broker) {
    }
}
