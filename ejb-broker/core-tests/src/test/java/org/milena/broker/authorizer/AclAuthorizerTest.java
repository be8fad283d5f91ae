package org.milena.broker.authorizer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.api.security.Acl.ResourceType.CLUSTER;
import static org.milena.broker.api.security.Acl.ResourceType.TOPIC;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.access.RoleAuthorizer;
import org.milena.broker.acl.AclSet;
import org.milena.broker.acl.StoredAcl;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.Verdict.Rule;
import org.milena.broker.group.SimWorld;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.TestAuthorizers;

/** Modes, super users, roles, the cache and the denial log, without a broker. */
class AclAuthorizerTest {

    private static final Resource ORDERS = Resource.topic("own.orders");

    private final SimWorld clock = new SimWorld();
    private final Map<String, User> users = new HashMap<>();
    private long userVersion;
    private final AclAuthorizer authorizer = new AclAuthorizer(new RoleAuthorizer(principal -> Optional.ofNullable(users.get(principal.name()))
            .filter(user -> principal.source() == Principal.Source.STORED_USER), () -> userVersion), policy(AclMode.OFF), clock);
    private final Authorization app = new Authorization(authorizer, TestAuthorizers.client("app"));

    private static AclPolicy policy(AclMode mode, Acl... acls) {
        return new AclPolicy(mode, AclSet.EMPTY.with(Stream.of(acls).collect(Collectors.toMap(StoredAcl::key, StoredAcl::encode))),
                Set.of("User:root", "User:ANONYMOUS"), false);
    }

    private void set(AclMode mode, Acl... acls) {
        authorizer.update(() -> policy(mode, acls));
    }

    private static Acl acl(Acl.Permission permission, Acl.Operation operation, Acl.ResourceType type, String name) {
        return new Acl("User:*", "*", permission, operation, type, Acl.PatternType.LITERAL, name);
    }

    private Authorization login(String name, Role role) {
        users.put(name, new User(name, role, List.of("own"), List.of("own"), false));
        userVersion++;
        return new Authorization(authorizer, new Principal(new KafkaPrincipal("User", name), InetAddress.getLoopbackAddress(),
                Principal.Origin.CLIENT, Principal.Source.STORED_USER));
    }

    private static boolean may(Authorization caller, Operation operation, Resource resource) {
        return caller.authorize(operation, resource).isAllowed();
    }

