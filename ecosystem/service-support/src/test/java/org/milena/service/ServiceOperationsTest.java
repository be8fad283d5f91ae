package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.operation.Caller.Origin;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** The operations of a local broker, of a remote one, and of a cluster that has none. */
class ServiceOperationsTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final URI URL = URI.create("http://127.0.0.1:1/milena-sql");

    @TempDir
    Path dir;

    @Test
    void aLocalBrokerProvidesLoginsAndDecisions() throws Exception {
        try (EmbeddedBroker broker = start(); ServiceOperations operations = ServiceOperations.of(settings(Map.of()), broker::services)) {
            works(broker, operations);
            assertThat(operations.client().registry()).isEmpty();
        }
    }

    @Test
    void aRemoteBrokerProvidesTheSame() throws Exception {
        try (EmbeddedBroker broker = start(); StubServer console = new StubServer(request -> !request.authorization().equals("Bearer right")
                ? new StubServer.Response(401, "{}") : new StubServer.Response(200, JSON.writeValueAsString(broker.services().apply(
                        request.uri().substring("/milena/api/v1/services/".length()), JSON.readValue(request.body(), new TypeReference<>() { })))))) {
            ServiceOperations operations = ServiceOperations.of(settings(Map.of("milena.url", console.url() + "/milena/", "milena.token", "right")));
            works(broker, operations);
            assertThat(operations.client().registry().orElseThrow().url()).hasToString(console.url() + "/milena/registry");

            assertThatThrownBy(ServiceOperations.of(settings(Map.of("milena.url", console.url() + "/milena", "milena.token", "wrong")))::client)
                    .isInstanceOf(BrokerUnavailableException.class).hasMessageContaining("refuses the token");
        }
    }

    private static void works(EmbeddedBroker broker, ServiceOperations operations) throws Exception {
        String password = broker.broker().access().users()
                .generatePassword(new org.milena.broker.api.operation.Caller("anna", Origin.CONSOLE, null), "anna", null);
        Caller anna = operations.authenticate(Urls.basic("anna", password), "127.0.0.1");
        assertThat(anna.isAdministrator()).isTrue();
        assertThat(anna.origin()).isEqualTo("REST");
        assertThat(Caller.nameOf(anna.grant())).isEqualTo("anna");
        assertThat(operations.user(anna.grant()).rights()).isEqualTo(anna.rights());
        assertThatThrownBy(() -> operations.authenticate(Urls.basic("anna", "wrong"), "127.0.0.1")).isInstanceOf(LoginRefusedException.class);
        assertThatThrownBy(() -> operations.authenticate(null, "127.0.0.1")).isInstanceOf(LoginRefusedException.class);
        assertThatThrownBy(() -> operations.client(anna.grant().replace("anna", "nobody"), "q")).isInstanceOf(UserGoneException.class);
        assertThat(operations.authorize(anna.grant(), AclOperation.READ, ResourceType.TOPIC, List.of("orders", "_milena-sql-queries")))
                .containsExactly("orders");

        ClientAccess own = operations.client();
        assertThat(operations.authenticate(own.authorization().orElseThrow(), "127.0.0.1").rights()).containsExactly(Caller.SERVICE);
        assertThat(own.toString()).doesNotContain("password");
        try (Admin admin = Admin.create(new HashMap<>(own.properties()))) {
            admin.createTopics(List.of(new NewTopic("_milena-sql-queries", 1, own.replicationFactor()))).all().get();
        }
    }

    @Test
    void theRegistrationFollowsARedeployedBrokerAndEndsWithTheService() {
        AtomicReference<BiFunction<String, Map<String, Object>, Map<String, Object>>> bound = new AtomicReference<>();
        List<String> calls = new CopyOnWriteArrayList<>();
        ServiceOperations operations = ServiceOperations.of(settings(Map.of()), bound::get);
        operations.register(URL, () -> ServiceStatus.of(ServiceStatus.State.RUNNING, ""));
        assertThatThrownBy(operations::client).isInstanceOf(BrokerUnavailableException.class).hasMessageContaining("Deploy milena.ear");
        List<String> expected = new ArrayList<>();
        for (String broker : List.of("first", "second")) {
            bound.set((operation, arguments) -> {
                calls.add(broker + " " + operation);
                return Map.of();
            });
            expected.add(broker + " sql/register");
            Wait.until("the registration", () -> calls.equals(expected));
        }
        operations.close();
        assertThat(calls).endsWith("second sql/register", "second sql/unregister");
        Wait.until("the thread's end",
                () -> Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().equals("milena-sql-status")));
    }

    @Test
    void aListenerThatRequiresACertificateNeedsTheOperatorsKeystore() {
        BiFunction<String, Map<String, Object>, Map<String, Object>> broker = (operation, arguments) -> Map.of("certificateRequired", true,
                "properties", Map.of("ssl.truststore.type", "PEM", "ssl.truststore.certificates", "the broker's"), "username", "u", "password", "p",
                "replicationFactor", 3);
        assertThatThrownBy(ServiceOperations.of(settings(Map.of()), () -> broker)::client)
                .hasMessageContaining("milena.sql.client.ssl.keystore.location");
        assertThat(ServiceOperations.of(settings(Map.of("client.ssl.keystore.location", "k", "client.ssl.truststore.location", "t")), () -> broker)
                .client().properties()).isEqualTo(Map.of("ssl.keystore.location", "k", "ssl.truststore.location", "t"));
    }

    @Test
    void apacheKafkaHasTheOperatorsPropertiesAndOneLogin() {
        ServiceOperations operations = ServiceOperations.of(settings(Map.of("bootstrap.servers", "127.0.0.1:1", "client.security.protocol", "SSL",
                "admin.user", "하늘", "admin.password", "secret")));
        assertThat(operations.client("0:하늘", "q").properties()).isEqualTo(Map.of("bootstrap.servers", "127.0.0.1:1", "security.protocol", "SSL"));
        assertThat(operations.authenticate(Urls.basic("하늘", "secret"), "127.0.0.1").isAdministrator()).isTrue();
        for (String wrong : new String[] {null, "", "Basic", "Bearer secret", Urls.basic("admin", "secret"), Urls.basic("하늘", "")}) {
            assertThatThrownBy(() -> operations.authenticate(wrong, "127.0.0.1")).isInstanceOf(LoginRefusedException.class);
        }
        assertThatThrownBy(() -> ServiceOperations.of(settings(Map.of("bootstrap.servers", "127.0.0.1:1")))
                .authenticate(Urls.basic("admin", ""), "127.0.0.1")).hasMessageContaining("Set milena.sql.admin.password");
    }

    private EmbeddedBroker start() {
        return EmbeddedBroker.startWithUsers(dir, new InMemoryMetadataStore(), Map.of(), FaultyAccessStore.withAdministrator("anna"));
    }

    private ServiceSettings settings(Map<String, String> values) {
        return ServiceSettings.of(ServiceKind.SQL, values, dir);
    }
}
