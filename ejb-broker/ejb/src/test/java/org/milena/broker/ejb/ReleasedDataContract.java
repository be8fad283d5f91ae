package org.milena.broker.ejb;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;

/** What must be found in the data that {@code src/test/scripts/write-release-data} wrote with any release. */
@TestInstance(Lifecycle.PER_CLASS)
abstract class ReleasedDataContract {

    static final int PATIENCE_S = 60;
    static final String ADDRESS = "127.0.0.1";
    static final Caller ADMIN = new Caller("admin", Caller.Origin.REST, ADDRESS);
    static final User ADMINISTRATOR = new User("admin", Role.ADMINISTRATOR, List.of(), List.of(), false);
    static final User OPERATOR = new User("jürgen", Role.OPERATOR, List.of("accounts", "greetings"), List.of("bücher-"), false);
    static final User READER = new User("minji", Role.READER, List.of(), List.of(), false);

    /** The metadata database of a fixture. */
    enum Store {
        /** A single broker, which was killed. */
        H2,
        /** Three brokers. Broker 3 was killed; then brokers 2 and 1 shut down cleanly. */
        POSTGRESQL
    }

    /** The data that the tests of a class share. */
    record Fixture(int format, Store store) {

        String file() {
            return "format-" + format + "-" + store.name().toLowerCase(Locale.ROOT) + ".zip";
        }
    }

    private final Fixture fixture;
    private PostgreSql postgreSql;
    private UpgradedBrokers brokers;
    private Admin admin;
    private Users users;

