package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.FileTrees;
import org.milena.tests.console.Console;
import org.milena.tests.console.SqlPages;

/** {@code milena-sql.war} with the real engine. The tests share one deployment, and those that run Flink jobs run on Payara only with -Plong. */
@SecondTier
class SqlIT {

    private static final String BOOKED = "/queries/sql_booked";
    private static AppServer server;
    private static SqlOnServer sql;
    private static int logStart;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        logStart = server.log().size();
        sql = new SqlOnServer(server);
        sql.deploy();
        sql.get("/tables");
        assertThat(sql.engine()).as("a process of the unused service").isEmpty();
    }

    @AfterAll
    static void undeploy() throws Exception {
        server.undeploy(SqlOnServer.WAR_NAME);
        assertThat(sql.engine()).as("the engine after the undeployment").isEmpty();
        assertThat(server.data().resolve("sql").resolve("work").resolve("engine")).doesNotExist();
        Wait.untilAsserted("the end of the service's threads", () -> assertThat(server.jcmd("Thread.print").lines()
                .filter(line -> line.startsWith("\"") && line.contains("milena-sql"))).isEmpty());
        List<String> log = server.log();
        assertThat(log.subList(logStart, log.size())).as("logins in the log").noneMatch(line -> line.contains("ScramLoginModule required"));
    }

    @Test
    @LongRun
    void theTutorialWorksThroughAKillOfTheEngine() throws Exception {
        SqlTutorial tutorial = new SqlTutorial(server);
        tutorial.run("Produce some records", "Watch the results change");
        assertThat(sql.metrics()).containsPattern("(?m)^milena_sql_queries\\{.*state=\"running\".*} ");

        sql.engine().orElseThrow().destroyForcibly();
        tutorial.run("Watch the results change", "Clean up");
        Wait.untilAsserted("the query's figures", () -> {
            JsonObject query = sql.get("/queries/revenue_per_minute");
            assertThat(query.get("state").getAsString()).isEqualTo("running");
            assertThat(query.keySet()).contains("lag", "lastCheckpoint", "lateRecords", "recordsInPerSecond");
        });
        tutorial.run("Clean up", null);
        assertThat(sql.csv("?escapeFormulas=true", "SELECT '=1+1' AS f")).isEqualTo("\"f\"\r\n\"'=1+1\"\r\n");
    }

    @Test
    void theConsoleRunsStatementsAndOperatesQueries() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "the pages are tested on WildFly");
        Console.requireChromium();
        try (Console console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD)) {
            SqlPages.aTopicIsQueried(console);
            SqlPages.aPersistentQueryIsOperated(console);
        }
    }

    /** Each restore of the backup needs its own consent: first by REST, and then in the console. */
    @LongRun
    @Test
    void anOutdatedCheckpointResumesOnlyIfDuplicatesAreAccepted(@TempDir Path backup) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", server.bootstrap());
        try (Admin admin = Admin.create(client);
                KafkaProducer<String, String> producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("sql_payments", 1, (short) 1))).all().get();
            producer.send(new ProducerRecord<>("sql_payments", "{\"id\":1}")).get();
            sql.run(201, "CREATE TABLE sql_booked AS SELECT id FROM sql_payments");
            pauseWhenBooked(1);
            Path checkpoints;
            try (Stream<Path> queries = Files.list(server.data().resolve("sql").resolve("checkpoints"))) {
                checkpoints = queries.filter(query -> query.getFileName().toString().startsWith("sql_booked")).findAny().orElseThrow();
            }
            FileTrees.copy(checkpoints, backup);
            producer.send(new ProducerRecord<>("sql_payments", "{\"id\":2}")).get();
            sql.send("POST", BOOKED + "/resume", "");
            pauseWhenBooked(1, 2);

            refusesToResumeFrom(backup, checkpoints);
            sql.send("POST", BOOKED + "/resume?acceptDuplicates=true", "");
            pauseWhenBooked(1, 2, 2);
            refusesToResumeFrom(backup, checkpoints);
            if (AppServer.isWildFly()) {
                Console.requireChromium();
                try (Console console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD)) {
                    SqlPages.duplicatesAreAccepted(console, "sql_booked");
                }
                pauseWhenBooked(1, 2, 2, 2);
            }
        } finally {
            sql.send("DELETE", BOOKED, "");
        }
    }

    private static void pauseWhenBooked(int... ids) throws Exception {
        Wait.until("the results", SqlOnServer.TIMEOUT, () -> sql.get(BOOKED).get("state").getAsString().equals("running")
                && sql.select("SELECT id FROM sql_booked").size() >= ids.length);
        sql.send("POST", BOOKED + "/pause", "");
        awaitBooked("paused");
        assertThat(sql.select("SELECT id FROM sql_booked")).isEqualTo(IntStream.of(ids).mapToObj(id -> "[" + id + "]").toList());
    }

    private static void refusesToResumeFrom(Path backup, Path checkpoints) throws Exception {
        FileTrees.delete(checkpoints);
        FileTrees.copy(backup, Files.createDirectory(checkpoints));
        sql.send("POST", BOOKED + "/resume", "");
        awaitBooked("failed");
        assertThat(sql.get(BOOKED).get("checkpointOutdated").getAsBoolean()).isTrue();
    }

    private static void awaitBooked(String state) {
        Wait.until("the query is " + state, SqlOnServer.TIMEOUT, () -> sql.get(BOOKED).get("state").getAsString().equals(state));
    }

    @Test
    void aRowIsLookedUpAndAnErrorHasItsPosition() throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", server.bootstrap());
        try (Admin admin = Admin.create(client);
                KafkaProducer<String, String> producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("sql_cities", 2, (short) 1).configs(Map.of("cleanup.policy", "compact")))).all().get();
            producer.send(new ProducerRecord<>("sql_cities", "서울 & Köln/+", "{\"motto\":\"Grüße\"}")).get();
            String path = "/tables/sql_cities/row?key=" + URLEncoder.encode("서울 & Köln/+", StandardCharsets.UTF_8);
            Wait.untilAsserted("the row", () -> assertThat(sql.get(path).getAsJsonObject("row").get("motto").getAsString()).isEqualTo("Grüße"));

            JsonObject error = sql.run(400, "SELECT motto,\n  nothing FROM sql_cities");
            assertThat(List.of(error.get("line").getAsInt(), error.get("column").getAsInt())).containsExactly(2, 3);
            assertThat(server.get("/milena-sql/api/v1" + path).statusCode()).as("without a login").isEqualTo(401);
            assertThat(sql.getAsViewer(path)).as("without the right to query").contains("READ on service:sql");
            sql.expect(413, "POST", "/statements", " ".repeat(256 * 1024 + 1));
            admin.deleteTopics(List.of("sql_cities")).all().get();
        }
    }
}
