package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reservations within one JVM and between two. */
class PortsTest {
    @Test
    void aPortIsHandedOutOnce() {
        int block = Ports.reserveBlock(5);
        assertThat(block).isBetween(Ports.FIRST, Ports.LAST);
        assertThat(Ports.reserve()).isGreaterThanOrEqualTo(block + 5);
    }

    @Test
    void twoJvmsGetDifferentPortsAlthoughNeitherHasBoundThem() throws IOException {
        int before = Ports.reserveBlock(3);
        try (OtherJvm other = new OtherJvm("ports", "3")) {
            int theirs = Integer.parseInt(other.readLine());
            int after = Ports.reserveBlock(3);
            assertThat(IntStream.of(before, theirs, after).flatMap(first -> IntStream.range(first, first + 3))).doesNotHaveDuplicates();
        }
    }

    @Test
    void aPortIsNotFreeWhileAServerListensOnIt() throws IOException {
        int port = Ports.reserve();
        try (ServerSocket server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Ports.isFree(port)).isFalse();
        }
        assertThat(Ports.isFree(port)).isTrue();
    }

    @Test
    void impossibleBlocksAreRefused() {
        assertThatThrownBy(() -> Ports.reserveBlock(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Ports.reserveBlock(Ports.LAST)).hasMessageContaining("consecutive free ports");
    }
}
