package org.milena.broker.handler.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.api.security.Acl.PatternType.LITERAL;
import static org.milena.broker.api.security.Acl.PatternType.PREFIXED;
import static org.milena.broker.api.security.Acl.ResourceType.CLUSTER;
import static org.milena.broker.api.security.Acl.ResourceType.TOPIC;
import static org.milena.broker.api.security.Acl.ResourceType.TRANSACTIONAL_ID;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.acl.AclBindings;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.security.Access;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.Verdict.Rule;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** ACLs on a standalone broker, with Kafka's clients. ANONYMOUS uses the open listener, and the super user root logs in at the other. */
class AclBrokerTest {

    private static final Caller ADMIN = new Caller("anna", Caller.Origin.CONSOLE, "127.0.0.1");
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static EmbeddedBroker broker;
    private static AclOperations acls;
    private static Admin root;
    private static Admin anonymous;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN", "listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + "user_root=\"secret\";",
                "super.users", "User:CN=broker,O=example; User:root"));
        acls = broker.broker().operations().acls();
        anonymous = Admin.create(broker.properties());
        root = Admin.create(broker.properties("bootstrap.servers", broker.bootstrap("SASL_PLAINTEXT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=\"root\" password=\"secret\";"));
    }

    @AfterAll
    static void stop() {
        root.close();
        anonymous.close();
        broker.close();
    }

    @BeforeEach
    void reset() throws Exception {
        root.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        await(acls.setMode(ADMIN, AclMode.OFF));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static AclBinding read(String topic) {
        return AclBindings.toBinding(Acl.allow("User:app", Acl.Operation.READ, TOPIC, LITERAL, topic));
    }

    @Test
    @Proves("super.users")
    void whileAclsAreOffOnlyAPrivilegedClientSeesOrChangesThem() throws Exception {
        assertThatThrownBy(anonymous.createAcls(List.of(read("t"))).all()::get).hasCauseInstanceOf(SecurityDisabledException.class);
        root.createAcls(List.of(read("t"), read("t"))).all().get();
        assertThatThrownBy(anonymous.describeAcls(AclBindingFilter.ANY).values()::get).hasCauseInstanceOf(SecurityDisabledException.class);
        assertThatThrownBy(anonymous.deleteAcls(List.of(AclBindingFilter.ANY)).all()::get).hasCauseInstanceOf(SecurityDisabledException.class);

        assertThat(root.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(read("t"));
        assertThat(root.deleteAcls(List.of(read("t").toFilter())).all().get()).containsExactly(read("t"));
        assertThat(broker.broker().access().trail().latest(ADMIN, 4)).extracting(AuditTrail.Entry::toString).anySatisfy(entry ->
                assertThat(entry).contains("root", "DeleteAcls", "ALLOW User:app from * to READ TOPIC:LITERAL:t"));
    }

    @Test
    void anInvalidAclFailsAloneForAClientAndAllForTheConsole() throws Exception {
        Acl valid = AclBindings.toAcl(read("t"));
        for (Acl invalid : List.of(Acl.allow("app", Acl.Operation.READ, TOPIC, LITERAL, "t"), AclBindings.toAcl(read("")),
                AclBindings.toAcl(read("t".repeat(1_025))), Acl.allow("User:app", Acl.Operation.ALTER, CLUSTER, LITERAL, "mine"),
                new Acl("User:app", "10.0.0.0/33", Acl.Permission.DENY, Acl.Operation.READ, TOPIC, LITERAL, "t"))) {
            assertThatThrownBy(() -> await(acls.create(ADMIN, List.of(valid, invalid)))).hasMessageContaining("The ACLs were not created");
            assertThat(await(acls.status(ADMIN)).aclCount()).isZero();

            var results = root.createAcls(List.of(read("t"), AclBindings.toBinding(invalid))).values();
            assertThatThrownBy(results.get(AclBindings.toBinding(invalid))::get).hasCauseInstanceOf(InvalidRequestException.class);
            results.get(read("t")).get();
            assertThat(await(acls.delete(ADMIN, List.of(valid)))).isEqualTo(1);
        }
    }

    @Test
    void tenThousandAclsAreCreatedListedAndDeleted() {
        List<Acl> many = IntStream.range(0, 10_000).mapToObj(i -> Acl.allow("User:u" + i, Acl.Operation.READ, TOPIC, PREFIXED, "t")).toList();
        await(broker.broker().topics().acls().create(many));

        assertThat(await(acls.list(ADMIN, new ListQuery("u999", 1, 2))).entries()).containsExactly(many.get(9_990), many.get(9_991));
        assertThat(await(acls.check(ADMIN, new Access("User:u77", "::1", Acl.Operation.DESCRIBE, TOPIC, "t1"))).acl()).isEqualTo(many.get(77));
        await(broker.broker().topics().acls().delete(many.stream().map(acl -> AclBindings.toBinding(acl).toFilter()).toList()));
        assertThat(await(acls.status(ADMIN)).aclCount()).isZero();
    }

    @Test
    @Proves("milena.acl.mode")
    void theModeActsOnOpenConnectionsAndFetchSessions() throws Exception {
        root.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
             var consumer = new KafkaConsumer<>(broker.properties("fetch.max.wait.ms", "10"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            consumer.seek(new TopicPartition("orders", 0), 0);
            List<String> received = new ArrayList<>();
            for (AclMode mode : List.of(AclMode.OFF, AclMode.SHADOW)) {
                await(acls.setMode(ADMIN, mode));
                producer.send(new ProducerRecord<>("orders", mode.name())).get();
                Wait.until("the record and its fetch", () -> {
                    consumer.poll(Duration.ofMillis(10)).forEach(record -> received.add(record.value()));
                    return received.contains(mode.name()) && grants("orders").containsAll(mode == AclMode.OFF ? List.of() : needed("orders"));
                });
            }

            await(acls.setMode(ADMIN, AclMode.ENFORCE));
            assertThatThrownBy(producer.send(new ProducerRecord<>("orders", "no"))::get).hasCauseInstanceOf(TopicAuthorizationException.class);
            Wait.untilAsserted("the fetch is refused", () ->
                    assertThatThrownBy(() -> consumer.poll(Duration.ofMillis(10))).isInstanceOf(TopicAuthorizationException.class));
            assertThat(anonymous.listTopics().names().get()).isEmpty();

            await(acls.create(ADMIN, needed("orders")));
            assertThat(anonymous.listTopics().names().get()).containsExactly("orders");
            assertThat(grants("orders")).isEmpty();
        }
    }

    private static List<Acl> needed(String topic) {
        return List.of(Acl.allow(ANONYMOUS, Acl.Operation.READ, TOPIC, LITERAL, topic),
                Acl.allow(ANONYMOUS, Acl.Operation.WRITE, TOPIC, LITERAL, topic));
    }

    private static List<Acl> grants(String resource) {
        return await(acls.denials(ADMIN)).denials().stream().filter(denial -> denial.access().resourceName().equals(resource))
                .map(denial -> denial.verdict().grant()).toList();
    }

    @Test
    void shadowModeRecordsTheNarrowerOfTwoAlternatives() throws Exception {
        await(acls.setMode(ADMIN, AclMode.SHADOW));

        assertThat(anonymous.createTopics(List.of(new NewTopic("new", 3, (short) 1))).numPartitions("new").get()).isEqualTo(3);
        assertThat(grants("new")).containsExactly(Acl.allow(ANONYMOUS, Acl.Operation.CREATE, TOPIC, LITERAL, "new"));
    }

    @Test
    void anonymousCannotChangeTheModeAndOmittingItKeepsIt() throws Exception {
        await(acls.create(ADMIN, List.of(Acl.allow(ANONYMOUS, Acl.Operation.ALL, CLUSTER, LITERAL, Acl.CLUSTER_NAME))));
        for (AclMode mode : AclMode.values()) {
            await(acls.setMode(ADMIN, mode));
            assertThatThrownBy(() -> alter(anonymous, "", "milena.acl.mode", AlterConfigOp.OpType.DELETE, null))
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
            alter(anonymous, "", "log.retention.ms", AlterConfigOp.OpType.SET, "1000000");
            try (WireClient wire = new WireClient(broker.port())) {
                AlterConfigsRequestData replaceAll = new AlterConfigsRequestData();
                replaceAll.resources().add(new AlterConfigsRequestData.AlterConfigsResource().setResourceType(ConfigResource.Type.BROKER.id()));
                assertThat(((AlterConfigsResponseData) wire.call(ApiKeys.ALTER_CONFIGS, 2, replaceAll)).responses().get(0).errorCode())
                        .isEqualTo(Errors.NONE.code());
                replaceAll.resources().iterator().next().configs().add(new AlterConfigsRequestData.AlterableConfig().setName("milena.acl.mode")
                        .setValue(mode == AclMode.OFF ? "shadow" : "off"));
                assertThat(((AlterConfigsResponseData) wire.call(ApiKeys.ALTER_CONFIGS, 2, replaceAll)).responses().get(0).errorCode())
                        .isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
            }
            assertThat(await(acls.status(ADMIN)).mode()).isEqualTo(mode);
        }
        assertThatThrownBy(anonymous.createAcls(List.of(read("t"))).all()::get).hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThatThrownBy(() -> alter(root, "1", "milena.acl.mode", AlterConfigOp.OpType.SET, "off")).hasMessageContaining("whole cluster");
    }

    private static void alter(Admin admin, String brokerId, String key, AlterConfigOp.OpType type, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, brokerId),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), type)))).all().get();
    }

    @Test
    void aTransactionalProducerNeedsItsTransactionalId() throws Exception {
        root.createTopics(List.of(new NewTopic("bills", 1, (short) 1))).all().get();
        await(acls.create(ADMIN, List.of(needed("bills").get(1), Acl.allow(ANONYMOUS, Acl.Operation.WRITE, TRANSACTIONAL_ID, PREFIXED, "tx-"))));
        await(acls.setMode(ADMIN, AclMode.ENFORCE));

        try (var producer = new KafkaProducer<>(broker.properties("transactional.id", "tx-1"), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("bills", "paid"));
            producer.commitTransaction();
        }
        assertThatThrownBy(anonymous.fenceProducers(List.of("other")).all()::get).hasMessageContaining("TransactionalIdAuthorizationException");
    }

    @Test
    @Proves({"authorizer.class.name", "allow.everyone.if.no.acl.found"})
    void aKafkaConfigurationEnforcesAcls(@TempDir Path dir) {
        Access access = new Access(ANONYMOUS, "127.0.0.1", Acl.Operation.READ, TOPIC, "t");
        assertThat(await(acls.check(ADMIN, access)).rule()).isEqualTo(Rule.NO_MATCHING_ACL);
        try (EmbeddedBroker secured = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("allow.everyone.if.no.acl.found", "true",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"))) {
            AclOperations other = secured.broker().operations().acls();
            assertThat(await(other.status(ADMIN)).mode()).isEqualTo(AclMode.ENFORCE);
            assertThat(await(other.check(ADMIN, access)).rule()).isEqualTo(Rule.NO_ACL_FOUND);
            await(other.create(ADMIN, List.of(AclBindings.toAcl(read("t")))));
            assertThat(await(other.check(ADMIN, access)).rule()).isEqualTo(Rule.NO_MATCHING_ACL);
            assertThatThrownBy(() -> await(other.denials(new Caller("eve", Caller.Origin.REST, null)))).hasMessageContaining("There is no user eve");
        }
    }
}
