package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.network.ConnectionState.CLOSED;
import static org.milena.broker.network.ConnectionState.CLOSING;
import static org.milena.broker.network.ConnectionState.MOVING;
import static org.milena.broker.network.ConnectionState.ON_CONTROL_LOOP;
import static org.milena.broker.network.ConnectionState.ON_DATA_LOOP;
import static org.milena.broker.network.ConnectionState.OPENED;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConnectionStateTest {

    private static final Map<ConnectionState, Set<ConnectionState>> ALLOWED = new EnumMap<>(Map.of(
            OPENED, EnumSet.of(ON_CONTROL_LOOP, CLOSING, CLOSED),
            ON_CONTROL_LOOP, EnumSet.of(MOVING, ON_DATA_LOOP, CLOSING, CLOSED),
            MOVING, EnumSet.of(ON_DATA_LOOP, CLOSING, CLOSED),
            ON_DATA_LOOP, EnumSet.of(CLOSING, CLOSED),
            CLOSING, EnumSet.of(CLOSED),
            CLOSED, EnumSet.noneOf(ConnectionState.class)));

    @Test
    void onlyTheListedTransitionsAreAllowed() {
        for (ConnectionState from : ConnectionState.values()) {
            for (ConnectionState to : ConnectionState.values()) {
                if (ALLOWED.get(from).contains(to)) {
                    assertThat(from.transitionTo(to)).isSameAs(to);
                } else {
                    assertThatThrownBy(() -> from.transitionTo(to)).isInstanceOf(IllegalStateException.class)
                            .hasMessage("A connection that is " + from + " can't become " + to);
                }
            }
        }
    }

    @Test
    void requestsAreServedOnALoopOnly() {
        assertThat(ConnectionState.values()).filteredOn(ConnectionState::isServing).containsExactly(ON_CONTROL_LOOP, ON_DATA_LOOP);
        assertThat(ConnectionState.values()).filteredOn(ConnectionState::hasEnded).containsExactly(CLOSING, CLOSED);
    }
}
