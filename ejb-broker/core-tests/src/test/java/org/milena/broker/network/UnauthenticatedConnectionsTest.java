package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which connection is refused or replaced at each limit. */
class UnauthenticatedConnectionsTest {

    private final List<String> evicted = new ArrayList<>();
    private UnauthenticatedConnections<String> connections = new UnauthenticatedConnections<>(4, 3, evicted::add);

    private boolean add(String connection, String address) {
        return connections.add(connection, NetUtil.createInetAddressFromIpAddressString(address));
    }

    @Test
    void aFloodFromOneAddressMakesRoomForOthers() {
        assertThat(List.of(add("a1", "10.0.0.1"), add("a2", "10.0.0.1"), add("a3", "10.0.0.1"), add("a4", "10.0.0.1")))
                .containsExactly(true, true, true, false);
        assertThat(List.of(add("b1", "10.0.0.2"), add("c1", "10.0.0.3"), add("a5", "10.0.0.1"), add("d1", "10.0.0.4")))
                .containsExactly(true, true, false, true);
        assertThat(evicted).containsExactly("a1", "a2");
        connections.remove("a1");
        assertThat(connections.size()).isEqualTo(4);
        List.of("a3", "b1", "c1", "d1").forEach(connections::remove);
        assertThat(connections.size()).isZero();
    }

    @Test
    void anIpv6NetworkCountsAsOneAddress() {
        assertThat(List.of(add("1", "2001:db8::1"), add("2", "2001:db8::2"), add("3", "2001:db8::3"), add("4", "2001:db8::4"),
                add("5", "2001:db8:0:1::1"))).containsExactly(true, true, true, false, true);
    }

    @Test
    void onlyAFewReceiveLargeFrames() {
        connections = new UnauthenticatedConnections<>(100, 100, evicted::add);
        int large = UnauthenticatedConnections.LARGE_FRAME_BYTES + 1;
        for (int i = 0; i < UnauthenticatedConnections.MAX_WITH_LARGE_FRAMES; i++) {
            assertThat(add("c" + i, "10.0.0.1") && connections.mayReceive("c" + i, large)).isTrue();
        }
        add("late", "10.0.0.2");
        assertThat(List.of(connections.mayReceive("late", large), connections.mayReceive("late", large - 1), connections.mayReceive("c0", large)))
                .containsExactly(false, true, true);
        connections.remove("c0");
        assertThat(connections.mayReceive("late", large)).isTrue();
    }
}
