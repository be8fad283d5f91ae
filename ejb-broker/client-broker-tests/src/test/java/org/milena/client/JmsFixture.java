package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.milena.broker.cluster.Feature;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.security.SecurityConfig;
import org.milena.testing.Wait;

/** Brokers that enforce ACLs, and clients of three users: root is a super user, and shop and bank have all rights of a JMS user on their prefix. */
final class JmsFixture implements AutoCloseable {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    final List<EmbeddedBroker> brokers = new ArrayList<>();
    final Admin admin;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    JmsFixture(Path dir, int size, String aclMode) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        for (int id = 1; id <= size; id++) {
            Map<String, String> config = new HashMap<>(Map.of("node.id", String.valueOf(id), "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                    "sasl.enabled.mechanisms", "PLAIN", "super.users", "User:root", "milena.acl.mode", aclMode, "milena.segment.cache.bytes", "0",
                    "offsets.topic.num.partitions", "3", "log.retention.check.interval.ms", "100", "log.initial.task.delay.ms", "0",
                    "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_root=secret user_shop=secret user_bank=secret;"));
            brokers.add(size == 1 ? EmbeddedBroker.start(dir, store, config)
                    : EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), config));
            opened.push(brokers.get(id - 1));
        }
        if (size > 1) {
            everywhere("all brokers", image -> image.brokers().size() == size);
            store.raiseLevel(Feature.JMS.level(), Set.of()); // the brokers would take 30 s
            Wait.until("the feature level", () -> brokers.stream().allMatch(b -> b.broker().topics().features().isFinal(Feature.JMS)));
        }
        admin = admin("root");
        for (String user : List.of("shop", "bank")) {
            allow(user, ResourceType.TOPIC, user, AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE);
            allow(user, ResourceType.GROUP, user, AclOperation.READ);
        }
    }

    /** Grants the operations on a prefix. */
    void allow(String user, ResourceType type, String prefix, AclOperation... operations) throws Exception {
        acls(user, new ResourcePattern(type, prefix, PatternType.PREFIXED), AclPermissionType.ALLOW, operations);
    }

    void acls(String user, ResourcePattern pattern, AclPermissionType permission, AclOperation... operations) throws Exception {
        List<AclBinding> acls = Stream.of(operations)
                .map(operation -> new AclBinding(pattern, new AccessControlEntry("User:" + user, "*", operation, permission))).toList();
        admin.createAcls(acls).all().get();
        Wait.until("the ACLs", () -> brokers.stream().map(b -> AclMetadata.of(b.broker().metadata().image()).revision()).distinct().count() == 1);
    }

    void everywhere(String what, Predicate<MetadataImage> condition) {
        Wait.until(what, () -> brokers.stream().map(each -> each.broker().metadata().image()).allMatch(condition));
    }

    MetadataImage image() {
        return brokers.get(0).broker().metadata().image();
    }

    private static Map<String, String> login(String user) {
        return Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                PLAIN + "username=" + user + " password=secret;");
    }

    Map<String, Object> properties(String user) {
        Map<String, Object> properties = new HashMap<>(login(user));
        properties.put("bootstrap.servers", brokers.get(0).bootstrap());
        return properties;
    }

    Admin admin(String user) {
        Admin client = Admin.create(properties(user));
        opened.push(client);
        return client;
    }

    Cluster cluster(String user, int broker) {
        SocketIo sockets = new SocketIo(Endpoint.parse(brokers.get(broker).bootstrap()), task -> new Thread(task).start(),
                SecurityConfig.of(login(user)));
        Cluster cluster = new Cluster(sockets, new ClientConfig("c", 30_000, 60_000, 10, 300_000, 1_000_000));
        opened.push(sockets);
        opened.push(cluster);
        return cluster;
    }

    JmsCatalog catalog(String user) {
        return new JmsCatalog(cluster(user, 0));
    }

    /** Each record is old enough for retention to delete it. */
    void send(String user, String topic, int records) throws Exception {
        Map<String, Object> properties = properties(user);
        properties.put("enable.idempotence", "false");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < records; i++) {
                producer.send(new ProducerRecord<>(topic, 0, 1L, null, "message")).get();
            }
        }
    }

    void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET))))
                .all().get();
    }

    long startOffset(String group, String topic) throws Exception {
        return admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(group).get()
                .get(new TopicPartition(topic, 0)).startOffset();
    }

    long logStart(String topic) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.earliest())).partitionResult(partition).get().offset();
    }

    List<String> members(String group) throws Exception {
        return admin.describeShareGroups(List.of(group)).all().get().get(group).members().stream().map(member -> member.consumerId()).toList();
    }

    Errors heartbeat(String group, String topic, String member, int epoch) throws ClientException {
        try (Cluster cluster = cluster("root", 0)) {
            ShareGroupHeartbeatRequestData request = new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId(member).setMemberEpoch(epoch)
                    .setSubscribedTopicNames(List.of(topic));
            return Errors.forCode(((ShareGroupHeartbeatResponseData) new GroupCoordinator(cluster, group)
                    .ask(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 1, request, Deadline.after(60_000))).errorCode());
        }
    }

    static void refused(Errors error, String message, ThrowingCallable call) {
        ClientException refusal = catchThrowableOfType(ClientException.class, call);
        assertThat(refusal).hasMessageContaining(message);
        assertThat(refusal.error()).isEqualTo(error);
    }

    @Override
    public void close() throws IOException {
        for (AutoCloseable each : opened) {
            try {
                each.close();
            } catch (Exception e) {
                throw new IOException(e);
            }
        }
    }
}
