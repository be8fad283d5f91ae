package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/**
 * Persistent queries in a cluster of three, through {@code kill -9} of the engine, of a partition's leader and of the active server. Their results
 * must equal PostgreSQL's over the same orders.
 */
@LongRun
class SqlFaultsIT {

    private static final int PARTITIONS = 3;
    private static final int CUSTOMERS = 20;
    private static final int ORDERS_PER_BATCH = 300;
    private static final long START = System.currentTimeMillis() - Duration.ofHours(1).toMillis();
    private static final List<Case> CASES = List.of(
            new Case("big_orders", "SELECT id, amount FROM orders WHERE amount > 50", "id, amount",
                    "SELECT json_build_array(id, amount) FROM orders WHERE amount > 50"),
            new Case("per_minute", "SELECT MIN(id) AS first_id, COUNT(*) AS n, SUM(amount) AS total FROM TUMBLE(TABLE orders, "
                    + "DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE) GROUP BY window_start, window_end", "first_id, n, total",
                    "SELECT json_build_array(min(id), count(*), sum(amount)) FROM orders WHERE amount > 0 GROUP BY placed / 60000"),
            new Case("per_region", "SELECT c.region, COUNT(*) AS n, SUM(o.amount) AS total FROM orders o JOIN customers c ON o.customer = c._key "
                    + "GROUP BY c.region", "region, n, total",
                    "SELECT json_build_array(region, count(*), sum(amount)) FROM orders o JOIN customers c ON o.customer = c.id GROUP BY region"));

    private final List<SqlOnServer> nodes = new ArrayList<>();
    private final Random random = Seeds.random();
    private PostgreSql database;
    private Connection oracle;
    private Admin admin;
    private KafkaProducer<String, String> producer;
    private int orders;

    /** A persistent query, and the same question for PostgreSQL. */
    private record Case(String table, String select, String columns, String postgres) {
    }

    @AfterEach
    void stop() throws Exception {
        try (PostgreSql postgres = database; Connection connection = oracle) {
            if (producer != null) {
                producer.close(Duration.ZERO);
                admin.close(Duration.ZERO);
            }
            for (SqlOnServer node : nodes) {
                node.server().kill();
            }
        }
    }

