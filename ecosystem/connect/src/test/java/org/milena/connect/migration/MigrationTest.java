package org.milena.connect.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.connect.mirror.IdentityReplicationPolicy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.KafkaPeer;
import org.milena.connect.converter.TestRegistry;
import org.milena.connect.testing.TestWorker;
import org.milena.connect.web.Extensions;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.LongRun;
import org.milena.testing.Ports;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Migrations from a real Apache Kafka with mutual TLS and SASL, through the REST routes of a worker that has Milena's logins. */
@SecondTier
class MigrationTest {

    private static final String ROUTES = "/milena/migrations";
    private static final String PASSWORD = "p\"a\\ss ${env:x}";
    private static final String LAGGING = "reports, 보고서.*";

    private static KafkaPeer kafka;
    private static String saslAddress;
    private static SourceTap tap;
    private static Map<String, String> tls;
    private static EmbeddedBroker milena;
    private static TestRegistry registry;
    private static TestWorker worker;
    private static String anna;
    private static Admin source;
    private static Admin target;
    private static volatile boolean olderBroker;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        milena = EmbeddedBroker.startWithUsers(directory.resolve("milena"), new InMemoryMetadataStore(),
                Map.of("group.initial.rebalance.delay.ms", "0"), FaultyAccessStore.withAdministrator("anna"));
        registry = new TestRegistry(milena);
        String password = milena.broker().access().users().generatePassword(new Caller("anna", Caller.Origin.CONSOLE, null), "anna", null);
        ServiceSettings settings = ServiceSettings.of(ServiceKind.CONNECT, Map.of("registry.url", registry.url()), directory);
        ServiceOperations operations = ServiceOperations.of(settings, () -> (name, arguments) -> olderBroker && name.endsWith("/jobs")
                ? Map.of("stage", "UNBOUND", "jobs", List.of(), "olderBrokers", List.of(2)) : milena.services().apply(name, arguments));
        anna = TestWorker.basic("anna", password);
        worker = new TestWorker(settings, operations, Extensions.of(settings, operations)).as(anna);

