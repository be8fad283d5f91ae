package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.acl.AclSet;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.authorizer.AclAuthorizer;
import org.milena.broker.authorizer.AclPolicy;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;

/**
 * What each role may request, and with which error and message it is refused. The decisions in role-matrix.txt are released behaviour: the REST API
 * derives its status codes from these errors.
 */
class RoleMatrixTest {

    private static final List<String> OWN = List.of("own");
    private static final List<String> ALL = List.of();
    private static final List<User> USERS = List.of(
            new User("viewer", Role.VIEWER, ALL, ALL, false),
            new User("reader", Role.READER, ALL, ALL, false),
            new User("operator", Role.OPERATOR, ALL, ALL, false),
            new User("admin", Role.ADMINISTRATOR, ALL, ALL, false),
            new User("viewer*", Role.VIEWER, OWN, OWN, false),
            new User("reader*", Role.READER, OWN, OWN, false),
            new User("operator*", Role.OPERATOR, OWN, OWN, false),
            new User("admin*", Role.ADMINISTRATOR, OWN, OWN, false),
            new User("topics*", Role.OPERATOR, OWN, ALL, false),
            new User("groups*", Role.OPERATOR, ALL, OWN, false));

    /** Neither enforcement, nor super.users, nor allow.everyone.if.no.acl.found changes what a role may do. */
    private static final Authorizer ENFORCING = new AclAuthorizer(new RoleAuthorizer(principal -> user(principal.name()), () -> 0),
            new AclPolicy(AclMode.ENFORCE, AclSet.EMPTY, Set.of("User:viewer"), true), BrokerClock.SYSTEM);

    private static EmbeddedBroker broker;

    private final MatrixRequests requests = new MatrixRequests();

    /** A broker of a cluster serves all APIs. */
    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.startMember(dir, new InMemoryMetadataStore(), Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void everyRoleKeepsExactlyItsRights() throws IOException {
        List<String> expected = matrix();
        for (Caller.Origin origin : List.of(Caller.Origin.CONSOLE, Caller.Origin.REST)) {
            List<String> actual = expected.stream().map(RoleMatrixTest::row).map(row -> row + " " + USERS.stream()
                    .map(user -> cell(user, decide(new Caller(user.name(), origin, null), requests.get(row)))).collect(Collectors.joining(" ")))
                    .toList();
            assertThat(actual.stream().filter(line -> !expected.contains(line))).as("rows that differ through %s", origin).isEmpty();
        }
        assertThat(expected.stream().map(RoleMatrixTest::row)).containsAll(requests.rows());
    }

    @Test
    void everyApiHasARow() throws IOException {
        assertThat(matrix().stream().map(line -> row(line).split(":")[0]))
                .containsAll(broker.broker().apis().all().stream().map(api -> api.spec().name()).toList());
    }

    @Test
    void anUnknownUserIsRefusedEveryRequest() throws IOException {
        for (String line : matrix()) {
            assertThat(decide(new Caller("eve", Caller.Origin.CONSOLE, null), requests.get(row(line)))).as(row(line))
                    .isInstanceOf(Errors.CLUSTER_AUTHORIZATION_FAILED.exception().getClass()).hasMessage("There is no user eve. Log in");
        }
    }

    @Test
    void anApplicationIsRefusedNothing() throws IOException {
        for (String line : matrix()) {
            assertThat(decide(new Caller("viewer*", Caller.Origin.APPLICATION, null), requests.get(row(line)))).as(row(line)).isNull();
        }
    }

    /** Returns the refusal, or null if the request would be served. */
    private ApiException decide(Caller caller, ApiMessage request) {
        ApiSpec api = broker.broker().apis().of(request).spec();
        Authorization authorization = new Authorization(ENFORCING, Principal.of(caller));
        // Sent as if another broker had forwarded it, so that only the role decides on requests between brokers, too.
        TestRequest context = new TestRequest(api, api.versionOf(request), authorization, 2);
        new RequestProcessor(broker.broker().apis()).process(context, request, (served, authorized) -> served.noReply());
        try {
            context.await();
            return null;
        } catch (ApiException e) {
            return e;
        }
    }

    private static Optional<User> user(String name) {
        return USERS.stream().filter(user -> user.name().equals(name)).findAny();
    }

    /** The matrix's word for a refusal with exactly the expected error and message; any other refusal is spelled out. */
    private static String cell(User user, ApiException refusal) {
        if (refusal == null) {
            return "ok";
        }
        String name = user.name();
        String text = Errors.forException(refusal) + ": " + refusal.getMessage();
        String hasRole = ", but " + name + " has the role " + user.role().name().toLowerCase(Locale.ROOT);
        String unlimited = " requires a user without topic or group prefixes, but " + name + " is limited by prefixes";
        String topics = "TOPIC_AUTHORIZATION_FAILED: " + name + " may only use topics that begin with " + String.join("", user.topics()) + ", not ";
        return Map.of(
                "CLUSTER_AUTHORIZATION_FAILED: This operation requires the role reader" + hasRole, "READER",
                "CLUSTER_AUTHORIZATION_FAILED: This operation requires the role operator" + hasRole, "OPERATOR",
                "CLUSTER_AUTHORIZATION_FAILED: This operation requires the role administrator" + hasRole, "ADMIN",
                "CLUSTER_AUTHORIZATION_FAILED: Electing leaders for all partitions" + unlimited, "election",
                "CLUSTER_AUTHORIZATION_FAILED: Completing an XA branch" + unlimited, "xa",
                topics + "other", "topic",
                topics + "a topic that is identified by its id", "topic-id",
                "GROUP_AUTHORIZATION_FAILED: " + name + " may only use groups that begin with own, not other", "group",
                "TRANSACTIONAL_ID_AUTHORIZATION_FAILED: " + name + " is limited to topics " + user.topics() + " and groups " + user.groups()
                        + ", and the transactional id other has none of these prefixes", "txn-id").getOrDefault(text, "(" + text + ")");
    }

    private static List<String> matrix() throws IOException {
        try (InputStream file = RoleMatrixTest.class.getResourceAsStream("/role-matrix.txt")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#"))
                    .map(line -> line.replaceAll(" +", " ")).toList();
        }
    }

    private static String row(String line) {
        return line.substring(0, line.indexOf(' '));
    }
}