    @ParameterizedTest
    @EnumSource
    void changesOfSecurityAreEnforcedInEveryMode(AclMode mode) {
        Authorization anonymous = new Authorization(authorizer, Principal.anonymous(InetAddress.getLoopbackAddress()));
        for (Operation operation : List.of(Operation.ALTER_SECURITY, Operation.ALTER_SECURITY_CONFIGS)) {
            set(mode);
            assertThat(may(app, operation, Resource.CLUSTER)).isFalse();
            assertThat(may(login("otto", Role.OPERATOR), operation, Resource.CLUSTER)).isFalse();
            assertThat(may(login("anna", Role.ADMINISTRATOR), operation, Resource.CLUSTER)).isTrue();
            assertThat(may(new Authorization(authorizer, TestAuthorizers.client("anna")), operation, Resource.CLUSTER)).as("a certificate").isFalse();
            assertThat(may(new Authorization(authorizer, TestAuthorizers.client("root")), operation, Resource.CLUSTER)).isTrue();

            set(mode, acl(Acl.Permission.ALLOW, Acl.Operation.ALL, CLUSTER, Acl.CLUSTER_NAME));
            assertThat(may(app, operation, Resource.CLUSTER)).isTrue();
            assertThat(anonymous.allowsEverything()).as("as a super user").isTrue();
            assertThat(anonymous.authorize(operation, Resource.CLUSTER).error()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            assertThat(anonymous.allows(operation, Resource.CLUSTER)).isFalse();
        }
    }

    @Test
    void aRoleAllowsWithinItsPrefixesAndOneConnectionFollowsItsChanges() {
        set(AclMode.ENFORCE);
        Authorization client = login("rita", Role.READER);
        assertThat(may(client, Operation.READ, ORDERS) && may(client, Operation.READ, Resource.group("own.app"))
                && may(client, Operation.ALTER_OFFSETS, ORDERS)).isTrue();
        assertThat(may(client, Operation.READ, Resource.group("other")) || may(client, Operation.READ, Resource.topic("other"))
                || may(client, Operation.WRITE, ORDERS)).isFalse();

        login("rita", Role.OPERATOR);
        assertThat(may(client, Operation.WRITE, ORDERS) && may(client, Operation.WRITE, Resource.transactionalId("own.tx"))).isTrue();
        assertThat(may(client, Operation.CREATE, Resource.CLUSTER)).isFalse();
        login("rita", Role.ADMINISTRATOR);
        assertThat(client.allowsEverything()).isTrue();
        login("rita", Role.NONE);
        assertThat(client.allowsEverything() || may(client, Operation.DESCRIBE, ORDERS)).isFalse();
        assertThat(may(client, Operation.CONNECT, Resource.CLUSTER)).isTrue();
    }

    @Test
    void noRoleBelowAdministratorWritesToAnInternalTopic() {
        set(AclMode.ENFORCE);
        Authorization operator = login("otto", Role.OPERATOR);
        users.put("otto", new User("otto", Role.OPERATOR, List.of(), List.of(), false));

        assertThat(may(operator, Operation.WRITE, Resource.topic("any"))).isTrue();
        assertThat(may(operator, Operation.WRITE, Resource.topic("__transaction_state"))).isFalse();
    }

    @Test
    void anEnforcedDenyOverridesARoleInTheConsoleTooAndAnAllowAddsNothingThere() {
        Acl[] acls = {acl(Acl.Permission.DENY, Acl.Operation.ALL, TOPIC, "own.orders"), acl(Acl.Permission.ALLOW, Acl.Operation.ALL, TOPIC, "other")};
        Authorization client = login("otto", Role.OPERATOR);
        Authorization console = new Authorization(authorizer, Principal.of(new Caller("otto", Caller.Origin.CONSOLE, "10.0.0.1")));
        set(AclMode.SHADOW, acls);
        assertThat(may(console, Operation.READ, ORDERS) && console.nameLimits().topics().test("own.orders")).isTrue();
        assertThat(may(console, Operation.READ, Resource.topic("other"))).isFalse();

        set(AclMode.ENFORCE, acls);
        for (Authorization caller : List.of(client, console)) {
            assertThat(may(caller, Operation.READ, ORDERS) || may(caller, Operation.ELECT_LEADERS, ORDERS)).isFalse();
            assertThat(may(caller, Operation.ELECT_LEADERS, Resource.topic("own.bills"))).isTrue();
        }
        assertThat(Stream.of("own.orders", "own.bills", "other").filter(console.nameLimits().topics())).containsExactly("own.bills");
        assertThat(may(client, Operation.READ, Resource.topic("other"))).isTrue();
        assertThat(may(login("anna", Role.ADMINISTRATOR), Operation.READ, ORDERS)).isTrue();
        assertThat(may(new Authorization(authorizer, Principal.of(new Caller("otto", Caller.Origin.APPLICATION, null))), Operation.READ, ORDERS))
                .isTrue();
    }

    @Test
    void denialsAreAggregatedUntilTheirGrantIsCreatedAndFilteringIsNoDenial() {
        assertThat(may(app, Operation.READ, ORDERS)).as("off").isTrue();
        set(AclMode.SHADOW);
        assertThat(may(app, Operation.READ, ORDERS)).isTrue();
        clock.advance(5);
        assertThat(may(app, Operation.READ, ORDERS)).isTrue();
        set(AclMode.ENFORCE);
        assertThat(app.allows(Operation.DESCRIBE, ORDERS)).isFalse();

        assertThat(authorizer.openDenials()).singleElement().satisfies(denial -> {
            assertThat(denial.count()).isEqualTo(2);
            assertThat(denial.last()).isEqualTo(denial.first().plusMillis(5));
            assertThat(denial.enforced()).isFalse();
            assertThat(denial.verdict().rule()).isEqualTo(Rule.NO_MATCHING_ACL);
        });
        set(AclMode.ENFORCE, authorizer.openDenials().get(0).verdict().grant());
        assertThat(may(app, Operation.READ, ORDERS)).isTrue();
        assertThat(authorizer.openDenials()).isEmpty();
        assertThat(List.of(authorizer.denials().shadowCount(), authorizer.denials().enforcedCount())).containsExactly(2L, 0L);
    }

    @Test
    void aNameThatLooksLikeTheWildcardIsNeverOfferedAsAGrant() {
        set(AclMode.ENFORCE);
        may(app, Operation.READ, Resource.group("*"));
        may(new Authorization(authorizer, TestAuthorizers.client("*")), Operation.READ, ORDERS);

        assertThat(authorizer.openDenials()).hasSize(2).allMatch(denial -> denial.verdict().grant() == null);
    }

    @Test
    void aFloodOfDenialsIsBoundedInMemoryAndInTheLog() {
        set(AclMode.ENFORCE);
        try (Logged log = new Logged(DenialLog.CATEGORY)) {
            IntStream.range(0, 2).forEach(again -> may(app, Operation.READ, Resource.group("two\nlines")));
            assertThat(log.messages()).singleElement().asString()
                    .startsWith("Principal = User:app is Denied operation = READ from host = ").contains("GROUP:LITERAL:two?lines");

            IntStream.range(0, 1_500).forEach(i -> may(app, Operation.READ, Resource.group("g" + i)));
            assertThat(log.messages()).hasSize(DenialLog.MAX_LINES_PER_MINUTE);
            clock.advance(60_000);
            may(app, Operation.READ, Resource.group("x".repeat(30_000)));
            assertThat(log.messages()).hasSize(DenialLog.MAX_LINES_PER_MINUTE + 1).allMatch(line -> line.length() < 1_500);
        }
        assertThat(authorizer.openDenials()).hasSize(DenialLog.MAX_ENTRIES);
    }
}
