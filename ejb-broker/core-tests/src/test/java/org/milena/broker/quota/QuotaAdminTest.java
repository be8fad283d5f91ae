package org.milena.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.quota.QuotaFixture.APPLICATION;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.QuotaType;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.controller.config.QuotaAlteration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.testing.Wait;

/** DescribeClientQuotas and AlterClientQuotas through Kafka's admin client. */
class QuotaAdminTest {

    private static final String RATE = "producer_byte_rate";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static EmbeddedBroker broker;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN", "super.users", "User:root",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_root=\"root-password\";"));
        admin = Admin.create(broker.properties("bootstrap.servers", broker.bootstrap("SASL_PLAINTEXT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=\"root\" password=\"root-password\";"));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @AfterEach
    void removeQuotas() {
        QuotaFixture.removeAll(broker);
    }

    private static ClientQuotaEntity entity(String... typesAndNames) {
        return new ClientQuotaEntity(QuotaFixture.entity(typesAndNames).names());
    }

    private static ClientQuotaAlteration change(ClientQuotaEntity entity, String key, Double value) {
        return new ClientQuotaAlteration(entity, List.of(new Op(key, value)));
    }

    private static void alter(ClientQuotaAlteration... changes) throws Exception {
        admin.alterClientQuotas(List.of(changes)).all().get();
    }

    private static Map<ClientQuotaEntity, Map<String, Double>> describe(boolean strict, ClientQuotaFilterComponent... parts) throws Exception {
        return admin.describeClientQuotas(strict ? ClientQuotaFilter.containsOnly(List.of(parts)) : ClientQuotaFilter.contains(List.of(parts)))
                .entities().get();
    }

    @Test
    void anyNameIsKeptApartAndFitsTheStore() throws Exception {
        Map<ClientQuotaEntity, Map<String, Double>> expected = new HashMap<>();
        for (String name : new String[] {null, "", "<default>", "%3Cdefault%3E", "CN=a, O=b/c", "nul\0 한글\n", "é".repeat(16_000)}) {
            double limit = 1e9 + expected.size();
            alter(change(entity("user", name, "client-id", name), RATE, limit));
            expected.put(entity("user", name, "client-id", name), Map.of(RATE, limit));
        }
        assertThat(describe(false)).isEqualTo(expected);
        MetadataKinds.CLIENT_QUOTAS.encode(broker.broker().metadata().image()).forEach((key, entries) -> {
            assertThat(key).hasSize(64);
            assertThat(entries.values()).allMatch(value -> value.matches("\\p{Graph}*"));
        });
    }

    @Test
    void filtersMatchAsInKafka() throws Exception {
        ClientQuotaEntity anna = entity("user", "anna");
        ClientQuotaEntity annasApp = entity("user", "anna", "client-id", "app");
        ClientQuotaEntity anyUser = entity("user", null);
        alter(change(anna, RATE, 1e9), change(annasApp, RATE, 1e9), change(anyUser, RATE, 1e9),
                change(entity("ip", "0:0:0:0:0:0:0:1"), "connection_creation_rate", 5.0));
        assertThat(describe(false, ClientQuotaFilterComponent.ofEntity("user", "anna"))).containsOnlyKeys(anna, annasApp);
        assertThat(describe(true, ClientQuotaFilterComponent.ofEntityType("user"))).containsOnlyKeys(anna, anyUser);
        assertThat(describe(false, ClientQuotaFilterComponent.ofDefaultEntity("user"))).containsOnlyKeys(anyUser);
        assertThat(describe(true, ClientQuotaFilterComponent.ofEntity("ip", "::0:1"))).containsOnlyKeys(entity("ip", "::1"));
        assertThat(describe(true)).isEmpty();
        assertThatThrownBy(() -> describe(false, ClientQuotaFilterComponent.ofEntityType("team")))
                .hasCauseInstanceOf(UnsupportedVersionException.class);
        for (String second : List.of("user", "ip", "")) {
            assertThatThrownBy(() -> describe(false, ClientQuotaFilterComponent.ofEntityType("user"),
                    ClientQuotaFilterComponent.ofEntityType(second))).hasCauseInstanceOf(InvalidRequestException.class);
        }
        alter(change(anna, RATE, null));
        assertThat(describe(true, ClientQuotaFilterComponent.ofEntityType("user"))).containsOnlyKeys(anyUser);
    }

    @Test
    void anInvalidEntryFailsAloneAndChangesNothing() throws Exception {
        ClientQuotaEntity anna = entity("user", "anna");
        ClientQuotaAlteration valid = change(entity("user", "ben"), "request_percentage", 0.5);
        for (ClientQuotaAlteration invalid : List.of(change(entity(), RATE, 1.0), change(entity("team", "a"), RATE, 1.0),
                change(anna, "bytes", 1.0), change(anna, "connection_creation_rate", 1.0), change(entity("ip", "::1"), RATE, 1.0),
                change(entity("ip", "kafka.example"), "connection_creation_rate", 1.0), change(entity("ip", null), "connection_creation_rate", 3e9),
                change(entity("ip", "::1", "user", "anna"), RATE, 1.0), change(anna, RATE, 0.0), change(anna, RATE, 1.5),
                change(anna, "request_percentage", Double.NaN), new ClientQuotaAlteration(anna, List.of(new Op(RATE, 1.0), new Op(RATE, 2.0))))) {
            var results = admin.alterClientQuotas(List.of(invalid, valid)).values();
            assertThatThrownBy(results.get(invalid.entity())::get).as("%s", invalid).hasCauseInstanceOf(InvalidRequestException.class);
            results.get(valid.entity()).get();
        }
        assertThatThrownBy(() -> alter(change(anna, RATE, 1.0), change(anna, RATE, 2.0))).hasCauseInstanceOf(InvalidRequestException.class);
        admin.alterClientQuotas(List.of(change(anna, RATE, 1.0)), new AlterClientQuotasOptions().validateOnly(true)).all().get();
        assertThat(describe(false)).containsOnlyKeys(valid.entity());
    }

    @Test
    void anonymousClientsAndUnknownUsersAreRefused() throws Exception {
        try (Admin anonymous = Admin.create(broker.properties())) {
            assertThatThrownBy(anonymous.alterClientQuotas(List.of(change(entity("user", "anna"), RATE, 1.0))).all()::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
        var quotas = broker.broker().operations().quotas();
        assertThatThrownBy(quotas.throttled(new Caller("eve", Caller.Origin.CONSOLE, null)).toCompletableFuture()::join)
                .hasMessageContaining("There is no user eve");
        assertThatThrownBy(quotas.alter(APPLICATION, QuotaFixture.entity("user", "x".repeat(40_000)), Map.of(QuotaType.PRODUCER_BYTE_RATE, 1.0),
                Set.of()).toCompletableFuture()::join).hasMessageContaining("must not be longer");
        assertThat(describe(false)).isEmpty();
    }

    @Test
    void quotasCannotBeSetDuringARollingUpgrade() {
        TestGate upgrading = new TestGate().lacking(Feature.SECURITY, List.of(3));
        AdminContext context = new AdminContext(null, null, broker.broker().metadata(), null, null, null, null, null, null);
        var request = new AlterClientQuotasRequest.Builder(List.of(change(entity("user", "anna"), RATE, 1.0)), false).build().data();
        assertThat(new QuotaAlteration(context, null, upgrading).alter(request).entries().get(0).errorMessage()).contains("brokers [3]");
    }

    @Test
    void aChangeIsAudited() throws Exception {
        try (Logged audit = new Logged(AuditLog.CATEGORY)) {
            alter(change(entity("user", "audited"), RATE, 1e7));
            Wait.untilAsserted("the change is logged", () -> assertThat(audit.messages())
                    .anyMatch(line -> line.contains("root") && line.contains("quota of user 'audited': producer_byte_rate=10000000")));
        }
    }
}
