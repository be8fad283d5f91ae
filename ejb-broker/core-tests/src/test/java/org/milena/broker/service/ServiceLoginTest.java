package org.milena.broker.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.service.ServiceFixture.ANNA;
import static org.milena.broker.service.ServiceFixture.createTopic;
import static org.milena.broker.service.ServiceFixture.produce;
import static org.milena.broker.service.ServiceFixture.readFirst;
import static org.milena.broker.service.ServiceFixture.with;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Kafka's clients with the logins that the service operations hand out, and other clients beside them. */
@SecondTier
class ServiceLoginTest {

    private static final String CONFIGS = "_milena-connect-configs";

    @TempDir
    Path dir;

    private EmbeddedBroker start(Map<String, String> settings) {
        return EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), settings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"})
    void aServiceLogsInOnEveryKindOfListener(String protocol) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of("listeners", protocol + "://127.0.0.1:0"));
        if (protocol.endsWith("SSL")) {
            settings.put("ssl.keystore.location",
                    CertificateAuthority.writePemKeystore(new CertificateAuthority().issue("CN=broker"), dir.resolve("broker.pem")).toString());
        }
        if (protocol.equals("SASL_SSL")) {
            settings.put("sasl.enabled.mechanisms", "PLAIN");
        }
        try (EmbeddedBroker broker = start(settings)) {
            Properties own = new ServiceFixture(broker).client("connect");
            createTopic(own, CONFIGS);
            produce(own, CONFIGS, "config");
            assertThat(readFirst(own, CONFIGS)).isEqualTo("config");

            Properties wrong = with(own, "sasl.jaas.config", own.getProperty("sasl.jaas.config").replace("password=\"", "password=\"x"));
            assertThatThrownBy(() -> createTopic(wrong, "other")).hasStackTraceContaining("Invalid username or password");
        }
    }

    @Test
    void duringARotationBothKeysAreAcceptedAndTheFirstIssues() throws Exception {
        FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
        Map<String, String> logins = new HashMap<>();
        for (String keys : List.of("old", "old,new", "new,old", "new")) {
            users.updateSecret("service-login-key", stored -> keys);
            Path data = dir.resolve(keys.replace(',', '-'));
            try (EmbeddedBroker broker = EmbeddedBroker.startWithUsers(data, new InMemoryMetadataStore(), Map.of(), users)) {
                Properties own = new ServiceFixture(broker).client("connect");
                String issued = own.getProperty("sasl.jaas.config");
                assertThat(logins.computeIfAbsent(keys.split(",")[0], key -> issued)).isEqualTo(issued);
                Properties old = with(own, "sasl.jaas.config", logins.get("old"));
                createTopic(own, CONFIGS);
                if (keys.contains("old")) {
                    produce(old, CONFIGS, "config");
                } else {
                    assertThatThrownBy(() -> produce(old, CONFIGS, "config")).hasStackTraceContaining("Invalid username or password");
                }
            }
        }
    }

    @Test
    void aListenerWithoutSaslAcceptsNoOtherLogin() throws Exception {
        try (EmbeddedBroker broker = start(Map.of())) {
            String password = broker.broker().access().users().createApplicationUser(ANNA, "shop", null);
            Properties user = broker.properties("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-512", "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=shop password=\"" + password + "\";");
            assertThatThrownBy(() -> createTopic(user, "a")).hasStackTraceContaining("IllegalSaslStateException");
            new ServiceFixture(broker).client("sql");
            assertThatThrownBy(() -> createTopic(user, "a")).hasStackTraceContaining("SCRAM-SHA-512 is not enabled on this listener");
        }
    }

    @ParameterizedTest
    @EnumSource(AclMode.class)
    void onlyTheServiceAndAdministratorsAccessItsTopics(AclMode mode) throws Exception {
        try (EmbeddedBroker broker = start(Map.of("super.users", "User:ANONYMOUS", "listeners",
                "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0"))) {
            broker.broker().operations().acls().setMode(ANNA, mode).toCompletableFuture().join();
            ServiceFixture services = new ServiceFixture(broker);
            Properties anonymous = broker.properties();
            assertThatThrownBy(() -> createTopic(anonymous, CONFIGS)).hasStackTraceContaining("reserved for milena-connect");
            assertThatThrownBy(() -> produce(anonymous, CONFIGS, "planted")).hasStackTraceContaining("TopicAuthorizationException");

            Properties own = services.client("connect");
            createTopic(own, CONFIGS);
            produce(own, CONFIGS, "secret");
            produce(anonymous, "orders", "ordinary");
            for (Properties other : List.of(anonymous, services.client("sql"), services.client("connect", "grant", services.grant("anna")))) {
                assertThatThrownBy(() -> produce(other, CONFIGS, "code")).hasStackTraceContaining("TopicAuthorizationException");
                assertThatThrownBy(() -> readFirst(other, CONFIGS)).hasStackTraceContaining("TopicAuthorizationException");
                try (Admin admin = Admin.create(other)) {
                    assertThat(admin.listTopics(new ListTopicsOptions()).names().get()).containsExactly("orders");
                    assertThatThrownBy(() -> admin.deleteTopics(List.of(CONFIGS)).all().get()).hasMessageContaining("TopicAuthorizationException");
                    assertThatThrownBy(() -> admin.deleteConsumerGroups(List.of("_milena-connect")).all().get())
                            .hasMessageContaining("GroupAuthorizationException");
                    assertThatThrownBy(() -> admin.fenceProducers(List.of("connect-cluster-_milena-connect")).all().get())
                            .hasMessageContaining("TransactionalIdAuthorizationException");
                }
            }
            assertThatThrownBy(() -> readFirst(own, "orders")).hasStackTraceContaining("TopicAuthorizationException");

            String password = broker.broker().access().users().generatePassword(ANNA, "anna", null);
            Properties administrator = with(with(own, "bootstrap.servers", broker.bootstrap("SASL_PLAINTEXT")), "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=anna password=\"" + password + "\";");
            assertThat(readFirst(administrator, CONFIGS)).isEqualTo("secret");
        }
    }

    @Test
    void anOpenBrokerKeepsReservedNamesOutOfListsSubscriptionsAndShareGroups() throws Exception {
        try (EmbeddedBroker broker = start(Map.of()); Admin anonymous = Admin.create(broker.properties())) {
            Properties own = new ServiceFixture(broker).client("connect");
            createTopic(own, CONFIGS);
            produce(own, CONFIGS, "secret");
            readFirst(with(own, "group.id", "_milena-connect"), CONFIGS);
            try (Admin admin = Admin.create(own)) {
                admin.fenceProducers(List.of("_milena-connect-a-0")).all().get();
                assertThat(admin.listGroups().all().get()).hasSize(1);
                assertThat(admin.listTransactions().all().get()).hasSize(1);
            }
            produce(broker.properties(), "_mine", "ordinary");

            assertThat(anonymous.listGroups().all().get()).isEmpty();
            assertThat(anonymous.listTransactions().all().get()).isEmpty();
            assertThat(anonymous.describeLogDirs(List.of(1)).allDescriptions().get().toString()).contains("_mine").doesNotContain(CONFIGS);
            assertThat(anonymous.listConfigResources().all().get().toString()).contains("_mine").doesNotContain("_milena-");
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "queue");
            assertThatThrownBy(() -> anonymous.incrementalAlterConfigs(Map.of(group, List.of(new AlterConfigOp(
                    new ConfigEntry("errors.deadletterqueue.topic.name", CONFIGS), AlterConfigOp.OpType.SET)))).all().get())
                    .hasMessageContaining("reserved");

            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(broker.properties("group.id", "regex", "group.protocol", "consumer"),
                    new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(new SubscriptionPattern("_mi.*"));
                Wait.until("the assignment", () -> consumer.poll(Duration.ofMillis(20)) != null && !consumer.assignment().isEmpty());
                assertThat(consumer.assignment()).containsExactly(new TopicPartition("_mine", 0));
            }
            try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(broker.properties("group.id", "queue"),
                    new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of(CONFIGS));
                Wait.untilAsserted("the refusal",
                        () -> assertThatThrownBy(() -> consumer.poll(Duration.ofMillis(20))).isInstanceOf(TopicAuthorizationException.class));
            }
        }
    }

    @Test
    void aListenerThatRequiresCertificatesIsTheLastChoice() throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        try (EmbeddedBroker broker = start(Map.of("listeners", "SSL://127.0.0.1:0,PLAINTEXT://127.0.0.1:0", "ssl.client.auth", "required",
                "ssl.truststore.location", authority.writePemTruststore(dir.resolve("ca.pem")).toString(), "ssl.keystore.location",
                CertificateAuthority.writePemKeystore(authority.issue("CN=broker"), dir.resolve("broker.pem")).toString()))) {
            ServiceFixture services = new ServiceFixture(broker);
            assertThat(services.client("sql")).containsEntry("bootstrap.servers", broker.bootstrap("PLAINTEXT"));
            assertThat(services.call("connect/client", "listener", "ssl")).containsEntry("certificateRequired", true);

            String keystore = CertificateAuthority.writePemKeystore(authority.issue("CN=worker"), dir.resolve("worker.pem")).toString();
            createTopic(with(with(services.client("connect", "listener", "ssl"), "ssl.keystore.type", "PEM"), "ssl.keystore.location", keystore),
                    CONFIGS);
            assertThat(broker.broker().metadata().image().topic(CONFIGS)).isNotNull();
        }
    }

    @Test
    void aJobHasItsUsersRightsAndItsOwnGroupAndTransactionalIds() throws Exception {
        try (EmbeddedBroker broker = start(Map.of())) {
            ServiceFixture services = new ServiceFixture(broker);
            createTopic(services.client("connect"), "_milena-connect-offsets");
            produce(broker.properties(), "payroll", "salary");
            Properties job = services.client("connect", "grant", services.createUser("오 영희:1", Role.OPERATOR, "shop."), "job", "주문 cdc");

            try (KafkaProducer<String, String> producer = ServiceFixture.producer(with(job, "transactional.id", "_milena-connect-주문 cdc-0"))) {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("shop.orders", "order"));
                producer.send(new ProducerRecord<>("_milena-connect-offsets", "offset"));
                producer.commitTransaction();
            }
            assertThat(readFirst(with(job, "group.id", "connect-주문 cdc"), "shop.orders")).isEqualTo("order");
            assertThatThrownBy(() -> readFirst(job, "payroll")).hasStackTraceContaining("TopicAuthorizationException");
            try (KafkaProducer<String, String> producer = ServiceFixture.producer(with(job, "transactional.id", "_milena-connect-주문 cdc-2-0"))) {
                assertThatThrownBy(producer::initTransactions).hasStackTraceContaining("TransactionalIdAuthorizationException");
            }

            services.createUser("오 영희:1", Role.READER, "shop.");
            assertThat(readFirst(job, "shop.orders")).isEqualTo("order");
            assertThatThrownBy(() -> produce(job, "shop.orders", "more")).hasStackTraceContaining("AuthorizationException");
        }
    }

    @Test
    void aLoginEndsWithItsUserAndDoesNotPassToANewUserOfThatName() throws Exception {
        try (EmbeddedBroker broker = start(Map.of())) {
            ServiceFixture services = new ServiceFixture(broker);
            String grant = services.createUser("bob", Role.OPERATOR);
            try (Admin admin = Admin.create(services.client("sql", "grant", grant))) {
                admin.listTopics().names().get();
                broker.broker().access().users().delete(ANNA, "bob");
                services.createUser("bob", Role.ADMINISTRATOR);
                Wait.untilAsserted("the connection is closed and the login refused",
                        () -> assertThatThrownBy(() -> admin.listTopics().names().get()).hasMessageContaining("Invalid username or password"));
            }
            assertThat(services.call("sql/client", "grant", grant)).containsEntry("error", "user-gone");
        }
    }

    @Test
    void everyBrokerOfAClusterAcceptsALoginAndForwardsItsRights() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
        try (EmbeddedBroker first = EmbeddedBroker.startMemberWithUsers(dir.resolve("1"), store.forAnother(), Map.of("node.id", "1"), users);
             EmbeddedBroker second = EmbeddedBroker.startMemberWithUsers(dir.resolve("2"), store.forAnother(), Map.of("node.id", "2"), users)) {
            Wait.until("both brokers know each other", () -> first.broker().metadata().image().brokers().size() == 2
                    && second.broker().metadata().image().brokers().size() == 2);
            ServiceFixture services = new ServiceFixture(first);
            assertThat(services.call("connect/client")).containsEntry("replicationFactor", 2);
            Properties own = services.client("connect");
            assertThat(own.getProperty("bootstrap.servers")).isEqualTo(first.bootstrap() + "," + second.bootstrap());
            Properties job = services.client("sql", "grant", services.createUser("bob", Role.OPERATOR, "shop."), "job", "q1");
            for (EmbeddedBroker broker : List.of(second, first)) {
                String suffix = String.valueOf(broker.port());
                createTopic(with(own, "bootstrap.servers", broker.bootstrap()), CONFIGS + suffix);
                createTopic(with(job, "bootstrap.servers", broker.bootstrap()), "shop." + suffix);
                assertThatThrownBy(() -> createTopic(with(job, "bootstrap.servers", broker.bootstrap()), "payroll"))
                        .hasMessageContaining("TopicAuthorizationException");
            }
        }
    }
}
