package org.milena.compat.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.network.WireClient;
import org.milena.testing.Wait;

/** One of the two brokers of the matrix, with its resources and a connection for each user. */
final class SecuredBroker implements AutoCloseable {

    private static final String SUPER_USER = "root";
    private static final String PASSWORD = "secret";
    private static final String LOGIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private final int port;
    private final Map<String, Object> superUser;
    private final Map<String, WireClient> connections = new HashMap<>();
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final Map<String, Uuid> ids = new HashMap<>();

    /** @param port of the SASL listener */
    SecuredBroker(int port) {
        this.port = port;
        this.superUser = Map.of("bootstrap.servers", "127.0.0.1:" + port, "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", LOGIN_MODULE + "username=" + SUPER_USER + " password=" + PASSWORD + ";");
    }

    /** The security configs that both brokers get, word for word. Kafka's own connections are anonymous. */
    static Map<String, String> config() {
        String users = Stream.concat(Stream.of(SUPER_USER), Grants.all().stream().map(Grants::user))
                .map(user -> "user_" + user + "=\"" + PASSWORD + "\"").collect(Collectors.joining(" "));
        return Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:" + SUPER_USER + ";User:ANONYMOUS",
                "listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", LOGIN_MODULE + users + ";",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1",
                "transaction.max.timeout.ms", "3600000");
    }

    /** Creates the topics, groups, open transactions and ACLs that the probes refer to. */
    void prepare() throws Exception {
        List<String> topics = List.of(Probes.TOPIC, Probes.OTHER_TOPIC);
        try (Admin admin = Admin.create(superUser)) {
            for (String topic : topics) {
                ids.put(topic, admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).topicId(topic).get());
            }
            for (String id : List.of(Probes.TRANSACTION, Probes.OTHER_TRANSACTION)) {
                openTransaction(id, topics);
            }
            for (String group : List.of(Probes.GROUP, Probes.OTHER_GROUP, Probes.GROUP + "-emptied")) {
                admin.alterConsumerGroupOffsets(group,
                        topics.stream().collect(Collectors.toMap(topic -> new TopicPartition(topic, 0), topic -> new OffsetAndMetadata(0)))).all()
                                .get();
            }
            join(Probes.GROUP + "-live", Probes.TOPIC);
            join(Probes.OTHER_GROUP + "-live", Probes.TOPIC);
            join(Probes.GROUP + "-live-on-other", Probes.OTHER_TOPIC);
            List<AclBinding> acls = Grants.all().stream().flatMap(grants -> grants.acls().stream()).toList();
            admin.createAcls(acls).all().get();
            Wait.until("the ACLs", () -> admin.describeAcls(AclBindingFilter.ANY).values().get().size() == acls.size());
        }
    }

    private void openTransaction(String id, List<String> topics) throws Exception {
        Map<String, Object> config = new HashMap<>(superUser);
        config.putAll(Map.of("transactional.id", id, "transaction.timeout.ms", 3_600_000));
        KafkaProducer<String, String> producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        clients.add(() -> producer.close(Duration.ZERO));
        producer.initTransactions();
        producer.beginTransaction();
        for (String topic : topics) {
            producer.send(new ProducerRecord<>(topic, "open")).get();
        }
    }

    private void join(String group, String topic) {
        Map<String, Object> config = new HashMap<>(superUser);
        config.putAll(Map.of("group.id", group, "group.protocol", "consumer", "enable.auto.commit", false, "max.poll.interval.ms", 3_600_000));
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        clients.add(consumer);
        consumer.subscribe(List.of(topic));
        Wait.until("an assignment in " + group, () -> {
            consumer.poll(Duration.ofMillis(20));
            return !consumer.assignment().isEmpty();
        });
    }

    Probes probes() {
        return new Probes(ids);
    }

    ApiVersionCollection versions() throws IOException {
        return ((ApiVersionsResponseData) connection(SUPER_USER).call(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData())).apiKeys();
    }

    /** The {@link Outcome} of a request, or "closed". */
    String send(String user, Probes.Probe probe, int version) throws IOException {
        WireClient connection = connection(user);
        try {
            return Outcome.of(connection.call(probe.key(), version, probe.request().apply(version)));
        } catch (IOException e) {
            connections.remove(user).close();
            return "closed";
        }
    }

    private WireClient connection(String user) throws IOException {
        WireClient connection = connections.get(user);
        if (connection == null) {
            connection = new WireClient(port).patience((int) Wait.TIMEOUT.toMillis());
            connections.put(user, connection);
            connection.call(ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
            byte[] token = ("\0" + user + "\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
            var login = (SaslAuthenticateResponseData) connection.call(ApiKeys.SASL_AUTHENTICATE, 1,
                    new SaslAuthenticateRequestData().setAuthBytes(token));
            assertThat(login.errorCode()).as(login.errorMessage()).isZero();
        }
        return connection;
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable client : Stream.concat(clients.stream(), connections.values().stream()).toList()) {
            client.close();
        }
    }
}
