package org.milena.broker.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.service.ServiceFixture.ANNA;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.authorizer.Service;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.ManualTime;

/** The service operations other than {@code client}, and the rights on the services. */
class ServiceOperationsTest {

    @TempDir
    Path dir;

    private EmbeddedBroker broker;
    private ServiceFixture services;
    private Users users;

    @BeforeEach
    void start() {
        broker = EmbeddedBroker.start(dir);
        services = new ServiceFixture(broker);
        users = broker.broker().access().users();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private static String basic(Object name, Object password) {
        return "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private Map<String, Object> authenticate(String service, String header) {
        return services.call(service + "/authenticate", "authorization", header, "address", "127.0.0.1");
    }

    private Object rights(String service, String user) {
        return services.call(service + "/authorize", "grant", services.grant(user)).get("rights");
    }

    private static Acl allow(String user, Acl.Operation operation, String topic) {
        return Acl.allow("User:" + user, operation, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, topic);
    }

    @Test
    void authenticatesPasswordsTokensAndTheServiceItselfButNoJob() {
        String grant = services.createUser("영희", Role.READER);
        String password = users.generatePassword(ANNA, "영희", null);
        assertThat(authenticate("sql", basic("영희", password))).containsEntry("grant", grant).containsEntry("role", "READER");
        assertThat(authenticate("sql", "Bearer " + users.createToken(ANNA, "영희", "ci", null))).containsEntry("grant", grant);

        Map<String, Object> own = services.call("sql/client");
        Map<String, Object> job = services.call("sql/client", "grant", grant, "job", "q");
        assertThat(authenticate("sql", basic(own.get("username"), own.get("password")))).containsEntry("rights", List.of("service"));
        assertThat(authenticate("connect", basic(own.get("username"), own.get("password")))).containsEntry("error", "unauthenticated");
        for (String header : List.of("", "Basic !", "Digest x", "Bearer x", "Milena-Console a.b", basic(own.get("username"), job.get("password")),
                basic(job.get("username"), job.get("password")))) {
            assertThat(authenticate("sql", header)).as(header).containsEntry("error", "unauthenticated");
        }
    }

    @Test
    void theConsolesHeaderIsValidForOneServiceAndOneMinute() {
        String header = broker.broker().services().authorization(new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7"), "connect");
        assertThat(authenticate("connect", header)).containsEntry("name", "anna").containsEntry("origin", "CONSOLE")
                .containsEntry("address", "192.0.2.7");
        assertThat(authenticate("sql", header)).containsEntry("error", "unauthenticated");

        ManualTime time = new ManualTime();
        HttpLogins logins = new HttpLogins(users, broker.broker().access().serviceLogins(), time);
        String signed = logins.consoleHeader(Service.SQL, broker.broker().access().serviceLogins().grantOf("anna").orElseThrow(), null);
        time.advance(60_000);
        assertThat(logins.authenticate(Service.SQL, signed, "").grant().name()).isEqualTo("anna");
        time.advance(1);
        assertThatThrownBy(() -> logins.authenticate(Service.SQL, signed, "")).hasMessageContaining("expired");
    }

    @Test
    void managingConnectorsNeedsAnAdministratorOrAnAclForExactlyThat() {
        services.createUser("olga", Role.OPERATOR);
        services.createUser("app", Role.NONE);
        services.createAcl(allow("olga", Acl.Operation.ALL, "*"));
        assertThat(rights("connect", "anna")).isEqualTo(List.of("view", "manage", "administer"));
        assertThat(rights("connect", "olga")).isEqualTo(List.of("view"));
        assertThat(rights("sql", "olga")).isEqualTo(List.of("view", "query", "manage"));
        assertThat(rights("connect", "app")).isEqualTo(List.of());

        services.createAcl(allow("app", Acl.Operation.ALTER, "service:connect"));
        assertThat(rights("connect", "app")).isEqualTo(List.of("view", "manage"));
        assertThat(rights("sql", "app")).isEqualTo(List.of());
    }

    @Test
    void authorizesByRolePrefixesAndAcls() {
        String grant = services.createUser("rita", Role.READER, "shop.");
        List<String> names = List.of("shop.orders", "shop.cards", "payroll", "_milena-sql-queries");
        Supplier<Object> readable = () -> services.call("sql/authorize", "grant", grant, "operation", "READ", "resourceType", "TOPIC", "names", names)
                .get("allowed");
        assertThat(readable.get()).isEqualTo(List.of("shop.orders", "shop.cards"));

        services.createAcl(allow("rita", Acl.Operation.READ, "payroll"));
        services.createAcl(allow("rita", Acl.Operation.READ, "_milena-sql-queries"));
        services.createAcl(new Acl("User:rita", "*", Acl.Permission.DENY, Acl.Operation.READ, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL,
                "shop.cards"));
        broker.broker().operations().acls().setMode(ANNA, AclMode.ENFORCE).toCompletableFuture().join();
        assertThat(readable.get()).isEqualTo(List.of("shop.orders", "payroll"));
        assertThat(services.call("sql/authorize", "grant", grant, "operation", "DESCRIBE_CONFIGS", "resourceType", "TOPIC", "names",
                List.of("payroll", "other"))).containsEntry("allowed", List.of("payroll"));
    }

    @Test
    void theRegistryAcceptsAJobAsItsUserAndTheServiceForReading() throws Exception {
        Map<String, Object> job = services.call("connect/client", "grant", services.createUser("olga", Role.OPERATOR), "job", "cdc");
        Map<String, Object> own = services.call("connect/client");
        assertThat(users.loginClient((String) job.get("username"), (String) job.get("password"), "127.0.0.1").name()).isEqualTo("olga");
        assertThatThrownBy(() -> users.loginClient((String) job.get("username"), (String) own.get("password"), "127.0.0.1"))
                .hasMessageContaining("wrong");
        assertThatThrownBy(() -> users.login((String) job.get("username"), (String) job.get("password"), "127.0.0.1")).hasMessageContaining("wrong");

        Caller service = new Caller(users.loginClient((String) own.get("username"), (String) own.get("password"), "127.0.0.1").name(),
                Caller.Origin.REST, null);
        SchemaStorage schemas = broker.broker().schemaStorage();
        assertThat(schemas.allows(service, SchemaStorage.Right.READ, "orders-value")).isTrue();
        assertThat(schemas.allows(service, SchemaStorage.Right.REGISTER, "orders-value")).isFalse();
        assertThatThrownBy(() -> services.createUser("_milena-connect", Role.VIEWER)).hasMessageContaining("reserved");
    }

    @Test
    void auditsInTheUsersName() {
        assertThat(services.call("connect/audit", "grant", services.grant("anna"), "action", "CreateConnector", "resource", "cdc", "after", "a=b",
                "error", "DENIED")).isEmpty();
        assertThat(broker.broker().access().trail().latest(ANNA, 1)).singleElement().satisfies(entry -> assertThat(
                List.of(entry.user(), entry.operation(), entry.subject(), entry.after(), entry.result()))
                .containsExactly("anna", "CreateConnector", "cdc", "a=b", "DENIED"));
    }

    @Test
    void onlyAnAdministratorCallsFromAnotherServerAndCannotRegister() {
        ServiceOperations operations = broker.broker().services();
        services.createUser("olga", Role.OPERATOR);
        assertThatThrownBy(() -> operations.call(new Caller("olga", Caller.Origin.REST, null), "sql", "client", Map.of()))
                .hasMessageContaining("administrator");
        assertThat(operations.call(ANNA, "sql", "client", Map.of())).containsEntry("username", "_milena-sql");

        services.call("sql/register", "url", "http://localhost/milena-sql", "status", (Supplier<?>) Map::of);
        assertThat(operations.call(ANNA, "sql", "unregister", Map.of())).containsEntry("error", "invalid");
        assertThat(operations.registration("sql").orElseThrow().url()).isEqualTo("http://localhost/milena-sql");
        broker.close();
        assertThat(operations.registration("sql")).isEmpty();
        assertThat(services.call("sql/client")).containsEntry("error", "unavailable");
    }

    @Test
    void namesWhatIsWrongWithTheArguments() {
        assertThat(services.call("ksql/client")).containsEntry("message", "The service must be connect or sql");
        assertThat(services.call("sql/client", "grant", "anna")).containsEntry("message", "The argument grant is not a grant");
        assertThat(services.call("sql/client", "job", 1)).containsEntry("message", "The argument job must be a string");
        assertThat(services.call("sql/client", "job", "x".repeat(321))).containsEntry("error", "invalid");
        assertThat(services.call("sql/client", "listener", "inner"))
                .containsEntry("message", "The broker has no listener inner. Its listeners are [PLAINTEXT]");
    }

    @Test
    void theBrokerLeavesTheServicesSettingsToThem() {
        BrokerConfig.refuseUnknown(Map.of("milena.connect.plugin.path", "/plugins", "milena.sql.url", "http://sql"));
        assertThatThrownBy(() -> BrokerConfig.refuseUnknown(Map.of("milena.connector", "x"))).hasMessageContaining("Unknown configuration");
    }
}
