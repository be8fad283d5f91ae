package org.milena.broker.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.security.Acl;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.Membership;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** The lifetime of the logins of connectors and queries. */
class JobLoginTest {

    @TempDir
    Path dir;

    private static boolean isAccepted(EmbeddedBroker broker, Map<String, Object> login) {
        return broker.broker().access().serviceLogins().verify((String) login.get("username"), (String) login.get("password")).isPresent();
    }

    @Test
    void aLoginEndsWithItsJobOnEveryBrokerAndIsNotRevived() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        store.raiseLevel(Membership.LEVEL, Set.of()); // the brokers would take 30 s
        FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
        try (EmbeddedBroker first = EmbeddedBroker.startMemberWithUsers(dir.resolve("1"), store.forAnother(), Map.of("node.id", "1"), users);
             EmbeddedBroker second = EmbeddedBroker.startMemberWithUsers(dir.resolve("2"), store.forAnother(), Map.of("node.id", "2"), users)) {
            ServiceFixture one = new ServiceFixture(first);
            ServiceFixture two = new ServiceFixture(second);
            Wait.until("the feature level", () -> "SWITCHING".equals(one.call("connect/bind-logins").get("stage")));
            String name = "c:".repeat(150);
            Object[] job = {"grant", one.grant("anna"), "job", name + "\nsink"};
            Map<String, Object> login = one.call("connect/client", job);
            assertThat(two.call("connect/jobs")).containsEntry("jobs", List.of(name));
            try (Admin admin = Admin.create(two.client("connect", job))) {
                admin.listTopics().names().get();
                one.call("connect/end-job", "job", name);
                assertThat(isAccepted(first, two.call("connect/client", job))).isTrue();
                Wait.untilAsserted("the connection is closed and the login refused",
                        () -> assertThatThrownBy(() -> admin.listTopics().names().get()).hasMessageContaining("Invalid username or password"));
            }
            assertThat(List.of(first, second)).noneMatch(broker -> isAccepted(broker, login));
        }
    }

    @Test
    void unboundLoginsWorkUntilTheirServiceHasSwitched() {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir)) {
            ServiceFixture services = new ServiceFixture(broker);
            Object[] job = {"grant", services.grant("anna"), "job", "q"};
            List<Map<String, Object>> unbound = List.of(services.call("sql/client", job), services.call("sql/client", job[0], job[1]));
            Map<String, Object> ofConnect = services.call("connect/client", job);
            services.call("sql/bind-logins");
            List<Map<String, Object>> kept = List.of(services.call("sql/client", job), services.call("sql/client", job[0], job[1]),
                    services.call("sql/client"), ofConnect);
            assertThat(unbound).allMatch(login -> isAccepted(broker, login));

            services.call("sql/refuse-unbound-logins");
            assertThat(services.call("sql/bind-logins")).containsEntry("stage", "BOUND");
            assertThat(unbound).noneMatch(login -> isAccepted(broker, login));
            assertThat(kept).allMatch(login -> isAccepted(broker, login));
        }
    }

    @Test
    void loginsStayUnboundWhileAnEarlierReleaseCanJoin() {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir)) {
            ((RegisteredBrokers) broker.broker().topics().features())
                    .update(new ClusterView(1, 1, 1, Feature.JOB_LOGINS.level() - 1, List.of()), Map.of());
            assertThat(new ServiceFixture(broker).call("sql/bind-logins")).containsEntry("stage", "UNBOUND");
        }
    }

    @Test
    void aDenyTakesItsGroupFromAConnector() {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir)) {
            ServiceFixture services = new ServiceFixture(broker);
            broker.broker().access().users().save(ServiceFixture.ANNA, new User("bob", Role.OPERATOR, List.of("team."), List.of("team."), false));
            Object[] check = {"grant", services.grant("bob"), "job", "c\nsink", "operation", "DELETE", "resourceType", "GROUP", "names",
                List.of("connect-c")};
            assertThat(services.call("connect/authorize", check)).containsEntry("allowed", List.of("connect-c"));
            services.createAcl(new Acl("User:bob", Acl.WILDCARD, Acl.Permission.DENY, Acl.Operation.ALL, Acl.ResourceType.GROUP,
                    Acl.PatternType.LITERAL, "connect-c"));
            assertThat(services.call("connect/authorize", check)).containsEntry("allowed", List.of());
        }
    }
}
