package org.milena.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.registry.ApiClient.ADMINISTRATOR;
import static org.milena.registry.ApiClient.avro;
import static org.milena.registry.ApiClient.referring;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.Acl.Operation;
import org.milena.broker.api.security.Acl.Permission;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Rights on subjects by roles and ACLs, logins, and the audit. */
class AccessTest {

    private EmbeddedBroker broker;
    private Users users;
    private ApiClient admin;

    @BeforeEach
    void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        users = broker.broker().access().users();
        admin = ApiClient.of(broker);
        admin.register("address", avro("Address", "zip"));
        admin.register("orders-value", referring(avro("Order", "{'name':'to','type':'Address'}"), "Address", "address", 1));
        admin.register("salaries-value", avro("Salary", "amount"));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void rolesAndPrefixesApplyWithoutAcls() {
        ApiClient viewer = user("vera", Role.VIEWER);
        ApiClient operator = user("otto", Role.OPERATOR, "orders");

        assertThat(viewer.ok("GET /subjects")).isEqualTo("['address','orders-value','salaries-value']");
        viewer.fails(40301, "POST /subjects/new/versions", avro("New"));
        viewer.fails(40301, "DELETE /subjects/salaries-value");
        assertThat(operator.ok("GET /subjects")).isEqualTo("['orders-value']");
        operator.register("orders-key", avro("Key"));
        operator.ok("PUT /config/orders-key", "{'compatibility':'NONE'}");
        operator.fails(40301, "GET /subjects/salaries-value/versions/1");
        operator.fails(40301, "GET /subjects/unknown/versions/1");
        assertThat(operator.fails(40301, "GET /schemas/ids/3")).doesNotContain("salaries");
        operator.fails(40301, "PUT /config", "{'compatibility':'NONE'}");
        operator.fails(40301, "PUT /mode/orders-new", "{'mode':'IMPORT'}");
        operator.fails(40301, "POST /takeover");
        admin.as("ANONYMOUS").fails(40301, "GET /subjects");
    }

    @Test
    void anApplicationHasTheRightsOfItsTopicAndReadsWhatItsSchemasReferTo() {
        ApiClient shop = user("shop", Role.NONE);
        enforce(acl("shop", Permission.ALLOW, Operation.WRITE, "orders"));

        assertThat(shop.ok("GET /subjects")).isEqualTo("['orders-value']");
        shop.ok("GET /subjects/address/versions/1");
        shop.ok("GET /schemas/ids/1");
        shop.register("orders-key", avro("Key"));
        shop.ok("PUT /config/orders-key", "{'compatibility':'BACKWARD'}");
        shop.fails(40408, "GET /config/orders-key");
        shop.fails(40301, "PUT /config/orders-key", "{'compatibility':'NONE'}");
        shop.fails(40301, "DELETE /subjects/orders-key");
        shop.fails(40301, "POST /subjects/address/versions", avro("Address"));
        shop.fails(40301, "POST /subjects/orders-key/versions", referring(avro("Key"), "Salary", "salaries-value", 1));
    }

    @Test
    void anAclOnTheSubjectOverridesTheTopic() {
        ApiClient shop = user("shop", Role.NONE);
        ApiClient operator = user("otto", Role.OPERATOR);
        enforce(acl("shop", Permission.ALLOW, Operation.WRITE, "orders"), acl("shop", Permission.DENY, Operation.WRITE, "subject:orders-key"),
                acl("shop", Permission.ALLOW, Operation.WRITE, "subject:shared/money.proto"),
                acl("otto", Permission.DENY, Operation.ALL, "salaries"));

        shop.fails(40301, "POST /subjects/orders-key/versions", avro("Key"));
        shop.register("shared%2Fmoney.proto", avro("Money"));
        operator.fails(40301, "GET /subjects/salaries-value/versions");
    }