        kafka = new KafkaPeer(directory.resolve("kafka"));
        saslAddress = "127.0.0.1:" + Ports.reserve();
        String controller = "127.0.0.1:" + Ports.reserve();
        CertificateAuthority authority = new CertificateAuthority();
        var client = authority.issue("CN=mirror");
        tls = Map.of("trustedCertificates", authority.root().getCertificatePEM(), "clientCertificate", client.getCertificatePathPEM(),
                "clientKey", client.getPrivateKeyPEM());
        kafka.configure(Map.of("ssl.keystore.type", "PEM", "ssl.truststore.type", "PEM", "listener.name.sasl.ssl.client.auth", "required",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(authority.issue("CN=kafka"), directory.resolve("key.pem")).toString(),
                "ssl.truststore.location", authority.writePemTruststore(directory.resolve("ca.pem")).toString()));
        kafka.configure(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS;User:mirror"));
        int tapped = Ports.reserve();
        tap = new SourceTap(tapped);
        String listeners = "PLAINTEXT://" + kafka.bootstrap() + ",SASL://" + saslAddress + ",CONTROLLER://" + controller;
        kafka.configure(Map.of("listeners", listeners + ",TAPPED://127.0.0.1:" + tapped,
                "advertised.listeners", listeners + ",TAPPED://" + tap.address(),
                "controller.quorum.voters", "1@" + controller, "sasl.enabled.mechanisms", "PLAIN",
                "listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL:SASL_SSL,TAPPED:PLAINTEXT",
                "listener.name.sasl.plain.sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required user_mirror="
                        + "\"p\\\\\"a\\\\\\\\ss \\\\044{env:x}\";", // escaped for JAAS, and again for the properties file
                "log.retention.ms", "-1", "offsets.topic.num.partitions", "1")).start();
        source = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()));
        target = Admin.create(Map.of("bootstrap.servers", milena.bootstrap()));
        worker.awaitRunning();
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {worker, source, target, registry, milena, tap, kafka}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @BeforeEach
    void forgetRequests() {
        tap.clear();
    }

    @Test
    void recordsConfigsOffsetsAndSchemasAreRightAfterTheCutOver() throws Exception {
        create(new NewTopic("orders", 2, (short) 1).configs(Map.of("max.message.bytes", "3000000", "preallocate", "true")),
                new NewTopic("prices", 1, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0")),
                new NewTopic("clicks", 1, (short) 1).configs(Map.of("message.timestamp.type", "LogAppendTime")),
                new NewTopic("_schemas", 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        try (var plain = producer(Map.of("max.request.size", 3_000_000)); var shop = producer(Map.of("transactional.id", "shop"));
             var billing = consumer(kafka.bootstrap(), "billing")) {
            fill(plain);
            shop.initTransactions();
            order(shop, 0, true);
            order(shop, 100, false);
            order(shop, 200, true);
            commit(LAGGING, Map.of(new TopicPartition("orders", 0), 30L, new TopicPartition("orders", 1), 60L, new TopicPartition("prices", 0), 1L));
            billing.subscribe(List.of("orders"));
            consumeAndCommit(billing, 200);

            JsonNode found = ok(worker.send("POST", ROUTES + "/inspect", Map.of("source", source(PASSWORD))));
            assertThat(named(found, "topics", "prices").path("compacted").asBoolean()).isTrue();
            assertThat(named(found, "groups", "billing").path("topics").toString()).isEqualTo("[\"orders\"]");
            assertThat(found.path("schemasTopic").asBoolean()).isTrue();
            JsonNode started = ok(start("shop", List.of("orders", "prices", "clicks"), List.of("billing", LAGGING), true));
            assertThat(started.path("warnings").toString()).contains("preallocate=true of the topic orders was not copied");
            assertThat(worker.get("/connectors/migration-shop-records").text()).doesNotContain("env:x", "PRIVATE KEY");
            assertThat(worker.get("/connectors/migration-shop-offsets/config").json().path("groups").asText()).isEqualTo("billing");

            order(shop, 300, true);
            order(shop, 400, false);
            plain.send(new ProducerRecord<>("orders", 0, "large", "x".repeat(2_000_000))).get();
            consumeAndCommit(billing, 101);
            shop.beginTransaction();
            shop.send(new ProducerRecord<>("orders", 1, "late", "in an open transaction")).get();
            awaitStatus("shop", "CAUGHT_UP", "A transaction is open");
            TestWorker.Reply refused = worker.send("POST", ROUTES + "/shop/cutover", null);
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.text()).contains("The group billing still has members", "A transaction is open");
            shop.commitTransaction();
        }
        Wait.untilAsserted("no blockers", () -> assertThat(status("shop").toString()).contains("CAUGHT_UP", "\"blockers\":[]"));
        assertThat(named(status("shop"), "groups", LAGGING).path("sourceLag").asLong()).isPositive();

        assertThat(ok(worker.send("POST", ROUTES + "/shop/cutover", null)).path("state").asText()).isEqualTo("COMPLETED");

        for (String topic : List.of("orders", "prices", "clicks")) {
            assertThat(read(milena.bootstrap(), null, topic)).isNotEmpty().isEqualTo(read(kafka.bootstrap(), null, topic));
        }
        assertThat(read(milena.bootstrap(), "billing", "orders")).singleElement().asString().contains("in an open transaction");
        for (String topic : List.of("orders", "prices")) {
            assertThat(read(milena.bootstrap(), LAGGING, topic)).isNotEmpty().isEqualTo(read(kafka.bootstrap(), LAGGING, topic));
        }
        assertThat(config("orders").get("max.message.bytes").value()).isEqualTo("3000000");
        assertThat(config("orders").get("retention.ms").value()).as("inherited from the source's broker").isEqualTo("-1");
        assertThat(config("orders").get("message.timestamp.after.max.ms").value()).isEqualTo("3600000");
        assertThat(config("prices").get("cleanup.policy").value()).isEqualTo("compact");
        assertThat(config("clicks").get("message.timestamp.type").value()).isEqualTo("LogAppendTime");
        assertThat(registry.client().latest("orders-value").orElseThrow().id()).isEqualTo(41);
        assertThat(registry.client().latest("sales-value").orElseThrow().id()).as("an alias").isEqualTo(41);
        assertThat(registry.register("new-value", "AVRO", "'int'")).isEqualTo(42);
        assertThat(worker.supervisor().require().storedConfig("migration-shop-records")).doesNotContainKey("source.cluster.sasl.jaas.config");
        assertThat(source.listTopics().names().get()).noneMatch(topic -> topic.contains("shop-"));

        assertThat(worker.send("DELETE", ROUTES + "/shop", null).status()).isEqualTo(204);
        assertThat(worker.get(ROUTES + "/shop").status()).isEqualTo(404);
        assertThat(target.listTopics().names().get()).contains("orders").noneMatch(topic -> topic.contains("shop-"));
    }

    /** The Authorization header of a new operator with the right to manage connectors. */
    private static String manager(String name) {
        Caller administrator = new Caller("anna", Caller.Origin.CONSOLE, null);
        Acl right = Acl.allow("User:" + name, Acl.Operation.ALTER, Acl.ResourceType.TOPIC, Acl.PatternType.LITERAL, "service:connect");
        milena.broker().operations().acls().create(administrator, List.of(right)).toCompletableFuture().join();
        milena.broker().access().users().save(administrator, new User(name, Role.OPERATOR, List.of(), List.of(), false));
        return "Bearer " + milena.broker().access().users().createToken(administrator, name, "test", null);
    }

    /** Returns when Kafka has compacted the prices, so that their offsets have gaps. */
    private static void fill(KafkaProducer<String, String> producer) {
        producer.send(new ProducerRecord<>("_schemas", "{\"keytype\":\"SCHEMA\",\"subject\":\"orders-value\",\"version\":1,\"magic\":1}",
                "{\"subject\":\"orders-value\",\"version\":1,\"id\":41,\"schema\":\"\\\"string\\\"\",\"deleted\":false}"));
        producer.send(new ProducerRecord<>("_schemas", "{\"keytype\":\"CONFIG\",\"subject\":\"sales-value\",\"magic\":0}",
                "{\"alias\":\"orders-value\"}"));
        for (int i = 0; i < 50; i++) {
            producer.send(new ProducerRecord<>("clicks", "click " + i));
            producer.send(new ProducerRecord<>("prices", 0, 1000L + i, "item " + i % 10, i == 45 ? null : "price " + i));
        }
        producer.send(new ProducerRecord<>("prices", "newest", "starts the next segment"));
        producer.flush();
        producer.send(new ProducerRecord<>("prices", 0, System.currentTimeMillis() + 1000, "last", "starts another"));
        producer.flush();
        Wait.until("the compaction of prices", () -> read(kafka.bootstrap(), null, "prices").size() == 12);
    }

    @Test
    void aGroupThatWouldReadAgainNeedsForceAndTheSourceIsOnlyRead() throws Exception {
        create(new NewTopic("ticks", 1, (short) 1));
        try (var producer = producer(Map.of())) {
            List.of("first", "tick", "tick", "tick", "last").forEach(value -> producer.send(new ProducerRecord<>("ticks", 0, 5000L, null, value)));
        }
        commit("counter", Map.of(new TopicPartition("ticks", 0), 3L));
        ok(worker.send("POST", ROUTES + "/inspect", Map.of("source", Map.of("bootstrapServers", tap.address()))));
        assertThat(startTapped("ticks", "mistyped").text()).contains("The source has no consumer group mistyped");
        ok(startTapped("ticks", "counter"));
        awaitStatus("ticks", "CAUGHT_UP");
        ok(worker.get(ROUTES + "/ticks/access"));

        assertThat(named(status("ticks"), "groups", "counter").toString()).contains("\"canSwitch\":false", "identical neighbor");
        assertThat(start("again", List.of("ticks"), List.of(), false).text()).contains("The migration ticks is copying it");
        target.deleteRecords(Map.of(new TopicPartition("ticks", 0), RecordsToDelete.beforeOffset(1))).all().get();
        Wait.untilAsserted("the refusal", () -> assertThat(worker.send("POST", ROUTES + "/ticks/cutover", null).text())
                .contains("409", "identical neighbor", "ticks-0 differs"));
        assertThat(worker.as(manager("olga")).send("POST", ROUTES + "/ticks/cutover", null).text()).contains("403", "its creator, anna");
        assertThat(worker.get(ROUTES + "/ticks/access").text()).contains("403", "Only an administrator");
        worker.as(anna);
        assertThat(ok(worker.send("POST", ROUTES + "/ticks/cutover?force=true", null)).path("warnings").toString()).contains("was forced");

        assertThat(read(milena.bootstrap(), "counter", "ticks")).isEqualTo(read(kafka.bootstrap(), null, "ticks").subList(1, 5));
        assertThat(worker.get(ROUTES).text()).contains("COMPLETED");
        assertThat(start("again", List.of("ticks"), List.of(), false).text()).contains("exists in Milena and has records");
        assertThat(tap.apis()).contains(ApiKeys.FETCH, ApiKeys.OFFSET_FETCH, ApiKeys.DESCRIBE_ACLS);
        assertThat(tap.writes()).isEmpty();
        assertThat(tap.locatedGroups()).contains("counter").doesNotContain("mistyped");
    }

    private static TestWorker.Reply startTapped(String topic, String group) {
        return worker.send("POST", ROUTES, Map.of("name", topic, "source", Map.of("bootstrapServers", tap.address()), "topics", List.of(topic),
                "groups", List.of(group)));
    }

    @Test
    void aMigrationThatAnEarlierReleaseStoredOnlyReadsTheSource() throws Exception {
        create(new NewTopic("stored", 1, (short) 1));
        Map<String, String> config = new Plan("stored", "stored-1", Map.of("bootstrap.servers", tap.address()), List.of("stored"), List.of(),
                Optional.empty(), List.of(), false, Baseline.UNKNOWN, Report.NONE).recordsConfig((short) 1, 0, true);
        config.remove("source.consumer.allow.auto.create.topics");
        Wait.untilAsserted("the connector", () -> ok(worker.send("PUT", "/connectors/migration-stored-records/config", config)));

        Wait.until("MirrorMaker's first fetch", () -> tap.apis().contains(ApiKeys.FETCH));

        Wait.until("the deletion", () -> worker.send("DELETE", "/connectors/migration-stored-records", null).status() == 204);
        assertThat(tap.writes()).isEmpty();
    }

    @Test
    void whateverKafkaHoldsIsCopiedAndTheRestIsReported() throws Exception {
        List<String> topics = List.of("milena.heartbeats", "__app", "mm2-app.internal", "large", "keyless", "undated");
        create(topics.stream().map(topic -> new NewTopic(topic, 1, (short) 1)).toArray(NewTopic[]::new));
        try (var producer = producer(Map.of("compression.type", "zstd", "max.request.size", 5_000_000))) {
            topics.forEach(topic -> producer.send(new ProducerRecord<>(topic, "no key")));
            producer.send(new ProducerRecord<>("keyless", 0, 1L, "old", "outside the later limit"));
            producer.send(new ProducerRecord<>("large", new Random(1).ints(2_000_000, '0', '8')
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString())).get();
        }
        UndatedRecords.send(kafka.bootstrap(), "undated", -1);
        UndatedRecords.send(kafka.bootstrap(), "undated", -86_400_000);
        configure("keyless", Map.of("cleanup.policy", "compact", "message.timestamp.before.max.ms", "1000"));
        configure("large", Map.of("segment.bytes", "1048576"));
        commit("forgotten", Map.of(new TopicPartition("large", 0), 1L));
        secureSource();
        source.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "forgotten"),
                List.of(new AlterConfigOp(new ConfigEntry("consumer.session.timeout.ms", "50000"), AlterConfigOp.OpType.SET)))).all().get();
        ok(start("odd", topics, List.of(), false));
        create(new NewTopic("created-later", 1, (short) 1));
        awaitStatus("odd", "CAUGHT_UP", "\"blockers\":[]", "not part of the migration: forgotten", "written in the source");
        assertThat(worker.get(ROUTES + "/odd/access").text()).contains("\"principal\":\"User:reader\"", "\"entity\":{\"user\":null}");

        JsonNode result = ok(worker.send("POST", ROUTES + "/odd/cutover", null));

        for (String topic : topics) {
            List<String> originals = read(kafka.bootstrap(), null, topic);
            assertThat(read(milena.bootstrap(), null, topic)).hasSameSizeAs(originals)
                    .containsSequence(topic.equals("undated") ? originals.subList(0, 1) : originals);
            assertThat(overrides(target, topic)).as(topic).containsAllEntriesOf(overrides(source, topic))
                    .containsEntry("retention.ms", "-1").hasSize(overrides(source, topic).size() + 1);
        }
        assertThat(result.path("comparison").toString()).contains("EQUAL", "\"equalRecords\":10,");
        Map.of("TOPICS", "created-later", "GROUPS", "forgotten", "TIMESTAMPS", "undated-0", "ACLS", "ALLOW User:reader from * to READ",
                "CONFIGS", "forgotten: consumer.session.timeout.ms=50000",
                "QUOTAS", "user=<default> producer_byte_rate=1000000000", "USERS", "[\"reader\",\"writer\"]").forEach((kind, name) ->
                assertThat(result.path("leftBehind")).anySatisfy(each -> assertThat(each.toString()).contains(kind, name)));
        assertThat(status("odd").path("leftBehind")).isEqualTo(result.path("leftBehind"));
    }

    @Test
    void aSourceThatEndsBeforeTheCopiedRecordsBlocksTheCutOver() throws Exception {
        create(new NewTopic("truncated", 1, (short) 1));
        Plan plan = new Plan("cut", "cut-1", Map.of("bootstrap.servers", kafka.bootstrap()), List.of("truncated"), List.of(), Optional.empty(),
                List.of(), false, Baseline.UNKNOWN, Report.NONE);
        try (Cluster both = Cluster.source(plan.source())) {
            assertThat(Progress.measure(plan, both, both, Map.of()).blockers()).isEmpty();
            assertThat(Progress.measure(plan, both, both, Map.of(new TopicPartition("truncated", 0), 0L)).blockers())
                    .singleElement().asString().contains("was truncated in the source");
        }
    }

    @Test
    void noMigrationStartsDuringARollingUpgrade() {
        olderBroker = true;
        try {
            assertThat(start("early", List.of("any"), List.of(), false).text()).contains("409", "Finish the rolling upgrade");
        } finally {
            olderBroker = false;
        }
    }

    private static void secureSource() throws Exception {
        source.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.TOPIC, "large", PatternType.LITERAL),
                new AccessControlEntry("User:reader", "*", AclOperation.READ, AclPermissionType.ALLOW)))).all().get();
        source.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Collections.singletonMap("user", null)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e9))))).all().get();
        source.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("writer",
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret"))).all().get();
    }

    @Test
    @LongRun
    void aChangeInEitherClusterBlocksTheCutOver() throws Exception {
        List<String> topics = List.of("recreated", "widened", "trimmed");
        create(topics.stream().map(topic -> new NewTopic(topic, 1, (short) 1)).toArray(NewTopic[]::new));
        configure("widened", Map.of("cleanup.policy", "compact"));
        sendOneRecord(topics);
        ok(start("changed", topics, List.of(), false));
        awaitStatus("changed", "CAUGHT_UP", "\"blockers\":[]");
        Wait.until("the stop", () -> worker.send("PUT", "/connectors/migration-changed-records/stop", null).status() == 204);
        awaitStatus("changed", "is STOPPED");
        sendOneRecord(List.of("widened"));
        Wait.untilAsserted("the listed lag", () -> assertThat(ok(worker.get(ROUTES)))
                .anyMatch(listed -> listed.path("name").asText().equals("changed") && listed.path("lag").asLong() == 1));

        source.deleteTopics(List.of("recreated")).all().get();
        create(new NewTopic("recreated", 1, (short) 1));
        sendOneRecord(List.of("recreated"));
        source.createPartitions(Map.of("widened", NewPartitions.increaseTo(2))).all().get();
        target.deleteRecords(Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(1))).all().get();

        awaitStatus("changed", "recreated was deleted and created again", "widened has more partitions", "trimmed-0 differs");
        assertThat(worker.send("POST", ROUTES + "/changed/cutover", null).text()).contains("409", "trimmed-0 differs");
        assertThat(worker.send("DELETE", ROUTES + "/changed", null).status()).isEqualTo(204);
        assertThat(overrides(target, "widened")).isEqualTo(Map.of("cleanup.policy", "compact", "retention.ms", "-1"));
    }

    @Test
    @LongRun
    void aMigrationOfThePreviousReleaseIsComparedToo() throws Exception {
        List<String> topics = List.of("kept", "lost-heartbeats");
        NewTopic[] both = topics.stream().map(topic -> new NewTopic(topic, 1, (short) 1)).toArray(NewTopic[]::new);
        create(both);
        target.createTopics(List.of(both)).all().get();
        sendOneRecord(topics);
        Map<String, String> config = new Plan("old", "old-1", Map.of("bootstrap.servers", kafka.bootstrap()), topics, List.of(), Optional.empty(),
                List.of(), false, Baseline.UNKNOWN, Report.NONE).recordsConfig((short) 1, 0, true);
        config.keySet().removeAll(List.of("migration.baseline", "source.consumer.interceptor.classes"));
        config.put("replication.policy.class", IdentityReplicationPolicy.class.getName());
        Wait.untilAsserted("the connector", () -> ok(worker.send("PUT", "/connectors/migration-old-records/config", config)));

        awaitStatus("old", "CAUGHT_UP", "lost-heartbeats-0 differs", "\"equalRecords\":1,");
        assertThat(worker.send("POST", ROUTES + "/old/cutover", null).status()).isEqualTo(409);
        assertThat(ok(worker.send("POST", ROUTES + "/old/cutover?force=true", null)).path("leftBehind").toString()).contains("lost-heartbeats-0");
    }

    private static void sendOneRecord(List<String> topics) {
        try (var producer = producer(Map.of())) {
            topics.forEach(topic -> producer.send(new ProducerRecord<>(topic, "key", "value")));
        }
    }

    /** Polls the offsets first, which is much cheaper than the status. */
    private static void awaitStatus(String name, String... parts) {
        Wait.until("the first copies", () -> !worker.get("/connectors/migration-" + name + "-records/offsets").json().path("offsets").isEmpty());
        Wait.untilAsserted("the status of " + name, () -> assertThat(status(name).toString()).contains(parts));
    }

    private static void configure(String topic, Map<String, String> configs) throws Exception {
        source.incrementalAlterConfigs(Map.of(Cluster.resource(topic), configs.entrySet().stream()
                .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET)).toList())).all().get();
        Wait.untilAsserted("the configs of " + topic, () -> assertThat(overrides(source, topic)).containsAllEntriesOf(configs));
    }

    private static Map<String, String> overrides(Admin cluster, String topic) throws Exception {
        return cluster.describeConfigs(List.of(Cluster.resource(topic))).all().get().get(Cluster.resource(topic)).entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    @Test
    void aRequestThatCannotWorkNamesTheCause() {
        assertThat(worker.send("POST", ROUTES + "/inspect", Map.of("source", source("wrong"))).text()).contains("Authentication failed");
        assertThat(worker.send("POST", ROUTES + "/inspect", Map.of("source", Map.of("bootstrapServers", milena.bootstrap()))).text())
                .contains("this cluster's id");
        assertThat(worker.send("POST", ROUTES + "/inspect", Map.of("source", Map.of("bootstrapServers", "no port"))).status()).isEqualTo(400);
        assertThat(worker.send("POST", ROUTES + "/inspect", Map.of()).status()).isEqualTo(400);
        assertThat(start("a/b", List.of("a"), List.of(), false).text()).contains("A migration's name");
        assertThat(start("none", List.of(), List.of(), false).text()).contains("at least one topic");
        assertThat(start("unknown", List.of("unknown"), List.of(), false).text()).contains("The source has no topic unknown");
        assertThat(worker.get("/connectors").text()).doesNotContain("unknown");
    }

    private static Map<String, String> source(String password) {
        Map<String, String> members = new HashMap<>(tls);
        members.putAll(Map.of("bootstrapServers", saslAddress, "securityProtocol", "SASL_SSL", "username", "mirror", "password", password));
        return members;
    }

    private static TestWorker.Reply start(String name, List<String> topics, List<String> groups, boolean schemas) {
        return worker.send("POST", ROUTES, Map.of("name", name, "source", source(PASSWORD), "topics", topics, "groups", groups, "schemas", schemas));
    }

    private static JsonNode status(String name) {
        return ok(worker.get(ROUTES + "/" + name));
    }

    private static JsonNode ok(TestWorker.Reply reply) {
        assertThat(reply.status()).as(reply.text()).isIn(200, 201);
        return reply.json();
    }

    private static JsonNode named(JsonNode parent, String list, String name) {
        return parent.path(list).valueStream().filter(each -> each.path("name").asText().equals(name)).findAny().orElseThrow();
    }

    private static Config config(String topic) throws Exception {
        return target.describeConfigs(List.of(Cluster.resource(topic))).all().get().get(Cluster.resource(topic));
    }

    /** Returns when the partitions have leaders: Kafka can lose an idempotent producer's first batch in a new partition. */
    private static void create(NewTopic... topics) throws Exception {
        source.createTopics(List.of(topics)).all().get();
        for (NewTopic topic : topics) {
            Wait.untilAsserted("the topic " + topic.name(), () -> assertThat(read(kafka.bootstrap(), null, topic.name())).isEmpty());
        }
    }

    private static void commit(String group, Map<TopicPartition, Long> offsets) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> committed.put(partition, new OffsetAndMetadata(offset)));
        source.alterConsumerGroupOffsets(group, committed).all().get();
    }

    /** One transaction of 100 orders, whose timestamps are out of order. */
    private static void order(KafkaProducer<String, String> producer, int first, boolean commit) {
        producer.beginTransaction();
        for (int i = first; i < first + 100; i++) {
            var record = new ProducerRecord<>("orders", i % 2, 10_000L + i * 7 % 50, "order " + i, commit ? "주문 " + i : "aborted");
            record.headers().add("trace", ("t" + i).getBytes(StandardCharsets.UTF_8)).add("empty", null);
            producer.send(record);
        }
        producer.flush();
        if (commit) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
    }

    private static void consumeAndCommit(KafkaConsumer<String, String> consumer, int records) {
        int[] count = {0};
        Wait.until(records + " records", () -> (count[0] += consumer.poll(Duration.ofMillis(100)).count()) >= records);
        consumer.commitSync();
    }

    /** Returns the committed records by partition, from the group's offsets or else from the start. */
    private static List<String> read(String bootstrap, String group, String topic) {
        try (var consumer = consumer(bootstrap, group)) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList();
            assertThat(partitions).isNotEmpty();
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            Wait.until("the end of " + topic, () -> {
                consumer.poll(Duration.ofMillis(10)).forEach(records::add);
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
            });
            return records.stream().sorted((a, b) -> a.partition() - b.partition()).map(record -> record.partition() + " " + record.timestamp() + " "
                    + record.key() + " " + (record.serializedValueSize() > 100 ? record.value().hashCode() : record.value()) + " "
                    + List.of(record.headers().toArray())).toList();
        }
    }

    private static KafkaConsumer<String, String> consumer(String bootstrap, String group) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed",
                "auto.offset.reset", "earliest", "enable.auto.commit", false, "allow.auto.create.topics", false, "fetch.max.wait.ms", 10));
        if (group != null) {
            config.put("group.id", group);
        }
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.put("bootstrap.servers", kafka.bootstrap());
        config.put("transaction.timeout.ms", 600_000);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
}
