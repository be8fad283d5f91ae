package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCounted;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.handler.fetch.FetchApi;
import org.milena.broker.log.LogRead;
import org.milena.broker.network.tls.TlsServer;
import org.milena.broker.testing.TestApis;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Large responses on TLS connections, clients that do not read them, and what is left when the server has closed. */
class TlsConnectionTest {

    private static final int HUGE = 50 << 20;

    private final AtomicLong copied = new AtomicLong();
    private final AtomicInteger unreleased = new AtomicInteger();
    private final List<Socket> sockets = new ArrayList<>();
    private volatile long readableBytes = Long.MAX_VALUE;
    private TlsServer server;

    @TempDir
    Path dir;

    /** Records of any size that take no memory. */
    private final class Records implements LogRead {

        private final int size;

        Records(int size) {
            this.size = size;
            unreleased.incrementAndGet();
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            int length = into.remaining();
            if (copied.addAndGet(length) > readableBytes) {
                throw new IOException("the disk has failed");
            }
            into.put(new byte[length]);
            return length;
        }

        @Override
        public long transferTo(long position, long length, WritableByteChannel target) {
            throw new AssertionError("plaintext on a TLS connection");
        }

        @Override
        public RecordsSend<?> toSend() {
            throw new AssertionError("only Kafka's network layer calls this");
        }

        @Override
        public int sizeInBytes() {
            return size;
        }

        @Override
        public long startOffset() {
            return 0;
        }

        @Override
        public boolean more() {
            return false;
        }

        @Override
        public void release() {
            unreleased.decrementAndGet();
        }
    }

    private void start(String... settings) throws IOException {
        server = new TlsServer(settings);
        server.registry().register(FetchApi.of((context, request) -> context.reply(new FetchResponseData().setResponses(List.of(
                new FetchResponseData.FetchableTopicResponse().setTopic("t").setPartitions(List.of(
                        new FetchResponseData.PartitionData().setRecords(new Records(request.maxBytes())))))))));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Socket keep(Socket socket) {
        sockets.add(socket);
        return socket;
    }

    /** Opens a connection and sends a Fetch for each size, with its index as the correlation id. */
    private DataInputStream fetch(int... sizes) throws Exception {
        Socket socket = keep(server.connect());
        for (int i = 0; i < sizes.length; i++) {
            socket.getOutputStream().write(WireClient.frame(ApiKeys.FETCH, 12, i, new FetchRequestData().setMaxBytes(sizes[i])).array());
        }
        return new DataInputStream(socket.getInputStream());
    }

    private Channel awaitHeldUp() {
        return Wait.forValue("a request waits for the client to read", () -> server.server().channels().stream()
                .filter(channel -> channel.pipeline().get(Connection.class).heldUpByClient()).findAny().orElse(null), Objects::nonNull);
    }

    @Test
    void pipelinedResponsesOfAllSizesArriveInOrder() throws Exception {
        start();
        int[] sizes = {3_000_000, 10, 70_000, 1 << 20, 0, 262_144};
        DataInputStream in = fetch(sizes);
        for (int i = 0; i < sizes.length; i++) {
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            assertThat(response.getInt()).isEqualTo(i);
            assertThat(response.remaining()).isBetween(sizes[i], sizes[i] + 100);
        }
        assertThat(unreleased).hasValue(0);
    }

    @Test
    void aHugeResponseIsCopiedAsTheClientReadsAndOnlyAStuckClientIsClosed() throws Exception {
        start();
        DataInputStream in = fetch(HUGE, HUGE);
        Channel channel = awaitHeldUp();
        assertThat(copied.get()).isLessThan(HUGE / 4);
        long readSoFar = 0;
        for (int i = 0; i < 3; i++) {
            long before = copied.get();
            in.skipNBytes(before + 1 - readSoFar);
            readSoFar = before + 1;
            Wait.until("more is copied", () -> copied.get() > before);
            assertThat(isOpenAfterIdleTime(channel)).isTrue();
        }
        Wait.until("the stuck client is closed", () -> !isOpenAfterIdleTime(channel));
        Wait.until("the records are released", () -> unreleased.get() == 0);
        assertThat(copied.get()).isLessThan(HUGE);
    }

    private boolean isOpenAfterIdleTime(Channel channel) throws Exception {
        server.server().sweep(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
        return channel.eventLoop().submit(channel::isOpen).get();
    }

    @Test
    void responsesInMemoryThatAreLargerThanAChunkArriveWhole() throws Exception {
        start();
        server.registry().register(TestApis.api(ApiKeys.DESCRIBE_GROUPS, (context, request) -> context.reply(new DescribeGroupsResponseData()
                .setGroups(Collections.nCopies(200, new DescribeGroupsResponseData.DescribedGroup().setGroupId("g".repeat(20_000)))))));
        Socket socket = keep(server.connect());
        for (int i = 0; i < 2; i++) {
            socket.getOutputStream().write(WireClient.frame(ApiKeys.DESCRIBE_GROUPS, 0, i, new DescribeGroupsRequestData()).array());
        }
        DataInputStream in = new DataInputStream(socket.getInputStream());
        for (int i = 0; i < 2; i++) {
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            assertThat(response.getInt()).isEqualTo(i);
            assertThat(new DescribeGroupsResponseData(new ByteBufferAccessor(response), (short) 0).groups()).hasSize(200);
        }
    }

    @Test
    @SecondTier
    void aClientThatDoesNotReadTheRepliesToItsKeyUpdatesIsClosed() throws Exception {
        start("milena.tls.provider", "jdk");
        SSLSocket socket = server.connect();
        TlsServer.principal(keep(socket));
        Channel channel = server.server().channels().get(0);
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1024, 2048));
        assertThatIOException().isThrownBy(() -> {
            for (int i = 0; i < 1_000_000; i++) {
                socket.startHandshake(); // in TLS 1.3, a key update
            }
        });
    }

