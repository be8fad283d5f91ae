package org.milena.cdi;

/** One listener on this server. Thread-safe. */
public interface ListenerControl {

    String name();

    /**
     * Starts no further deliveries, and returns without waiting for those in progress. A listener in a consumer group keeps its partitions. In a
     * queue, the other members take the records. A redeployment ends the pause.
     */
    void pause();

    void resume();

    ListenerStatus status();
}
