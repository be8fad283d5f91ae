package org.milena.broker.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.PeerListener;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.fetch.FetchApi;
import org.milena.broker.handler.member.BrokerAuthenticator;
import org.milena.broker.log.LogRead;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.network.BrokerServer;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.NetworkConfig;
import org.milena.broker.network.RequestListener;
import org.milena.broker.network.WireClient;
import org.milena.broker.network.tls.TlsProvider;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.TestApis;
import org.milena.broker.time.BrokerClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ControllerResponseData;
import org.milena.protocol.message.PingBrokerRequestData;
import org.milena.protocol.message.ProveMembershipRequestData;
import org.milena.protocol.message.ProveMembershipResponseData;
import org.milena.testing.Wait;

/** Tests inter-broker requests from broker 1 to broker 2, which listens on a real socket. */
class PeerClientTest {

    private static final int SELF = 1;
    private static final int OTHER = 2;
    private static final String CLUSTER = "a-cluster";
    private static final byte[] SECRET = "what only this cluster knows".getBytes(StandardCharsets.UTF_8);
    private static final int MAX_REQUEST = 1 << 20;

    private final BlockingQueue<RequestContext> pendingHeartbeats = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> peerEvents = new LinkedBlockingQueue<>();
    private final List<AutoCloseable> closeables = new ArrayList<>();
    private EventLoops loops;
    private BrokerServer server;
    private volatile int port;

    @BeforeEach
    void start() throws IOException {
        loops = new EventLoops(Thread::new, 2);
        startServer(0, CLUSTER);
    }

