package org.milena.connector.spi;

import java.time.Instant;

/** Controls and observes the deliveries to a listener. Thread-safe. */
public interface Subscription {

    /** The group, after config overrides. */
    String group();

    /** Whether the listener asks for the application's readiness to follow its state. Never true in a server that runs a broker. */
    boolean affectsReadiness();

    /** Stands for this subscription in {@link #checkBeside}. It passes between the two sides unchanged. */
    Object handle();

    /**
     * Checks this against a listener in another module of its application.
     *
     * @throws IllegalArgumentException if each would get only some of the records
     */
    void checkBeside(Object handle);

    void pause();

    void resume();

    /** CONNECTING, RUNNING, RETRYING, OUTAGE, STUCK, PAUSED, SUSPENDED or STOPPED. Applications bundle an enum of these, so none may be added. */
    String state();

    /** Null if nothing has failed. */
    String lastError();

    Instant lastErrorTime();

    long processedRecords();

    long failedDeliveries();

    long deadLetters();
}
