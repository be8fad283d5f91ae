package org.milena.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.cluster.Feature;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Wait;

/** Brokers that enforce ACLs. The user root may do everything; shop and bank have the rights that the manual lists, on their own prefixes. */
final class TestCluster implements AutoCloseable {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final Map<String, String> SASL = Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN");

    final List<EmbeddedBroker> brokers = new ArrayList<>();
    final Admin admin;
    private final List<MilenaConnectionFactory> factories = new ArrayList<>();

    TestCluster(Path dir, int size) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        for (int id = 1; id <= size; id++) {
            Map<String, String> config = new HashMap<>(Map.of("node.id", String.valueOf(id), "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                    "sasl.enabled.mechanisms", "PLAIN", "super.users", "User:root", "milena.acl.mode", "enforce", "milena.segment.cache.bytes", "0",
                    "offsets.topic.num.partitions", "3", "transaction.state.log.num.partitions", "3",
                    "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_root=secret user_shop=secret user_bank=secret;"));
            brokers.add(size == 1 ? EmbeddedBroker.start(dir, store, config)
                    : EmbeddedBroker.startMember(dir.resolve("node-" + id), store.forAnother(), config));
        }
        if (size > 1) {
            Wait.until("all brokers", () -> brokers.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == size));
            store.raiseLevel(Feature.PRIORITY_AND_EXPIRY.level(), Set.of()); // the brokers would take 30 s
            Wait.until("the feature level",
                    () -> brokers.stream().allMatch(b -> b.broker().topics().features().isFinal(Feature.PRIORITY_AND_EXPIRY)));
        }
        admin = Admin.create(kafkaConfig("root"));
        List<AclBinding> acls = new ArrayList<>();
        for (String user : List.of("shop", "bank")) {
            Stream.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE)
                    .forEach(each -> acls.add(acl(user, ResourceType.TOPIC, user, each)));
            acls.add(acl(user, ResourceType.GROUP, user, AclOperation.READ));
            acls.add(acl(user, ResourceType.TRANSACTIONAL_ID, "milena-jms-", AclOperation.WRITE));
        }
        acls.add(acl("bank", ResourceType.TOPIC, "shop.service", AclOperation.WRITE));
        admin.createAcls(acls).all().get();
        Wait.until("the ACLs", () -> brokers.stream().map(b -> AclMetadata.of(b.broker().metadata().image()).revision()).distinct().count() == 1);
    }

    private static AclBinding acl(String user, ResourceType type, String prefix, AclOperation operation) {
        return new AclBinding(new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }

    private String bootstrap() {
        return brokers.stream().map(EmbeddedBroker::bootstrap).collect(Collectors.joining(","));
    }

    Map<String, Object> kafkaConfig(String user) {
        Map<String, Object> config = new HashMap<>(SASL);
        config.put("bootstrap.servers", bootstrap());
        config.put("sasl.jaas.config", PLAIN + "username=" + user + " password=secret;");
        return config;
    }

    /** Each factory has a client of its own, like another process. */
    synchronized MilenaXAConnectionFactory factory(String user) {
        MilenaXAConnectionFactory factory = new MilenaXAConnectionFactory(bootstrap());
        factory.setClientProperties(SASL);
        factory.setUserName(user);
        factory.setPassword("secret");
        factories.add(factory);
        return factory;
    }

    /** A commit returns before its markers are written, and a receive that does not wait gives them only a moment. */
    void awaitMarkers() {
        TopicContents.awaitMarkers(admin);
    }

    void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET))))
                .all().get();
    }

    static void send(JMSContext context, Destination destination, String... texts) {
        for (String text : texts) {
            context.createProducer().send(destination, text);
        }
    }

    static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    /** Waits for a message that must come. */
    static Message next(JMSConsumer consumer) {
        return Objects.requireNonNull(consumer.receive(Wait.TIMEOUT.toMillis()), "No message has arrived");
    }

    /** The texts that are available now. */
    static List<String> drain(JMSConsumer consumer) {
        return Stream.generate(() -> consumer.receiveBodyNoWait(String.class)).takeWhile(Objects::nonNull).toList();
    }

    @Override
    public void close() {
        factories.forEach(MilenaConnectionFactory::close);
        admin.close();
        brokers.forEach(EmbeddedBroker::close);
    }
}
