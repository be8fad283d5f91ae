package org.milena.broker.handler.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.group.streams.Topologies;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** A Streams group under enforced ACLs, from its first heartbeat to the console's view of it. The client is ANONYMOUS. */
class StreamsGroupAccessTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @AutoClose
    private EmbeddedBroker broker;
    @AutoClose
    private Admin root;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN", "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_root=\"secret\";",
                "super.users", "User:root", "group.streams.session.timeout.ms", "600000", "group.streams.initial.rebalance.delay.ms", "0",
                "group.streams.assignment.interval.ms", "0", "offsets.topic.num.partitions", "1"));
        root = Admin.create(broker.properties("bootstrap.servers", broker.bootstrap("SASL_PLAINTEXT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=\"root\" password=\"secret\";"));
        root.createTopics(List.of(new NewTopic("in", 2, (short) 1))).all().get();
        root.listConsumerGroupOffsets("app").all().get(); // Creates the offsets topic, and waits for the coordinator.
        allow(AclOperation.READ, ResourceType.TOPIC, "in");
        broker.broker().operations().acls().setMode(ADMIN, AclMode.ENFORCE).toCompletableFuture().join();
    }

    @Test
    void internalTopicsAreCreatedWithTheMembersPermissionsAndAudited() throws Exception {
        assertThat(join().errorCode()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
        allow(AclOperation.READ, ResourceType.GROUP, "app");
        assertThat(join().errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        allow(AclOperation.DESCRIBE, ResourceType.TOPIC, "in-log");
        assertThat(join().status()).singleElement().satisfies(status -> assertThat(status.statusDetail()).contains("Creation failed: in-log"));
        assertThat(root.listTopics().names().get()).containsExactly("in");

        allow(AclOperation.CREATE, ResourceType.TOPIC, "in-log");

        Wait.until("the tasks", () -> !join().activeTasks().isEmpty());
        Wait.untilAsserted("the audit entry", () -> assertThat(broker.broker().access().trail().latest(ADMIN, 50))
                .extracting(AuditTrail.Entry::toString).anyMatch(entry -> entry.matches(".*ANONYMOUS.*CreateTopics.*in-log.*")));
        GroupOperations groups = broker.broker().operations().groups();
        assertThat(groups.describe(ADMIN, "app").toCompletableFuture().join().members().get(0).assigned()).containsExactly("in-0", "in-1");
        assertThat(groups.tasks(ADMIN, "app").toCompletableFuture().join()).map(task -> task.id() + task.partitions() + task.owner().id())
                .containsExactly("0_0[in-0]m", "0_1[in-1]m");
        try (Admin client = Admin.create(broker.properties())) {
            assertThat(client.describeStreamsGroups(List.of("app")).all().get().get("app").members()).hasSize(1);
            root.deleteAcls(List.of(acl(AclOperation.READ, ResourceType.TOPIC, "in").toFilter())).all().get();
            assertThatThrownBy(client.describeStreamsGroups(List.of("app")).all()::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    private StreamsGroupHeartbeatResponseData join() throws IOException {
        try (WireClient wire = new WireClient(broker.port())) {
            return (StreamsGroupHeartbeatResponseData) wire.call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0,
                    Topologies.join("app", "m", Topologies.counting("in")));
        }
    }

    private void allow(AclOperation operation, ResourceType type, String name) throws Exception {
        root.createAcls(List.of(acl(operation, type, name))).all().get();
    }

    private static AclBinding acl(AclOperation operation, ResourceType type, String name) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }
}