    @Test
    void resultsEqualPostgreSqlsThroughKills() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "three Payara servers take too long to restart");
        startCluster();
        createData();
        for (Case query : CASES) {
            nodes.get(0).run(201, "CREATE TABLE " + query.table() + " AS " + query.select());
        }
        awaitProgress();

        produce();
        active().engine().orElseThrow().destroyForcibly();
        awaitProgress();

        SqlOnServer active = active();
        SqlOnServer leader = leaderOtherThan(active);
        produce();
        leader.server().kill();
        awaitProgress();
        leader.server().start();
        leader.awaitReady();
        Wait.until("full ISRs", SqlOnServer.TIMEOUT, () -> admin.describeTopics(admin.listTopics(
                new ListTopicsOptions().listInternal(true)).names().get()).allTopicNames().get().values().stream()
                .flatMap(topic -> topic.partitions().stream()).allMatch(partition -> partition.isr().size() == partition.replicas().size()));

        active = active();
        ProcessHandle engine = active.engine().orElseThrow();
        produce();
        active.server().kill();
        Wait.until("the end of the killed server's engine", () -> engine.info().command().isEmpty()); // an orphan may remain a zombie
        awaitProgress();

        for (int partition = 0; partition < PARTITIONS; partition++) { // closes the last window, and stays in an open one itself
            order(partition, 0, START + 100L * orders + 600_000).get();
        }
        SqlOnServer survivor = active();
        for (Case query : CASES) {
            List<String> expected = ask(query.postgres());
            assertThat(expected).hasSizeGreaterThan(1);
            Wait.untilAsserted(query.table(), SqlOnServer.TIMEOUT, () -> assertThat(survivor.select("SELECT " + query.columns() + " FROM "
                    + query.table())).containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    private void startCluster() throws Exception {
        database = PostgreSql.startOrSkip();
        oracle = DriverManager.getConnection(database.url(), database.user(), "");
        for (int node = 1; node <= 3; node++) {
            AppServer server = AppServer.underTest("sql-" + node);
            SqlOnServer sql = new SqlOnServer(server);
            nodes.add(sql);
            sql.configure();
            server.jvmOptions().add("-Djboss.tx.node.id=sql-" + node);
            server.config().putAll(Map.of("milena.datasource.url", database.url(), "milena.datasource.user", database.user(),
                    "node.id", String.valueOf(node), "milena.admin.password", Servers.ADMIN_PASSWORD, "min.insync.replicas", "2",
                    "offsets.topic.num.partitions", "3", "transaction.state.log.num.partitions", "3", "milena.sql.checkpoint.interval.ms", "2000",
                    "milena.sql.checkpoint.dir", nodes.get(0).server().directory().resolve("shared-checkpoints").toString()));
            server.deployAtBoot(AppServer.ear());
            server.deployAtBoot(SqlOnServer.war());
            server.launch();
        }
        nodes.forEach(node -> node.server().awaitStarted());
        nodes.forEach(SqlOnServer::awaitReady);
        Map<String, Object> client = Map.of("bootstrap.servers", String.join(",", nodes.stream().map(node -> node.server().bootstrap()).toList()));
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        Wait.until("three brokers", () -> admin.describeCluster().nodes().get().size() == 3);
    }

    private void createData() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", PARTITIONS, (short) 3),
                new NewTopic("customers", 1, (short) 3).configs(Map.of("cleanup.policy", "compact")))).all().get();
        try (Statement statement = oracle.createStatement()) {
            statement.execute("CREATE SCHEMA oracle; SET search_path = oracle; CREATE TABLE customers (id text, region text);"
                    + "CREATE TABLE orders (id int, customer text, amount int, placed bigint)");
            for (int customer = 0; customer < CUSTOMERS; customer++) {
                String region = "r" + customer % 4;
                statement.execute("INSERT INTO customers VALUES ('c" + customer + "', '" + region + "')");
                producer.send(new ProducerRecord<>("customers", "c" + customer, "{\"region\":\"" + region + "\"}")).get();
            }
        }
        produce();
    }

    private void produce() throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < ORDERS_PER_BATCH; i++) {
            sent.add(order(i % PARTITIONS, 1 + random.nextInt(100), START + 100L * orders));
        }
        for (Future<?> result : sent) {
            result.get();
        }
    }

    private Future<?> order(int partition, int amount, long time) throws Exception {
        int id = orders++;
        String customer = "c" + random.nextInt(CUSTOMERS);
        try (PreparedStatement insert = oracle.prepareStatement("INSERT INTO orders VALUES (?, ?, ?, ?)")) {
            insert.setInt(1, id);
            insert.setString(2, customer);
            insert.setInt(3, amount);
            insert.setLong(4, time);
            insert.execute();
        }
        return producer.send(new ProducerRecord<>("orders", partition, time, null,
                "{\"id\":" + id + ",\"customer\":\"" + customer + "\",\"amount\":" + amount + "}"));
    }

    /** Produces more orders, and waits until every query has completed a checkpoint since. */
    private void awaitProgress() throws Exception {
        produce();
        long now = System.currentTimeMillis();
        for (Case query : CASES) {
            Wait.forValue("a checkpoint of " + query.table(), SqlOnServer.TIMEOUT, () -> running().get(0).get("/queries/" + query.table()),
                    view -> view.get("state").getAsString().equals("running") && view.has("lastCheckpoint")
                            && view.get("lastCheckpoint").getAsLong() > now);
        }
    }

    private List<SqlOnServer> running() {
        return nodes.stream().filter(node -> node.server().isRunning()).toList();
    }

    private SqlOnServer active() {
        return Wait.forValue("the active server", () -> {
            String active = running().get(0).get("/status").get("activeServer").getAsString();
            return running().stream().filter(node -> node.server().url().endsWith(active)).findAny();
        }, Optional::isPresent).get();
    }

    private SqlOnServer leaderOtherThan(SqlOnServer active) throws Exception {
        List<TopicPartitionInfo> partitions = admin.describeTopics(List.of("orders")).allTopicNames().get().get("orders").partitions();
        return partitions.stream().map(partition -> nodes.get(partition.leader().id() - 1)).filter(node -> !node.equals(active)).findAny()
                .orElseThrow();
    }

    private List<String> ask(String question) throws Exception {
        List<String> rows = new ArrayList<>();
        try (Statement statement = oracle.createStatement(); ResultSet result = statement.executeQuery(question)) {
            while (result.next()) {
                rows.add(result.getString(1).replace(" ", ""));
            }
        }
        return rows;
    }
}