    @Test
    void aliasesGuidsAndContextsGiveNoFurtherRights() {
        admin.register(":.eu:orders-value", avro("European"));
        admin.ok("PUT /config/orders-key", "{'alias':'salaries-value'}");
        admin.ok("PUT /config/orders", "{'alias':'address'}");
        ApiClient shop = user("shop", Role.NONE);
        ApiClient europe = user("europe", Role.NONE);
        enforce(acl("shop", Permission.ALLOW, Operation.ALL, "orders"), acl("shop", Permission.ALLOW, Operation.READ, "address"),
                new Acl("User:europe", Acl.WILDCARD, Permission.ALLOW, Operation.ALL, Acl.ResourceType.TOPIC, Acl.PatternType.PREFIXED,
                        "subject::.eu:"));

        shop.ok("GET /schemas/guids/" + admin.guid("orders-value"));
        assertThat(shop.fails(40301, "GET /schemas/guids/" + admin.guid("salaries-value"))).doesNotContain("salaries");
        shop.fails(40301, "GET /subjects/orders-key/versions/1");
        shop.fails(40301, "POST /subjects/orders-key/versions", avro("Salary", "amount"));
        shop.ok("GET /subjects/orders/versions/1");
        shop.fails(40301, "POST /subjects/orders/versions", avro("Address"));
        shop.fails(40301, "PUT /config/orders-value", "{'alias':'salaries-value'}");
        shop.fails(40301, "GET /contexts/.eu/schemas/ids/1");
        shop.fails(40301, "POST /subjects/:.eu:orders-key/versions", avro("Key"));
        assertThat(shop.ok("GET /contexts")).isEqualTo("['.']");
        europe.register(":.eu:orders-key", avro("Key"));
        europe.ok("PUT /config/:.eu:", "{'compatibility':'NONE'}");
        europe.fails(40301, "GET /subjects/orders-value/versions");
        int secret = admin.register("Secret", avro("Secret"));
        admin.ok("PUT /mode/:.eu:bills-value", "{'mode':'IMPORT'}");
        admin.register(":.eu:bills-value", avro("Bill").put("id", secret));
        assertThat(europe.fails(42208, "GET /schemas/ids/" + secret + "?subject=bills-value")).contains(":.eu:bills-value").doesNotContain("Secret");
        ApiClient operator = user("otto", Role.OPERATOR);
        operator.fails(40301, "PUT /config/:.__GLOBAL:", "{'compatibility':'NONE'}");
        operator.fails(40301, "POST /unconfirmed-configs");
    }

    @Test
    void aUserWithoutARoleLogsInWithAToken() throws LoginRefusedException {
        user("shop", Role.NONE);
        String token = users.createToken(ADMINISTRATOR, "shop", "registry", null);

        assertThat(users.loginClient(null, token, "127.0.0.1").name()).isEqualTo("shop");
        assertThat(users.loginClient("shop", token, "127.0.0.1").name()).isEqualTo("shop");
        assertThatThrownBy(() -> users.loginClient("anna", token, "127.0.0.1")).isInstanceOf(LoginRefusedException.class);
        assertThatThrownBy(() -> users.authenticateToken(token, "127.0.0.1")).hasMessageContaining("no role");
    }

    @Test
    void changesAndRefusalsAreAudited() {
        admin.register("salaries-value", avro("Salary", "amount"));
        user("vera", Role.VIEWER).fails(40301, "DELETE /subjects/salaries-value");
        admin.ok("PUT /config/salaries-value", "{'compatibility':'FULL'}");

        Wait.untilAsserted("the audit has all entries", () -> assertThat(broker.broker().access().trail()
                .search(ADMINISTRATOR, new Query("salaries", null, null, Long.MAX_VALUE, 10)))
                .extracting(entry -> entry.user() + " " + entry.operation() + " " + entry.after() + " " + entry.result())
                .containsExactly("anna AlterSchemaConfig compatibility=FULL done", "vera DeleteSubject null FORBIDDEN",
                        "anna RegisterSchema version 1, id 3 done"));
    }

    private ApiClient user(String name, Role role, String... topics) {
        users.save(ADMINISTRATOR, new User(name, role, List.of(topics), List.of(), false));
        return admin.as(name);
    }

    private void enforce(Acl... acls) {
        broker.broker().operations().acls().create(ADMINISTRATOR, List.of(acls)).toCompletableFuture().join();
        broker.broker().operations().acls().setMode(ADMINISTRATOR, AclMode.ENFORCE).toCompletableFuture().join();
    }

    private static Acl acl(String user, Permission permission, Operation operation, String topic) {
        return new Acl("User:" + user, Acl.WILDCARD, permission, operation, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, topic);
    }
}
