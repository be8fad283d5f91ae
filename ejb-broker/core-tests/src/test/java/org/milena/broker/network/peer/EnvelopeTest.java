package org.milena.broker.network.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.access.RoleAuthorizer;
import org.milena.broker.acl.AclSet;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.authorizer.AclAuthorizer;
import org.milena.broker.authorizer.AclPolicy;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.PeerListener;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.handler.cluster.EnvelopeApi;
import org.milena.broker.handler.member.BrokerAuthenticator;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.network.BrokerServer;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.NetworkConfig;
import org.milena.broker.network.RequestListener;
import org.milena.broker.network.WireClient;
import org.milena.broker.network.tls.TlsProvider;
import org.milena.broker.testing.TestApis;
import org.milena.broker.testing.TestAuthorizers;
import org.milena.broker.time.BrokerClock;

/** Broker 1 forwards requests to broker 2, which serves on a real socket. */
class EnvelopeTest {

    private static final int RECEIVER = 2;
    private static final String CLUSTER = "a-cluster";
    private static final byte[] SECRET = "the cluster's secret".getBytes(StandardCharsets.UTF_8);
    private static final short VERSION = 5;
    private static final Authorizer DENY_SECRET = TestAuthorizers.denying(Resource.topic("secret"));

    private final EventLoops loops = new EventLoops(Thread::new, 1);
    private final List<RequestContext> received = new CopyOnWriteArrayList<>();
    private BrokerServer server;
    private PeerClient peers;

    private void start(Authorizer authorizer, boolean servesEnvelopes) throws IOException {
        ApiRegistry registry = new ApiRegistry(authorizer, new AuditLog());
        registry.register(new BrokerAuthenticator(RECEIVER, () -> CLUSTER, SECRET, null, caller -> true, BrokerClock.SYSTEM).api())
                .register(TestApis.api(ApiKeys.API_VERSIONS, (context, request) -> context.reply(versions(registry))))
                .register(TestApis.api(ApiKeys.DELETE_TOPICS, (RequestContext context, DeleteTopicsRequestData request) -> {
                    received.add(context);
                    context.authorization().require(Operation.DELETE, Resource.topic(request.topicNames().get(0)));
                    context.fail(Errors.UNKNOWN_TOPIC_OR_PARTITION.exception());
                }));
        if (servesEnvelopes) {
            registry.register(EnvelopeApi.api());
        }
        NetworkConfig config = new NetworkConfig(List.of(new NetworkConfig.Endpoint("PLAINTEXT", "127.0.0.1", 0)), 1 << 20, 8 << 20,
                Integer.MAX_VALUE, Integer.MAX_VALUE, 600_000, -1, -1, 50, 32);
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry, ConnectionPolicies.OPEN,
                RequestListener.NONE, () -> true);
        server.start();
        MetadataImage image = new MetadataImage(1, CLUSTER, RECEIVER, List.of(new BrokerImage(RECEIVER, "127.0.0.1", port(), null)),
                Map.of(), Map.of(), Map.of(), Map.of());
        peers = new PeerClient(new PeerClient.Settings(1, "PLAINTEXT", false, 1 << 20), loops, Runnable::run, () -> image, List.of(SECRET),
                new InterBrokerTls(TlsProvider.JDK), new PeerListener() {
            @Override
            public void onConnectionRefused(int broker) {
                // the request fails, too
            }

            @Override
            public void onConnectionLost(int broker) {
                // the request fails, too
            }
        });
    }

    private static ApiVersionsResponseData versions(ApiRegistry registry) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        registry.all().forEach(api -> response.apiKeys().add(new ApiVersion().setApiKey(api.spec().id())));
        return response;
    }

    private int port() {
        return server.addresses().get(0).getPort();
    }

    @AfterEach
    void stop() throws InterruptedException {
        peers.close();
        server.close();
        loops.close();
    }

    @Test
    void theReceiverAuthorizesTheFirstSender() throws Exception {
        start(DENY_SECRET, true);
        Principal anna = new Principal(new KafkaPrincipal("User", "anna"), InetAddress.getByName("2001:db8::1"), Principal.Origin.CLIENT,
                Principal.Source.EXTERNAL);
        assertThat(delete(peers.onBehalfOf(anna), "secret")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(delete(peers.onBehalfOf(anna), "open")).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(received).hasSize(2).allSatisfy(context -> {
            assertThat(context.authorization().principal()).isEqualTo(anna);
            assertThat(context.principal()).isEqualTo(anna.identity());
            assertThat(context.clientAddress()).isEqualTo(anna.host());
        });
        assertThat(delete(peers, "secret")).as("the broker's own next request").isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void aUserWhomTheReceiverHasNotReadYetHasTheRightsKnownToTheSender() throws Exception {
        start(new AclAuthorizer(new RoleAuthorizer(principal -> Optional.empty(), () -> 0), new AclPolicy(AclMode.OFF, AclSet.EMPTY, Set.of(), false),
                BrokerClock.SYSTEM), true);
        User user = new User("anna", Role.OPERATOR, List.of("open"), List.of("shop"), true);
        Principal anna = new RoleAuthorizer(principal -> Optional.of(user), () -> 0)
                .forForwarding(Principal.of(new Caller("anna", Caller.Origin.REST, null)));
        assertThat(delete(peers.onBehalfOf(anna), "open")).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(delete(peers.onBehalfOf(anna), "secret")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(received.get(0).authorization().principal().user()).isEqualTo(user);
    }

    @Test
    void aBrokerThatServesNoEnvelopesGetsThePlainRequest() throws Exception {
        start(Authorizer.ALLOW_ALL, false);
        assertThat(delete(peers.onBehalfOf(TestAuthorizers.client("anna")), "open")).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(received).singleElement().extracting(RequestContext::principal).isEqualTo(KafkaPrincipal.ANONYMOUS);
    }

    @Test
    void aClientCannotAssertAPrincipal() throws Exception {
        start(Authorizer.ALLOW_ALL, true);
        try (WireClient client = new WireClient(port())) {
            client.send(Call.of(ApiKeys.DELETE_TOPICS, VERSION, request("open"), 0).onBehalfOf(TestAuthorizers.client("anna")).envelope());
            assertThat(client.closedByServer()).isTrue();
        }
        assertThat(received).isEmpty();
    }

    private static DeleteTopicsRequestData request(String topic) {
        return new DeleteTopicsRequestData().setTopicNames(List.of(topic));
    }

    private static Errors delete(InterBrokerSender route, String topic) throws Exception {
        DeleteTopicsResponseData response =
                (DeleteTopicsResponseData) route.send(RECEIVER, ApiKeys.DELETE_TOPICS, VERSION, request(topic)).get(30, TimeUnit.SECONDS);
        return Errors.forCode(response.responses().iterator().next().errorCode());
    }
}
