package org.milena.jms.source;

/**
 * The life cycle of a {@link ShareReceiver}, with all its transitions. Any thread may stop a receiver. Only the polling thread causes the other
 * transitions.
 */
enum ReceiverState {

    POLLING,
    /** It is idle, and has a thread only for short turns. */
    PARKED,
    /** It was stopped while it was parked, and must unpark before it ends. */
    STOPPING_PARKED,
    /** It takes no more users, and ends after the current poll. */
    STOPPING,
    /** It is stopping although it has users, because they were idle. They open another receiver. */
    DISPENSING,
    /** It has ended after {@link #DISPENSING}. */
    DISPENSED,
    /** It has ended for any other reason. */
    ENDED;

    ReceiverState park() {
        return this == POLLING ? PARKED : this;
    }

    ReceiverState unpark() {
        return switch (this) {
            case PARKED -> POLLING;
            case STOPPING_PARKED -> STOPPING;
            default -> this;
        };
    }

    ReceiverState stop() {
        return switch (this) {
            case POLLING -> STOPPING;
            case PARKED -> STOPPING_PARKED;
            default -> this;
        };
    }

    ReceiverState dispense() {
        return this == POLLING ? DISPENSING : this;
    }

    ReceiverState end() {
        return isDispensed() ? DISPENSED : ENDED;
    }

    boolean isParked() {
        return this == PARKED || this == STOPPING_PARKED;
    }

    /** Whether it is ending or has ended. */
    boolean isStopped() {
        return this != POLLING && this != PARKED;
    }

    boolean isDispensed() {
        return this == DISPENSING || this == DISPENSED;
    }

    boolean hasEnded() {
        return this == ENDED || this == DISPENSED;
    }
}
