package org.milena.connector.ra;

/** Management of one message-driven bean's deliveries. */
public interface ActivationControlMXBean {

    String getGroupId();

    /** CONNECTING, RUNNING, RETRYING, OUTAGE, STUCK or PAUSED. */
    String getState();

    /** Whether the broker knows this member of the group. */
    boolean isMember();

    /** How many partitions are this member's. */
    int getPartitions();

    boolean isPaused();

    /** The failure that has paused deliveries until a resource is available again, or null. */
    String getResourceOutage();

    /** The number of records whose dead letter could not be written yet. */
    int getAwaitingDeadLetter();

    /** The latest failure, even if deliveries have succeeded since, or null. */
    String getLastError();

    long getProcessedRecords();

    long getFailedDeliveries();

    long getDeadLetters();

    /** The total time of all deliveries, including their commits. */
    long getProcessingTimeMs();

    /** Nothing more is delivered, what is being delivered is finished; the partitions stay this member's. */
    void pause();

    void resume();
}
