package org.milena.broker.cluster;

/**
 * Hears of members that can't be reached, long before their beats are missed. Both are hints: a member may be back when they arrive. Called on an
 * event loop, which must not be kept.
 */
@FunctionalInterface
public interface PeerListener {

    /** Nobody listens on the member's port: its process has ended, or it has closed its listeners. */
    void refused(int broker);

    /** A connection to the member has broken. What has become of it shows soon: it is connected to again at once. */
    default void lost(int broker) {
    }
}