    private void startServer(int requestedPort, String cluster) throws IOException {
        BrokerAuthenticator members = new BrokerAuthenticator(OTHER, () -> cluster, SECRET, null, caller -> true, BrokerClock.SYSTEM);
        ApiRegistry registry = new ApiRegistry();
        registry.register(members.api())
                .register(Api.<PingBrokerRequestData>interBroker(PrivateApiKey.PING, (context, request) ->
                        context.reply(doubled(request))))
                .register(TestApis.api(ApiKeys.API_VERSIONS, (context, request) -> context.reply(versions(registry))))
                .register(TestApis.api(ApiKeys.HEARTBEAT, (context, request) -> pendingHeartbeats.add(context)))
                .register(TestApis.api(ApiSpec.of(ApiKeys.DELETE_TOPICS), AccessRule.brokersOnly(), (context, request) ->
                        context.reply(new DeleteTopicsResponseData().setThrottleTimeMs(context.member()))))
                .register(FetchApi.of((context, request) -> context.reply(records(request.maxBytes()))));
        NetworkConfig config = new NetworkConfig(List.of(new NetworkConfig.Endpoint("PLAINTEXT", "127.0.0.1", requestedPort)), MAX_REQUEST, 8 << 20,
                Integer.MAX_VALUE, Integer.MAX_VALUE, 600_000, -1, -1, 50, 32);
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry, ConnectionPolicies.OPEN,
                new RequestListener() { }, () -> true);
        server.start();
        port = server.addresses().get(0).getPort();
    }

    private static ApiVersionsResponseData versions(ApiRegistry registry) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        registry.all().forEach(api -> response.apiKeys().add(new ApiVersion().setApiKey(api.spec().id())));
        return response;
    }

    private static FetchResponseData records(int bytes) {
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopicId(Uuid.ONE_UUID);
        for (int i = 0; i < 2; i++) {
            byte[] content = new byte[bytes];
            content[0] = (byte) i;
            topic.partitions().add(new PartitionData().setPartitionIndex(i).setRecords(new Segment(content)));
        }
        return new FetchResponseData().setResponses(List.of(topic));
    }

    /** A stand-in for records read from a log. */
    private record Segment(byte[] content) implements LogRead {

        @Override
        public int sizeInBytes() {
            return content.length;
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
        public int read(ByteBuffer into, long position) {
            int length = Math.min(into.remaining(), content.length - (int) position);
            into.put(content, (int) position, length);
            return length;
        }

        @Override
        public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
            return target.write(ByteBuffer.wrap(content, (int) position, (int) length));
        }

        @Override
        public void release() {
        }

        @Override
        public RecordsSend<? extends BaseRecords> toSend() {
            throw new UnsupportedOperationException();
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : closeables) {
            each.close();
        }
        server.close();
        loops.close();
    }

    private PeerClient client(byte[] secret, long requestTimeoutMs) {
        PeerClient client = new PeerClient(new PeerClient.Settings(SELF, "PLAINTEXT", false, MAX_REQUEST, requestTimeoutMs), loops, Runnable::run,
                () -> new MetadataImage(1, CLUSTER, OTHER, List.of(new BrokerImage(OTHER, "127.0.0.1", port, null)), Map.of(), Map.of(), Map.of(),
                        Map.of()),
                List.of(secret), new InterBrokerTls(TlsProvider.JDK), new PeerListener() {
                            @Override
                            public void onConnectionRefused(int broker) {
                                peerEvents.add("refused " + broker);
                            }

                            @Override
                            public void onConnectionLost(int broker) {
                                peerEvents.add("lost " + broker);
                            }
                        });
        closeables.add(client);
        return client;
    }

    private PeerClient client() {
        return client(SECRET, 20_000);
    }

    private static CompletableFuture<ApiMessage> heartbeat(PeerClient client) {
        return client.send(OTHER, ApiKeys.HEARTBEAT, (short) 4, new HeartbeatRequestData().setGroupId("g").setMemberId("m"));
    }

    private static <T> T get(CompletableFuture<T> response) throws Exception {
        return response.get(20, TimeUnit.SECONDS);
    }

    private static Throwable failure(CompletableFuture<?> response) throws Exception {
        try {
            return new AssertionError("Unexpected response: " + get(response));
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    private RequestContext nextPendingHeartbeat() throws InterruptedException {
        RequestContext context = pendingHeartbeats.poll(20, TimeUnit.SECONDS);
        assertThat(context).as("a heartbeat that reached its handler").isNotNull();
        return context;
    }

    private static PingBrokerRequestData ping(int number) {
        return new PingBrokerRequestData().setBroker(number);
    }

    /** A response that shows which request it belongs to. */
    private static ControllerResponseData doubled(PingBrokerRequestData ping) {
        return new ControllerResponseData().setErrorCodes(List.of((short) (2 * ping.broker())));
    }

    private static int number(ControllerResponseData response) {
        return response.errorCodes().get(0);
    }

    @Test
    void anAuthenticatedBrokerCanSendKafkaAndPrivateRequests() throws Exception {
        PeerClient client = client();
        CompletableFuture<ControllerResponseData> privateResponse = client.send(OTHER, ping(21), ControllerResponseData.class);
        CompletableFuture<ApiMessage> kafkaResponse = client.send(OTHER, ApiKeys.DELETE_TOPICS, (short) 6, new DeleteTopicsRequestData());

        assertThat(number(get(privateResponse))).isEqualTo(42);
        assertThat(((DeleteTopicsResponseData) get(kafkaResponse)).throttleTimeMs()).as("the broker id that the handler sees").isEqualTo(SELF);
        assertThat(server.clients()).extracting(each -> each.software()).containsOnly("milena-broker");
    }

    @Test
    void clientsAreDeniedInterBrokerApis() throws Exception {
        try (WireClient outsider = new WireClient(port)) {
            DeleteTopicsResponseData response = (DeleteTopicsResponseData) outsider.call(ApiKeys.DELETE_TOPICS, 6,
                    new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName("t"))));

            assertThat(response.responses().find("t").errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        }
    }

    @Test
    void aWrongSecretIsRejectedAndLoggedOnce() throws Exception {
        try (Logged serverLog = new Logged(BrokerAuthenticator.class.getName()); Logged clientLog = new Logged(Peer.class.getName())) {
            byte[] wrongSecret = SECRET.clone();
            wrongSecret[0]++;
            PeerClient client = client(wrongSecret, 20_000);
            for (int i = 0; i < 3; i++) {
                assertThat(failure(heartbeat(client))).isInstanceOf(RetriableException.class).hasMessageContaining("failed to authenticate "
                        + "as that broker");
            }
            assertThat(clientLog.messages()).singleElement().asString().startsWith("Broker 2 is unreachable: ")
                    .contains("the same metadata database");
            assertThat(serverLog.messages()).as("the client never sent its proof").isEmpty();

            for (int i = 0; i < 2; i++) {
                try (WireClient outsider = new WireClient(port)) {
                    Call<ApiMessage> challenge = Call.of((short) 0, new ProveMembershipRequestData().setCaller(7).setChallenge(new byte[32]), 0);
                    outsider.send(challenge.frame());
                    challenge.handleResponse(outsider.receive());
                    assertThat(((ProveMembershipResponseData) get(challenge.response())).errorCode()).isEqualTo(Errors.NONE.code());

                    Call<ApiMessage> proof = Call.of((short) 0, new ProveMembershipRequestData().setCaller(7).setProof(new byte[32]), 0);
                    outsider.send(proof.frame());
                    proof.handleResponse(outsider.receive());
                    assertThat(((ProveMembershipResponseData) get(proof.response())).errorCode())
                            .isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
                }
            }
            assertThat(serverLog.messages()).singleElement().asString()
                    .startsWith("Refused a request from 127.0.0.1: it claims to be broker 7 of this cluster, but failed to authenticate.")
                    .contains("the same metadata database");
        }
    }

    @Test
    void aBrokerOfAnotherClusterIsRejected() throws Exception {
        server.close();
        startServer(0, "another-cluster");

        assertThat(failure(heartbeat(client()))).isInstanceOf(RetriableException.class).hasRootCauseInstanceOf(ClusterAuthorizationException.class)
                .hasMessageContaining("is broker 2 of cluster another-cluster");
    }

    @Test
    void aSlowRequestDoesNotBlockOthers() throws Exception {
        PeerClient client = client();
        List<CompletableFuture<ApiMessage>> waiting = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            waiting.add(heartbeat(client));
        }
        assertThat(number(get(client.send(OTHER, ping(1), ControllerResponseData.class)))).isEqualTo(2);

        for (int i = 0; i < 5; i++) {
            nextPendingHeartbeat().reply(new HeartbeatResponseData());
        }
        for (CompletableFuture<ApiMessage> response : waiting) {
            assertThat(get(response)).isEqualTo(new HeartbeatResponseData());
        }
    }

    @Test
    void concurrentRequestsGetTheirOwnResponses() throws Exception {
        PeerClient client = client();
        List<CompletableFuture<ControllerResponseData>> responses = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            responses.add(client.send(OTHER, ping(i), ControllerResponseData.class));
        }
        for (int i = 0; i < responses.size(); i++) {
            assertThat(number(get(responses.get(i)))).isEqualTo(2 * i);
        }
        assertThat(server.connectionCount()).isBetween(1, 8);
    }

    @Test
    void fetchedRecordsAreSlicesOfOneArray() throws Exception {
        FetchResponseData response = (FetchResponseData) get(client().send(OTHER, ApiKeys.FETCH, (short) 13,
                new FetchRequestData().setMaxBytes(300_000)));

        List<PartitionData> partitions = response.responses().get(0).partitions();
        ByteBuffer first = ((MemoryRecords) partitions.get(0).records()).buffer();
        ByteBuffer second = ((MemoryRecords) partitions.get(1).records()).buffer();
        assertThat(first.remaining()).isEqualTo(300_000);
        assertThat(second.get(second.position())).isEqualTo((byte) 1);
        assertThat(first.array()).isSameAs(second.array());
    }

    @Test
    void aFollowersRecordsStayInPooledMemoryUntilTheyAreConsumed() throws Exception {
        PeerClient client = client();
        CompletableFuture<Void> consumed = new CompletableFuture<>();
        FetchResponseData response = (FetchResponseData) get(client.fetch(OTHER, (short) 13, new FetchRequestData().setMaxBytes(300_000), consumed));
        get(client.fetch(OTHER, (short) 13, new FetchRequestData().setMaxBytes(400_000), consumed));
        ByteBuffer records = ((MemoryRecords) response.responses().get(0).partitions().get(1).records()).buffer();
        assertThat(records.isDirect()).isTrue();
        assertThat(records).isEqualTo(ByteBuffer.allocate(300_000).put(0, (byte) 1));
        assertThat(client.fetchBuffers().usedBytes()).isGreaterThan(1_400_000);
        consumed.complete(null);
        assertThat(client.fetchBuffers().usedBytes()).isZero();
    }

    @Test
    void anOversizedResponseIsRejected() throws Exception {
        assertThat(failure(client().send(OTHER, ApiKeys.FETCH, (short) 13, new FetchRequestData().setMaxBytes(9 << 20))))
                .isInstanceOf(RetriableException.class).hasMessageContaining("exceeds the limit of 17825792 bytes");
    }

    @Test
    void aStoppedBrokerFailsInFlightRequestsAndIsReportedToTheListener() throws Exception {
        PeerClient client = client();
        CompletableFuture<ApiMessage> waiting = heartbeat(client);
        nextPendingHeartbeat();

        server.close();

        assertThat(failure(waiting)).isInstanceOf(RetriableException.class);
        assertThat(peerEvents.poll(20, TimeUnit.SECONDS)).isEqualTo("lost 2");
        assertThat(peerEvents.poll(20, TimeUnit.SECONDS)).as("without a further request").isEqualTo("refused 2");

        assertThat(failure(heartbeat(client))).isInstanceOf(RetriableException.class);
        assertThat(peerEvents.poll(20, TimeUnit.SECONDS)).isEqualTo("refused 2");

        startServer(port, CLUSTER);
        CompletableFuture<ApiMessage> afterRestart = heartbeat(client);
        nextPendingHeartbeat().reply(new HeartbeatResponseData());
        assertThat(get(afterRestart)).isEqualTo(new HeartbeatResponseData());
    }

    @Test
    void aRequestWithoutAResponseTimesOut() throws Exception {
        PeerClient client = client(SECRET, 300);

        assertThat(failure(heartbeat(client))).isInstanceOf(TimeoutException.class).hasMessage("Broker 2 did not respond to Heartbeat in time");
        assertThat(peerEvents).as("a slow broker is not reported as lost").isEmpty();
    }

    @Test
    void aRequestToAnOfflineBrokerFails() throws Exception {
        assertThat(failure(client().send(3, ApiKeys.HEARTBEAT, (short) 4, new HeartbeatRequestData()))).isInstanceOf(RetriableException.class)
                .hasMessageContaining("broker 3").hasMessageContaining("it is offline");
    }

    @Test
    void closeFailsInFlightRequestsAndReleasesResources() throws Exception {
        PeerClient client = client();
        CompletableFuture<ApiMessage> waiting = heartbeat(client);
        nextPendingHeartbeat();

        client.close();

        assertThat(failure(waiting)).isInstanceOf(RetriableException.class).hasMessage("This broker is stopping");
        assertThat(failure(heartbeat(client))).isInstanceOf(RetriableException.class).hasMessage("This broker is stopping");
        assertThat(client.allocator().pinnedDirectMemory()).isZero();
        assertThat(peerEvents).isEmpty();
        Wait.until("the server has closed the connection", () -> server.connectionCount() == 0);
    }

    @Test
    void aSerializationErrorFailsTheRequestsFuture() {
        CompletableFuture<ApiMessage> response = client().send(OTHER, ApiKeys.HEARTBEAT, (short) 0,
                new HeartbeatRequestData().setGroupId("g").setMemberId("m").setGroupInstanceId("not in version 0"));

        assertThatThrownBy(response::join).hasMessageContaining("groupInstanceId");
    }
}