    @Test
    void aDiskErrorInTheMiddleOfAResponseClosesTheConnection() throws Exception {
        start();
        readableBytes = 2_000_000;
        DataInputStream in = fetch(3_000_000, 10);
        assertThatIOException().isThrownBy(() -> in.skipNBytes(in.readInt()));
        Wait.until("the records are released", () -> unreleased.get() == 0);
    }

    @Test
    void closingReleasesEveryEngineAndContextWhateverTheStateOfTheConnections() throws Exception {
        Path keystore = CertificateAuthority.writePemKeystore(TlsServer.BROKER, dir.resolve("broker.pem"));
        start("milena.tls.provider", "boringssl", "ssl.keystore.location", keystore.toString());
        TlsServer.principal(keep(server.connect()));
        CertificateAuthority.writePemKeystore(TlsServer.CA.issue("CN=renewed"), keystore);
        server.poll(2);
        fetch(HUGE, HUGE);
        awaitHeldUp();
        keep(server.connectPlain());
        keep(server.connectPlain()).getOutputStream().write(TlsServer.clientHello(), 0, 20);
        Socket handshaking = keep(server.connectPlain());
        handshaking.getOutputStream().write(TlsServer.clientHello());
        assertThat(handshaking.getInputStream().read()).isNotNegative();
        Socket betweenLoops = keep(server.connect());
        TlsServer.principal(betweenLoops);
        List<Channel> channels = Wait.forValue("all are accepted", () -> server.server().channels(), all -> all.size() == 6);
        List<ReferenceCounted> engines = new ArrayList<>();
        List<ReferenceCounted> contexts = new ArrayList<>();
        for (Channel channel : channels) {
            SslHandler handler = channel.pipeline().get(SslHandler.class);
            if (handler != null) {
                engines.add((ReferenceCounted) handler.engine());
                contexts.add(contextOf(handler));
            }
            if (channel.remoteAddress().equals(betweenLoops.getLocalSocketAddress())) {
                channel.deregister().sync();
            }
        }
        assertThat(engines).hasSize(4);
        assertThat(contexts.stream().distinct()).hasSize(2);

        server.server().close();
        assertThat(engines).as("while the event loops still run").allMatch(engine -> engine.refCnt() == 0);
        assertThat(unreleased).hasValue(0);
        server.close();
        assertThat(contexts).allMatch(context -> context.refCnt() == 0);
    }

    private static ReferenceCounted contextOf(SslHandler handler) throws ReflectiveOperationException {
        Field context = ReferenceCountedOpenSslEngine.class.getDeclaredField("parentContext");
        context.setAccessible(true);
        return (ReferenceCounted) context.get(handler.engine());
    }
}
