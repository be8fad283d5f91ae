package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SocketTransportTest {

    private static final int BYTES = 32 << 20;

    private static long directMemory() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream().filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    /** Responds with the bytes of the request. */
    private static void echo(ServerSocket server) {
        try (Socket client = server.accept()) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            byte[] frame = in.readNBytes(in.readInt());
            DataOutputStream out = new DataOutputStream(client.getOutputStream());
            out.writeInt(frame.length);
            out.write(frame);
            in.read(); // blocks until the client closes the connection
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** One thread serves all sockets for the lifetime of the client, and it never releases the direct memory that it has allocated. */
    @Test
    void aLargeRequestAndResponseUseLittleDirectMemory() throws Exception {
        byte[] content = new byte[BYTES];
        new Random(7).nextBytes(content);
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> echoing = CompletableFuture.runAsync(() -> echo(server), task -> new Thread(task).start());
            Endpoint endpoint = new Endpoint(Endpoint.UNKNOWN, "127.0.0.1", server.getLocalPort());
            try (SocketIo io = new SocketIo(List.of(endpoint), task -> new Thread(task).start())) {
                long before = directMemory();
                Transport transport = io.open(endpoint);
                ByteBuffer response = transport.send(ByteBuffer.wrap(content)).toCompletableFuture().get(60, TimeUnit.SECONDS);
                assertThat(response).isEqualTo(ByteBuffer.wrap(content));
                assertThat(directMemory() - before).isLessThan(BYTES / 8);
                transport.close();
                echoing.get(60, TimeUnit.SECONDS);
            }
        }
    }
}
