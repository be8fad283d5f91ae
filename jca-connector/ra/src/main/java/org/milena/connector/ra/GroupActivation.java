package org.milena.connector.ra;

/** A deployed message-driven bean as a member of a consumer group or a share group. {@link #run} consumes until {@link #stop}. Thread-safe. */
interface GroupActivation extends Runnable {

    String groupId();

    /** Whether the group's coordinator knows this member. */
    boolean isMember();

    /** The number of assigned partitions. */
    int partitions();

    boolean isPaused();

    /** The number of records whose dead letter could not be written yet. */
    int awaitingDeadLetter();

    /** Starts no further deliveries, and stays in the group. */
    void pause();

    void resume();

    /** Finishes the deliveries in progress and leaves the group. Waits for that at most this long. */
    void stop(long atMostMs);
}
