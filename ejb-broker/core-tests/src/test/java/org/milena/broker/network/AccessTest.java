package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.NoPeers;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.Operations;
import org.milena.broker.operation.statistics.StatisticsSources;
import org.milena.broker.operation.tiered.BrokerShare;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Ports;

/** Tests with a custom authorizer that Kafka clients and console users are denied before the handler runs, and that both are audited. */
class AccessTest {

    private static final short VERSION = ApiKeys.DELETE_TOPICS.latestVersion();

    /** Only Anna may delete topics, and only from a known address. The topic "secret" is denied to all. */
    private final Authorizer authorizer = (principal, operation, resource) -> {
        boolean anna = principal.name().equals("anna") && !principal.host().isAnyLocalAddress();
        boolean denied = operation == Operation.DELETE ? !anna
                : resource.equals(Resource.topic("secret")) || operation == Operation.CREATE && resource.equals(Resource.CLUSTER);
        return denied ? Decision.denied(resource, "Only Anna may") : Decision.ALLOWED;
    };
    private final Logged audit = new Logged(AuditLog.CATEGORY);
    private final ExecutorService responseExecutor = Executors.newSingleThreadExecutor();
    private EmbeddedBroker broker;
    private EventLoops loops;
    private BrokerServer server;
    private Operations operations;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        int port = Ports.reserve();
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("advertised.listeners", "PLAINTEXT://127.0.0.1:" + port));
        ApiRegistry registry = new ApiRegistry(authorizer, new AuditLog());
        broker.broker().apis().all().forEach(registry::register);
        loops = new EventLoops(Thread::new, 1);
        NetworkConfig config = new NetworkConfig(List.of(new NetworkConfig.Endpoint("PLAINTEXT", "127.0.0.1", port)), 1 << 20, 8 << 20,
                Integer.MAX_VALUE, Integer.MAX_VALUE, 600_000, -1, -1, 50, 10);
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry, ConnectionPolicies.OPEN,
                RequestListener.NONE, () -> true);
        server.start();
        operations = new Operations(registry, broker.broker().metadata()::image, caller -> NameLimits.NONE, () -> BrokerConfig.of(Map.of()),
                loops::controlExecutor, responseExecutor, loops.timer(), BrokerClock.SYSTEM,
                new StatisticsSources(null, null, null, null, null, null, null, new TestGate(), null, null), new NoPeers(),
                broker.broker().access().authorizer(), () -> CompletableFuture.completedFuture(Set.of()), () -> BrokerShare.UNUSED);
    }

    @AfterEach
    void stop() {
        audit.close();
        operations.close();
        responseExecutor.shutdown();
        server.close();
        broker.close();
        loops.close();
    }

    @Test
    void aKafkaClientIsAuthorizedPerTopic() throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", "127.0.0.1:" + server.addresses().get(0).getPort());
        try (Admin admin = Admin.create(config);
             Producer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            CreateTopicsResult created = admin.createTopics(List.of(new NewTopic("secret", 1, (short) 1), new NewTopic("open", 1, (short) 1)));
            created.values().get("open").get();
            assertThatThrownBy(created.values().get("secret")::get).hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(broker.broker().metadata().image().topicsByName()).containsOnlyKeys("open");
            assertThat(audit.messages()).singleElement().asString().contains("done \"open\"", "TOPIC_AUTHORIZATION_FAILED \"secret\"");

            broker.broker().topics().autoCreate(List.of("secret")).get();
            assertThat(admin.listTopics().names().get()).containsExactly("open");
            assertThat(producer.send(new ProducerRecord<>("open", "value")).get().offset()).isZero();
            assertThatThrownBy(producer.send(new ProducerRecord<>("secret", "value"))::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aDeniedRequestGetsTheAuthorizationErrorOfItsApi() throws Exception {
        ByteBuffer frame = RequestUtils.serialize(new RequestHeaderData().setRequestApiKey(ApiKeys.DELETE_TOPICS.id).setRequestApiVersion(VERSION)
                .setClientId("eve\n"), ApiKeys.DELETE_TOPICS.requestHeaderVersion(VERSION),
                new DeleteTopicsRequestData().setTopics(List.of(new DeleteTopicState().setName("orders"))), VERSION);
        ByteBufferAccessor response = new ByteBufferAccessor(new InVmAccess(server, 1).apply(1, () -> { }).apply(frame).toCompletableFuture().get());
        new ResponseHeaderData(response, ApiKeys.DELETE_TOPICS.responseHeaderVersion(VERSION));
        assertThat(new DeleteTopicsResponseData(response, VERSION).responses()).hasSize(1).allMatch(topic ->
                topic.name().equals("orders") && topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(audit.messages()).hasSize(1).first().asString().startsWith("DeleteTopics by User:(application) from ")
                .endsWith(" through application, client \"eve\\n\": TOPIC_AUTHORIZATION_FAILED \"orders\"");
    }

    @Test
    void aConsoleUserGetsTheReasonForADenial() throws Exception {
        broker.broker().topics().autoCreate(List.of("orders")).get();
        delete("anna", "2001:db8::1");
        assertThatThrownBy(() -> delete("eve", "192.0.2.1")).hasRootCauseMessage("Topic orders can't be deleted: Only Anna may");
        assertThatThrownBy(() -> delete("anna", "localhost")).as("a host name is not resolved to an address")
                .hasRootCauseMessage("Topic orders can't be deleted: Only Anna may");
        assertThat(audit.messages()).containsExactly("DeleteTopics by User:anna from 2001:db8:0:0:0:0:0:1 through console: done \"orders\"",
                "DeleteTopics by User:eve from 192.0.2.1 through console: TOPIC_AUTHORIZATION_FAILED \"orders\"",
                "DeleteTopics by User:anna from 0.0.0.0 through console: TOPIC_AUTHORIZATION_FAILED \"orders\"");
    }

    @Test
    void theAuditLogOmitsAMissingAddress() {
        new AuditLog().record(new Caller("bean", Caller.Origin.APPLICATION, null), "CreateUser", "admin", null, null, "done");
        assertThat(audit.messages()).containsExactly("CreateUser by User:bean through application: done \"admin\"");
    }

    private void delete(String name, String address) throws Exception {
        operations.topics().delete(new Caller(name, Caller.Origin.CONSOLE, address), "orders").toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
}
