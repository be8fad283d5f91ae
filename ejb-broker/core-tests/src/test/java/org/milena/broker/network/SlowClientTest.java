package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.testing.TestApis;
import org.milena.testing.Wait;

/** A client that takes its time for a large answer is cut off when it stops reading, and not before. */
class SlowClientTest {

    private static final int MAX_IDLE_SECONDS = 600;

    private EventLoops loops;
    private BrokerServer server;
    private Socket client;
    private Channel channel;

    @BeforeEach
    void start() throws Exception {
        ApiRegistry registry = new ApiRegistry().register(TestApis.api(ApiKeys.LIST_GROUPS, (context, request) -> {
            ListGroupsResponseData response = new ListGroupsResponseData();
            for (int i = 0; i < 2_000; i++) {
                response.groups().add(new ListGroupsResponseData.ListedGroup().setGroupId("group-" + i).setProtocolType("x".repeat(5_000)));
            }
            context.reply(response);
        }));
        loops = new EventLoops(Thread::new, 1);
        NetworkConfig config = new NetworkConfig(List.of(new NetworkConfig.Endpoint("PLAINTEXT", "127.0.0.1", 0)), 1 << 20, 2 << 20,
                Integer.MAX_VALUE, Integer.MAX_VALUE, TimeUnit.SECONDS.toMillis(MAX_IDLE_SECONDS), 8192, -1, 50, 20);
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry, ConnectionPolicies.OPEN,
                RequestListener.NONE, () -> true);
        server.start();
        client = new Socket();
        client.setReceiveBufferSize(4096);
        client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.addresses().get(0).getPort()));
        for (int i = 0; i < 2; i++) {
            client.getOutputStream().write(WireClient.frame(ApiKeys.LIST_GROUPS, 2, i, new ListGroupsRequestData()).array());
        }
        Wait.until("the second request waits for the client to read", () -> server.channels().stream()
                .anyMatch(each -> each.pipeline().get(Connection.class).heldUpByClient()));
        channel = server.channels().get(0);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
        loops.close();
    }

    private long unsent() throws Exception {
        return channel.eventLoop().submit(() -> {
            ChannelOutboundBuffer out = channel.unsafe().outboundBuffer();
            return out.totalPendingWriteBytes() - out.currentProgress();
        }).get();
    }

    /** What the server would do if so much time had passed. */
    private boolean openAfter(int seconds) throws Exception {
        server.sweep(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
        channel.eventLoop().submit(() -> { }).get();
        return channel.isOpen();
    }

    private void isCutOnlyWhenItStopsReading(int seconds) throws Exception {
        for (int i = 0; i < 10; i++) {
            long before = unsent();
            client.getInputStream().readNBytes(100_000);
            Wait.until("more is sent", () -> unsent() != before);
            assertThat(openAfter(seconds)).isTrue();
        }
        Wait.until("the end", () -> !openAfter(seconds));
    }

    @Test
    void whileOthersWaitForMemory() throws Exception {
        RequestMemory memory = server.memory();
        while (memory.shortage() == 0) {
            memory.ask(new RequestMemory.Lease(memory.open()), 0, 1 << 20, () -> { });
        }
        isCutOnlyWhenItStopsReading(11);
    }

    @Test
    void whenNothingElseHappensOnItsConnection() throws Exception {
        isCutOnlyWhenItStopsReading(MAX_IDLE_SECONDS + 1);
    }
}
