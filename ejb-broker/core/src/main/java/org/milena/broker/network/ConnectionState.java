package org.milena.broker.network;

/**
 * The states of a connection and the allowed transitions between them. {@link Connection#enter} performs the effects of each transition.
 *
 * <p>A connection starts on a <em>control loop</em>, an event loop that never touches a disk. It may move to a <em>data loop</em>, an event loop that
 * belongs to a log directory and may block on its disk; see {@link EventLoops}.
 *
 * <p>Back-pressure is not a state: a connection that pauses reading continues to serve the requests that it has already read.
 */
enum ConnectionState {

    /** The client has connected, and may still be refused. */
    OPENED,
    /** The connection is served on a control loop, until a request touches a log whose directory can take over the connection. */
    ON_CONTROL_LOOP,
    /** The connection is moving from one event loop to another; nothing is read or written. */
    MOVING,
    /** The connection is served on a data loop of the log directory, and stays there. */
    ON_DATA_LOOP,
    /** No further requests are served. Completed responses are still being sent. */
    CLOSING,
    /** The connection has released all its resources. */
    CLOSED;

    /** True when requests are read, handled and answered. */
    boolean isServing() {
        return this == ON_CONTROL_LOOP || this == ON_DATA_LOOP;
    }

    /** True when no request will be served any more. */
    boolean hasEnded() {
        return this == CLOSING || this == CLOSED;
    }

    /** @throws IllegalStateException if the transition to {@code next} is not allowed */
    ConnectionState transitionTo(ConnectionState next) {
        boolean allowed = switch (this) {
            case OPENED -> next == ON_CONTROL_LOOP || next.hasEnded();
            case ON_CONTROL_LOOP -> next == MOVING || next == ON_DATA_LOOP || next.hasEnded();
            case MOVING -> next == ON_DATA_LOOP || next.hasEnded();
            case ON_DATA_LOOP -> next.hasEnded();
            case CLOSING -> next == CLOSED;
            case CLOSED -> false;
        };
        if (!allowed) {
            throw new IllegalStateException("A connection that is " + this + " can't become " + next);
        }
        return next;
    }
}