    ReleasedDataContract(Fixture fixture) {
        this.fixture = fixture;
    }

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        brokers = new UpgradedBrokers(fixture.file(), dir);
        if (fixture.store() == Store.H2) {
            brokers.start(1, Map.of());
        } else {
            postgreSql = PostgreSql.startOrSkip();
            brokers.startCluster(postgreSql);
        }
    }

    @AfterAll
    void stop() throws Exception {
        try (PostgreSql running = postgreSql) {
            if (brokers != null) {
                brokers.close();
            }
        }
    }

    UpgradedBrokers brokers() {
        return brokers;
    }

    List<String> releasedTopics() {
        return List.of("codecs", "segmented", "compacted", "accounts", "doubted", "busy", "again", "greetings");
    }

    /** Ordered by name. */
    abstract List<User> releasedUsers();

    Admin admin() {
        return admin;
    }

    Users users() {
        return users;
    }

    @BeforeEach
    void connect() {
        admin = Admin.create(Map.of("bootstrap.servers", brokers().bootstrap()));
        users = brokers().first().access().users();
    }

    @AfterEach
    void disconnect() {
        admin.close();
    }

    @Test
    void brokersKeepTheirIdsAndReplicas() {
        brokers.assertBrokersAre(fixture.store() == Store.H2 ? List.of(1) : List.of(3, 2, 1));
    }

    @Test
    void usersKeepTheirRolesLimitsAndPasswords() throws Exception {
        assertThat(users.list(ADMIN)).containsExactlyElementsOf(releasedUsers());
        assertThat(users.login("admin", "released-admin", ADDRESS).role()).isEqualTo(Role.ADMINISTRATOR);
        assertThat(users.login("jürgen", "Grüße 5 € 비밀", ADDRESS)).isEqualTo(OPERATOR);
    }

    @Test
    void tokensWorkUnlessTheyExpiredOrWereRevoked() throws Exception {
        assertThat(users.tokens(ADMIN, "jürgen")).extracting(Users.Token::name, Users.Token::expiresAt)
                .contains(tuple("배포", null), tuple("bis-2999", Instant.parse("2999-01-01T00:00:00Z")));
        assertThat(users.loginByToken(brokers().token("permanent"), ADDRESS)).isEqualTo(OPERATOR);
        assertThat(users.loginByToken(brokers().token("expiring"), ADDRESS)).isEqualTo(OPERATOR);
        for (String secret : List.of(brokers().token("expired"), brokers().token("revoked"))) {
            assertThatThrownBy(() -> users.loginByToken(secret, ADDRESS)).isInstanceOf(LoginRefusedException.class);
        }
    }

    @Test
    void theAuditKeepsItsEntriesAndContinuesAfterThem() {
        users.createToken(ADMIN, "minji", "später", null);
        brokers().first().access().runHousekeeping();

        assertThat(audit("")).extracting(Entry::user, Entry::origin, Entry::operation, Entry::subject, Entry::before, Entry::after)
                .containsSubsequence(
                        tuple("admin", "rest", "CreateToken", "später of minji", null, null),
                        tuple("jürgen", "rest", "CreateTopics", "greetings", null, "partitions=1"),
                        tuple("ANONYMOUS", "PLAINTEXT", "DeleteTopics", "deleted", "partitions=1", null),
                        tuple("admin", "rest", "RevokeToken", "zurückgezogen of jürgen", null, null),
                        tuple("admin", "rest", "CreateUser", "jürgen", null, "role=operator, topics=[accounts, greetings], groups=[bücher-]"));
        assertThat(audit("배포")).extracting(Entry::subject, Entry::address, Entry::result).containsExactly(tuple("배포 of jürgen", ADDRESS, "done"));
    }

    List<Entry> audit(String text) {
        return brokers().first().access().trail().search(ADMIN, new Query(text, null, null, Long.MAX_VALUE, 1000));
    }

    @Test
    void topicsKeepTheirRecords() throws Exception {
        assertThat(admin.listTopics().names().get(PATIENCE_S, SECONDS)).containsExactlyInAnyOrderElementsOf(releasedTopics());
        assertThat(read("greetings")).extracting(ConsumerRecord::key, ConsumerRecord::value).containsExactly(tuple("키", "Köln 5 €"));
        assertThat(read("again")).extracting(ConsumerRecord::value).containsExactly("of the second topic");
        assertThat(read("codecs")).extracting(ConsumerRecord::value).containsExactlyInAnyOrderElementsOf(
                Stream.of("none", "gzip", "snappy", "lz4", "zstd").flatMap(codec -> numbered(codec + " value ".repeat(20), 20).stream()).toList());
        assertThat(read("segmented")).extracting(ConsumerRecord::key).containsExactlyElementsOf(numbered("s", 2500));
        List<ConsumerRecord<String, String>> busy = read("busy");
        assertThat(busy.stream().map(ConsumerRecord::value).toList()).isNotEmpty().isEqualTo(numbered("", busy.size()));
    }

    private static List<String> numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    @Test
    void theCompactedTopicHasTheLastValueOfEachKey() {
        Map<String, String> last = new HashMap<>();
        read("compacted").forEach(record -> last.put(record.key(), record.value()));

        assertThat(last.get("k0")).isNull();
        for (int key = 1; key < 10; key++) {
            assertThat(last.get("k" + key)).startsWith(2490 + key + "y");
        }
    }

    @Test
    void transactionsKeepTheirOutcomeAndAnOpenOneIsAborted() {
        try (KafkaProducer<String, String> successor = new KafkaProducer<>(Map.of("bootstrap.servers", brokers().bootstrap(),
                "transactional.id", "absent"), new StringSerializer(), new StringSerializer())) {
            successor.initTransactions();
            successor.beginTransaction();
            successor.send(new ProducerRecord<>("accounts", 0, UpgradedBrokers.START.toEpochMilli(), null, "später"));
            successor.flush();
            successor.commitTransaction();
        }
        assertThat(awaitCommitted("accounts", 2)).containsExactly("committed", "später");
    }

    @Test
    void thePreparedBranchIsStillInDoubtAndCanBeCommitted() throws Exception {
        assertThat(read("doubted")).isEmpty();
        Wait.until("the branch is loaded", () -> !waitingBranches().isEmpty());
        List<WaitingBranch> waiting = waitingBranches();
        assertThat(waiting).extracting(WaitingBranch::xid, WaitingBranch::state)
                .containsExactly(tuple("131077:010203:0405", WaitingBranch.State.IN_DOUBT));

        transactions().completeBranch(ADMIN, waiting.get(0), true).toCompletableFuture().get(PATIENCE_S, SECONDS);

        assertThat(awaitCommitted("doubted", 1)).containsExactly("in doubt");
    }

    /** Empty while a coordinator is loading. */
    private List<WaitingBranch> waitingBranches() {
        return transactions().waitingBranches(ADMIN).exceptionally(loading -> List.of()).toCompletableFuture().join();
    }

    private TransactionOperations transactions() {
        return brokers().first().operations().transactions();
    }

    @Test
    void groupsKeepTheirOffsets() throws Exception {
        assertThat(committed("classic", 0)).isEqualTo(new OffsetAndMetadata(7, "of classic"));
        assertThat(committed("modern", 0)).isEqualTo(new OffsetAndMetadata(8, "of modern"));
        assertThat(committed("transactional", 0)).isEqualTo(new OffsetAndMetadata(5));
        assertThat(committed("bare", 1)).isEqualTo(new OffsetAndMetadata(9, "by hand"));
    }

    private OffsetAndMetadata committed(String group, int partition) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get(PATIENCE_S, SECONDS)
                .get(new TopicPartition("codecs", partition));
    }

    @Test
    void dynamicConfigsOfTopicsGroupsAndBrokersApply() throws Exception {
        assertThat(config(ConfigResource.Type.TOPIC, "accounts", "max.message.bytes")).isEqualTo("2000000");
        assertThat(config(ConfigResource.Type.GROUP, "modern", "consumer.session.timeout.ms")).isEqualTo("50000");
        assertThat(config(ConfigResource.Type.BROKER, "1", "log.retention.ms")).isEqualTo("-1");
    }

    String config(ConfigResource.Type type, String name, String key) throws Exception {
        ConfigResource resource = new ConfigResource(type, name);
        return admin.describeConfigs(Set.of(resource)).all().get(PATIENCE_S, SECONDS).get(resource).get(key).value();
    }

    @Test
    void theMetricsOfTheReleaseKeepTheirNamesAndLabels() throws Exception {
        // Some series exist only after the first request of their kind.
        read("codecs");
        committed("classic", 0);
        waitingBranches();

        ReleasedMetrics released = new ReleasedMetrics("0.2");
        Wait.untilAsserted("all metrics of the release", () -> assertThat(released.missingIn(brokers().all())).isEmpty());
    }

    /** Transaction markers are written after the commit has returned, so this waits for {@code count} values. */
    private List<String> awaitCommitted(String topic, int count) {
        return Wait.forValue(count + " records of " + topic, () -> read(topic), records -> records.size() >= count).stream()
                .map(ConsumerRecord::value).toList();
    }

    List<ConsumerRecord<String, String>> read(String topic) {
        return brokers.read(topic);
    }
}
