package org.milena.broker.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.network.peer.TwoBrokers.CALLED;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.network.ConnectedClient;
import org.milena.broker.network.tls.TlsProvider;
import org.milena.testing.Wait;

/** An application's connection through broker 1 to broker 2. */
@Timeout(120)
class RelayedConnectionTest {

    private final AtomicInteger closed = new AtomicInteger();
    private TwoBrokers brokers;
    private Function<ByteBuffer, CompletionStage<ByteBuffer>> connection;
    private int correlationId;

    @BeforeEach
    void start() throws IOException {
        brokers = new TwoBrokers(TlsProvider.BORINGSSL);
    }

    @AfterEach
    void stop() throws InterruptedException {
        brokers.close();
    }

    private void connect() throws IOException {
        connection = brokers.peers.relay(CALLED, closed::incrementAndGet);
    }

    private CompletableFuture<ByteBuffer> send(ApiKeys key, short version, ApiMessage body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id).setRequestApiVersion(version).setCorrelationId(correlationId++)
                .setClientId("bean");
        return connection.apply(RequestUtils.serialize(header, key.requestHeaderVersion(version), body, version)).toCompletableFuture();
    }

    private CompletableFuture<ByteBuffer> heartbeat() {
        return send(ApiKeys.HEARTBEAT, (short) 4, new HeartbeatRequestData().setGroupId("g").setMemberId("m"));
    }

    @Test
    void theOtherBrokerSeesAnApplicationAndNoBroker() throws Exception {
        connect();
        send(ApiKeys.API_VERSIONS, (short) 3, new ApiVersionsRequestData().setClientSoftwareName("adapter").setClientSoftwareVersion("1")).get();
        heartbeat();
        RequestContext request = brokers.received.take();
        assertThat(request.authorization().principal().origin()).isEqualTo(Principal.Origin.APPLICATION);
        assertThat(request.member()).isEqualTo(-1);
        assertThat(request.isEncrypted()).isTrue();
        assertThat(brokers.server.clients()).singleElement()
                .extracting(ConnectedClient::user, ConnectedClient::listener, ConnectedClient::clientId, ConnectedClient::software)
                .containsExactly("(application)", "application", "bean", "adapter");
    }

    @Test
    void requestsToASilentBrokerFailWhenItIsOffline() throws Exception {
        connect();
        CompletableFuture<?> relayed = heartbeat();
        CompletableFuture<?> own = brokers.peers.send(CALLED, ApiKeys.HEARTBEAT, (short) 4, new HeartbeatRequestData().setGroupId("g"));
        brokers.received.take();
        brokers.received.take();

        brokers.markOffline();

        assertThatThrownBy(own::get).hasCauseInstanceOf(RetriableException.class).hasMessageContaining("it is offline");
        assertThatThrownBy(relayed::get).hasCauseInstanceOf(IOException.class).hasMessageContaining("it is offline");
        assertThat(closed).hasValue(1);
    }

    @Test
    void anApplicationCannotAssertAnotherPrincipal() throws Exception {
        connect();
        ByteBuffer envelope = Call.of(ApiKeys.HEARTBEAT, (short) 4, new HeartbeatRequestData().setGroupId("g").setMemberId("m"), 0)
                .onBehalfOf(Principal.anonymous(InetAddress.getLoopbackAddress())).envelope();
        assertThatThrownBy(connection.apply(envelope.position(Integer.BYTES)).toCompletableFuture()::get).hasCauseInstanceOf(IOException.class);
        assertThat(brokers.received).isEmpty();
        assertThat(closed).hasValue(1);
    }

    @Test
    void aRequestThatWaitsHoldsUpOnlyItsOwnConnection() throws Exception {
        connect();
        CompletableFuture<ByteBuffer> first = heartbeat();
        CompletableFuture<ByteBuffer> second = heartbeat();
        RequestContext waiting = brokers.received.take();
        brokers.received.take().reply(new HeartbeatResponseData());

        connect();
        CompletableFuture<ByteBuffer> other = heartbeat();
        brokers.received.take().reply(new HeartbeatResponseData());
        assertThat(other.get().getInt(0)).isEqualTo(2);
        assertThat(second).isNotDone();

        waiting.reply(new HeartbeatResponseData());
        assertThat(first.get().getInt(0)).isZero();
        assertThat(second.get().getInt(0)).isOne();
    }

    @ParameterizedTest
    @ValueSource(shorts = {8, 12})
    void aProduceRequestWithoutAcksNeedsNoResponse(short version) throws Exception {
        connect();
        assertThat(send(ApiKeys.PRODUCE, version, new ProduceRequestData().setAcks((short) 0)).get()).isNull();
        CompletableFuture<ByteBuffer> acknowledged = send(ApiKeys.PRODUCE, version, new ProduceRequestData().setTransactionalId("\0\0\0\0")
                .setAcks((short) -1));
        brokers.received.take().noReply();
        brokers.received.take().reply(new ProduceResponseData());
        assertThat(acknowledged.get().getInt(0)).isOne();
    }

    @Test
    void framesWaitInOrderWhileTheOtherBrokerDoesNotRead() throws Exception {
        connect();
        ProduceRequestData large = new ProduceRequestData().setTransactionalId("x".repeat(30_000)).setAcks((short) 0);
        List<CompletableFuture<ByteBuffer>> sent = IntStream.range(0, 600).mapToObj(i -> send(ApiKeys.PRODUCE, (short) 12, large)).toList();
        Wait.until("the other broker's pipeline is full", () -> brokers.received.size() == 4);
        assertThat(sent.get(sent.size() - 1)).isNotDone();
        assertThat(brokers.peers.allocator().pinnedDirectMemory()).isLessThan(2 << 20);
        for (int i = 0; i < sent.size(); i++) {
            RequestContext request = brokers.received.take();
            assertThat(request.correlationId()).isEqualTo(i);
            request.noReply();
        }
        assertThat(sent.get(sent.size() - 1).get()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"application", "other broker", "own broker"})
    void eachSideCanClose(String side) throws Exception {
        connect();
        CompletableFuture<ByteBuffer> pending = heartbeat();
        RequestContext request = brokers.received.take();
        switch (side) {
            case "application" -> ((AutoCloseable) connection).close();
            case "other broker" -> request.closeConnection();
            default -> brokers.peers.close();
        }
        assertThatThrownBy(pending::get).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(heartbeat()::get).hasCauseInstanceOf(IOException.class);
        Wait.until("the socket is closed", () -> brokers.server.connectionCount() == 0);
        brokers.close();
        assertThatThrownBy(heartbeat()::get).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(this::connect).isInstanceOf(IOException.class).hasMessage("the broker has stopped");
        assertThat(closed).hasValue(1);
    }

    @Test
    void aPlaintextConnectionEndsAfterItsRequestOnceTlsIsRequired() throws Exception {
        brokers.register(brokers.plainPort(), brokers.security(false));
        connect();
        CompletableFuture<ByteBuffer> pending = heartbeat();
        RequestContext request = brokers.received.take();
        brokers.register(brokers.tlsPort(), brokers.security(true));
        request.reply(new HeartbeatResponseData());
        assertThat(pending.get().getInt(0)).isZero();
        Wait.until("it is closed", () -> closed.get() == 1);
    }

    @Test
    void aFrameOfAnImpossibleSizeFailsAlone() throws Exception {
        connect();
        assertThatThrownBy(connection.apply(ByteBuffer.allocate(3)).toCompletableFuture()::get).hasMessageContaining("is too short to be a request");
        assertThatThrownBy(connection.apply(ByteBuffer.allocate(TwoBrokers.MAX_REQUEST + 1)).toCompletableFuture()::get)
                .hasMessageContaining("socket.request.max.bytes");
        heartbeat();
        assertThat(brokers.received.take().clientId()).isEqualTo("bean");
    }

    @Test
    void onlyAnEarlierReleaseIsLeftToASocket() throws Exception {
        assertThatThrownBy(() -> brokers.peers.relay(7, () -> { })).isInstanceOf(IOException.class).hasMessage("broker 7 is offline");
        brokers.register(brokers.plainPort(), BrokerSecurity.NONE);
        assertThat(brokers.peers.relay(CALLED, () -> { })).isNull();
    }
}
