package org.milena.broker.handler.group;

import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DeleteShareGroupOffsetsResult;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** Enforced ACLs on the coordinator's share group APIs. The client is ANONYMOUS, which may read topic {@code open} and not see {@code hidden}. */
class ShareGroupAccessTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final TopicPartition OPEN = new TopicPartition("open", 0);
    private static final TopicPartition HIDDEN = new TopicPartition("hidden", 0);

    private static EmbeddedBroker broker;
    private static Admin root;
    private static Admin client;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN", "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_root=\"secret\";",
                "super.users", "User:root", "group.share.session.timeout.ms", "600000", "group.share.max.session.timeout.ms", "600000"));
        client = Admin.create(broker.properties());
        root = Admin.create(broker.properties("bootstrap.servers", broker.bootstrap("SASL_PLAINTEXT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=\"root\" password=\"secret\";"));
        root.createTopics(List.of(new NewTopic("open", 1, (short) 1), new NewTopic("hidden", 1, (short) 1))).all().get();
        allow(READ, TOPIC, "open");
        broker.broker().operations().acls().setMode(ADMIN, AclMode.ENFORCE).toCompletableFuture().join();
    }

    @AfterAll
    static void stop() {
        client.close();
        root.close();
        broker.close();
    }

    @Test
    void joiningNeedsTheGroupAndEveryTopic() throws Exception {
        create("joined");
        assertThat(join("joined", "open")).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        allow(READ, GROUP, "joined");
        assertThat(join("joined", "open", "hidden")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(join("joined", "open")).isEqualTo(Errors.NONE);
        assertThat(client.describeShareGroups(List.of("joined")).all().get().get("joined").members()).hasSize(1);

        allow(READ, TOPIC, "revoked");
        root.createTopics(List.of(new NewTopic("revoked", 1, (short) 1))).all().get();
        assertThat(join("joined", "revoked")).isEqualTo(Errors.NONE);
        root.deleteAcls(List.of(acl(READ, TOPIC, "revoked").toFilter())).all().get();
        assertThatThrownBy(client.describeShareGroups(List.of("joined")).all()::get).hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void describingOffsetsOmitsOrRefusesHiddenTopics() throws Exception {
        create("described");
        assertThatThrownBy(offsets(client, "described")::get).hasCauseInstanceOf(GroupAuthorizationException.class);
        allow(DESCRIBE, GROUP, "described");
        assertThat(offsets(client, "described").get()).containsOnlyKeys(OPEN);
        DescribeShareGroupOffsetsRequestGroup group = new DescribeShareGroupOffsetsRequestGroup().setGroupId("described")
                .setTopics(List.of(new DescribeShareGroupOffsetsRequestTopic().setTopicName("hidden").setPartitions(List.of(0))));
        try (WireClient wire = new WireClient(broker.port())) {
            DescribeShareGroupOffsetsResponseData response = (DescribeShareGroupOffsetsResponseData) wire.call(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                    0, new DescribeShareGroupOffsetsRequestData().setGroups(List.of(group)));
            assertThat(response.groups().get(0).topics().get(0).partitions()).singleElement().satisfies(partition -> {
                assertThat(partition.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                assertThat(partition.startOffset()).isEqualTo(-1);
            });
        }
    }

    @Test
    void offsetsChangeOnlyInReadableTopicsAndAreAudited() throws Exception {
        create("changed");
        assertThatThrownBy(client.alterShareGroupOffsets("changed", Map.of(OPEN, 5L)).all()::get)
                .hasCauseInstanceOf(GroupAuthorizationException.class);
        allow(READ, GROUP, "changed");
        AlterShareGroupOffsetsResult altered = client.alterShareGroupOffsets("changed", Map.of(OPEN, 5L, HIDDEN, 5L));
        assertThatThrownBy(altered.partitionResult(HIDDEN)::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(offsets(root, "changed").get().get(OPEN).startOffset()).isEqualTo(5);

        assertThatThrownBy(client.deleteShareGroupOffsets("changed", Set.of("open")).all()::get)
                .hasCauseInstanceOf(GroupAuthorizationException.class);
        allow(DELETE, GROUP, "changed");
        DeleteShareGroupOffsetsResult deleted = client.deleteShareGroupOffsets("changed", Set.of("open", "hidden"));
        assertThatThrownBy(deleted.topicResult("hidden")::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThat(offsets(root, "changed").get()).containsOnlyKeys(HIDDEN).extractingByKey(HIDDEN)
                .extracting(SharePartitionOffsetInfo::startOffset).isEqualTo(0L);
        Wait.untilAsserted("the audit entries", () -> assertThat(broker.broker().access().trail().latest(ADMIN, 50))
                .extracting(AuditTrail.Entry::toString).anyMatch(entry -> entry.contains("AlterShareGroupOffsets") && entry.contains("changed"))
                .anyMatch(entry -> entry.contains("DeleteShareGroupOffsets") && entry.contains("changed")));
    }

    @Test
    void settingTheDeadLetterTopicNeedsWriteOnIt() throws Exception {
        allow(ALTER_CONFIGS, GROUP, "configured");
        assertThatThrownBy(configure(ShareKeys.DEAD_LETTER_TOPIC, "failed")::get).hasCauseInstanceOf(TopicAuthorizationException.class);
        allow(WRITE, TOPIC, "failed");
        configure(ShareKeys.DEAD_LETTER_TOPIC, "failed").get();
        root.deleteAcls(List.of(acl(WRITE, TOPIC, "failed").toFilter())).all().get();
        configure(ShareKeys.DELIVERY_COUNT_LIMIT, "3").get();
        configure(ShareKeys.DEAD_LETTER_TOPIC, "").get();
        for (String invalid : List.of("__consumer_offsets", "_schemas", "no spaces")) {
            assertThatThrownBy(configure(ShareKeys.DEAD_LETTER_TOPIC, invalid)::get).hasCauseInstanceOf(InvalidConfigurationException.class);
        }
    }

    private static KafkaFuture<Void> configure(String key, String value) {
        return client.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "configured"),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all();
    }

    private static void create(String group) throws Exception {
        root.alterShareGroupOffsets(group, Map.of(OPEN, 0L, HIDDEN, 0L)).all().get();
    }

    private static KafkaFuture<Map<TopicPartition, SharePartitionOffsetInfo>> offsets(Admin admin, String group) {
        return admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(group);
    }

    private static Errors join(String group, String... topics) throws IOException {
        try (WireClient wire = new WireClient(broker.port())) {
            return Errors.forCode(((ShareGroupHeartbeatResponseData) wire.call(ApiKeys.SHARE_GROUP_HEARTBEAT, 1,
                    new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId("m").setSubscribedTopicNames(List.of(topics)))).errorCode());
        }
    }

    private static void allow(AclOperation operation, ResourceType type, String name) throws Exception {
        root.createAcls(List.of(acl(operation, type, name))).all().get();
    }

    private static AclBinding acl(AclOperation operation, ResourceType type, String name) {
        return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", operation, AclPermissionType.ALLOW));
    }
}
