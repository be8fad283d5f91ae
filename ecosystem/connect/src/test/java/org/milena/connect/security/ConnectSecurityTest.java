package org.milena.connect.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.testing.TestWorker;
import org.milena.connect.testing.TestWorker.Reply;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Two workers behind the users of a broker, through the REST API. Each test has connectors and users of its own. */
@SecondTier
class ConnectSecurityTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;
    private static SecuredWorker cluster;
    private static TestWorker leader;
    private static TestWorker follower;
    private static String admin;
    private static Path secrets;

    @BeforeAll
    static void start() throws Exception {
        secrets = Files.createDirectory(dir.resolve("secrets"));
        broker = EmbeddedBroker.start(dir.resolve("broker"));
        cluster = new SecuredWorker(broker, dir, Map.of("allowed.directories", secrets.toString(), "worker.offset.flush.interval.ms", "100",
                "worker.heartbeat.interval.ms", "200", "worker.task.shutdown.graceful.timeout.ms", "2000",
                "worker.producer.metadata.max.age.ms", "1000")); // wakes the producer of a failed task, whose close otherwise takes 30 s
        admin = cluster.login("root", Role.ADMINISTRATOR);
        leader = cluster.start();
        follower = cluster.start();
    }

    @AfterAll
    static void stop() {
        follower.close();
        leader.close();
        broker.close();
    }

    private static Map<String, String> source(String topic, String... more) throws Exception {
        Path file = Files.writeString(dir.resolve(topic + ".in"), "first line\n");
        return with(Map.of("connector.class", "FileStreamSource", "file", file.toString(), "topic", topic), more);
    }

    private static Map<String, String> sink(String topic, String... more) {
        return with(Map.of("connector.class", "FileStreamSink", "file", dir.resolve(topic + ".out").toString(), "topics", topic), more);
    }

    private static Map<String, String> with(Map<String, String> config, String... more) {
        Map<String, String> all = new HashMap<>(config);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }

    /** Repeats a request that a rebalance refuses. */
    private static Reply send(TestWorker worker, String method, String path, Object body) {
        return Wait.forValue(method + " " + path, () -> worker.send(method, path, body), reply -> reply.status() != 409 && reply.status() != 500);
    }

    private static Map<String, String> stored(String connector) {
        return leader.supervisor().require().storedConfig(connector);
    }

    @Test
    void aConnectorHasItsCreatorsRightsEvenAfterAnAdministratorsChange() throws Exception {
        follower.as(cluster.manager("shop", "shop."));
        Path out = dir.resolve("shop.orders.out");
        follower.put("shop-in", source("shop.orders"));
        Wait.until("the source has created its topic", () -> broker.broker().metadata().image().topic("shop.orders") != null);
        follower.put("shop-out", Map.of("connector.class", "FileStreamSink", "file", out.toString(), "topics.regex", ".*"));
        Wait.until("the record has passed", () -> Files.exists(out) && Files.readString(out).equals("first line\n"));
        Wait.until("the source has committed", () -> follower.get("/connectors/shop-in/offsets").text().contains("\"position\":11"));
        Wait.until("the sink has committed", () -> send(follower, "GET", "/connectors/shop-out/offsets", null).text().contains("shop.orders"));
        assertThat(send(follower, "GET", "/connectors/shop-out/offsets", null).text()).doesNotContain("_milena");

        follower.put("payroll-in", source("payroll", "milena.creator", broker.broker().access().serviceLogins().grantOf("root").orElseThrow() + ""));
        follower.as(admin).put("payroll-in", source("payroll", "batch.size", "5"));
        assertThat(follower.awaitTasks("payroll-in", "FAILED").toString()).contains("TopicAuthorizationException");
        assertThat(Creator.of(stored("payroll-in"))).hasValue("shop");
    }

    @Test
    void aConnectorFailsWithoutItsCreatorUntilAnAdministratorTakesItOver() {
        leader.as(cluster.manager("leaver")).put("orphan", sink("orphans"));
        leader.as(admin).awaitTasks("orphan", "RUNNING");
        cluster.users().delete(SecuredWorker.ANNA, "leaver");
        leader.awaitTasks("orphan", "FAILED");
        assertThat(leader.send("POST", "/connectors/orphan/tasks/0/restart", null).text()).contains("400", "leaver, has been deleted");

        leader.put("orphan", sink("orphans"));
        assertThat(Creator.of(stored("orphan"))).hasValue("root");
        leader.awaitTasks("orphan", "RUNNING");
    }

    @Test
    void changesNeedTheRightAndTheConnectorAndAreAuditedOnce() {
        String operator = cluster.login("olga", Role.OPERATOR);
        Map<String, String> config = sink("audited", "database.password", "first-secret");
        assertThat(follower.as(operator).send("PUT", "/connectors/audited/config", config).text()).contains("403", "service:connect");
        follower.as(admin).put("audited", config);
        follower.put("audited", with(config, "database.password", "second-secret", "tasks.max", "1"));
        follower.awaitTasks("audited", "RUNNING");
        Wait.until("the follower has read the config", () -> !follower.supervisor().require().storedConfig("audited").isEmpty());

        for (String login : List.of(operator, cluster.manager("mia"))) {
            follower.as(login);
            assertThat(follower.get("/connectors/audited/status").status()).isEqualTo(200);
            for (String request : List.of("PUT /pause", "PUT /stop", "POST /restart", "POST /restart?includeTasks=true", "POST /tasks/0/restart",
                    "DELETE /offsets", "PUT /topics/reset", "PUT /fence", "DELETE ", "DELETE ;x=y/")) {
                assertThat(follower.send(request.split(" ", 2)[0], "/connectors/audited" + request.split(" ", 2)[1], null).status()).as(request)
                        .isEqualTo(403);
            }
            assertThat(follower.send("PATCH", "/connectors/audited/config", Map.of("topics", "other")).status()).isEqualTo(403);
            assertThat(follower.send("POST", "/milena/worker/restart", null).status()).isEqualTo(403);
        }
        assertThat(follower.as(operator).send("PUT", "/connector-plugins/FileStreamSink/config/validate", config).status()).isEqualTo(403);
        assertThat(follower.as(cluster.login("app", Role.NONE)).get("/connectors").status()).isEqualTo(403);
        assertThat(follower.as(null).get("/connectors").status()).isEqualTo(401);
        assertThat(follower.get("/health").status()).isNotIn(401, 403);

        List<AuditTrail.Entry> audit = cluster.audit("audited");
        assertThat(audit.toString()).doesNotContain("-secret");
        assertThat(audit).filteredOn(entry -> entry.operation().equals("CreateConnector") && entry.result().equals("done")).singleElement()
                .satisfies(entry -> assertThat(entry.after()).contains("(creator)=root", "database.password=********", "topics=audited"));
        assertThat(audit).anyMatch(entry -> "database.password=********, tasks.max=1".equals(entry.after()));
        assertThat(audit).filteredOn(entry -> entry.operation().equals("PauseConnector")).extracting(entry -> entry.user() + " " + entry.result())
                .containsExactly("mia DENIED", "olga DENIED");
    }

    @Test
    void othersSeeOnlyHarmlessValuesOfTheConnectorsWithinTheirLimits() {
        leader.as(admin).put("staff", sink("hr.staff", "one.url", "https://app:ab/PRIVATE@db.invalid/x", "file", dir + "/PRIVATE/out"));
        assertThat(leader.awaitTasks("staff", "FAILED").toString()).contains("PRIVATE");
        List<String> paths = Stream.of("", "/config", "/status", "/tasks", "/tasks/0/status", "/topics", "/offsets")
                .map(path -> "/connectors/staff" + path).toList();
        List<String> lists = List.of("/connectors", "/connectors?expand=info&expand=status", "/milena/figures");
        for (String login : List.of(cluster.login("vera", Role.VIEWER, "hr."), cluster.manager("max"))) {
            leader.as(login);
            assertThat(Stream.concat(paths.stream(), lists.stream()).map(leader::get))
                    .allMatch(reply -> reply.status() == 200 && !reply.text().contains("PRIVATE"));
            assertThat(leader.get(lists.get(1)).text()).contains("hr.staff", "NoSuchFileException");
        }
        leader.as(cluster.login("otto", Role.OPERATOR, "other."));
        assertThat(paths).allMatch(path -> leader.get(path).status() == 404);
        assertThat(Stream.concat(lists.stream(), Stream.of("/service/status", "/service/metrics")).map(leader::get))
                .allMatch(reply -> reply.status() == 200 && !reply.text().contains("staff"));
        assertThat(cluster.audit("staff").toString()).contains("one.url").doesNotContain("PRIVATE");
    }

    @Test
    void aConnectorsNameDoesNotOpenTheGroupOfOtherTopics() throws Exception {
        leader.as(cluster.manager("team"));
        cluster.users().save(SecuredWorker.ANNA, new User("team", Role.OPERATOR, List.of("team."), List.of("team."), false));
        assertThat(leader.send("POST", "/connectors", Map.of("name", "early", "initial_state", "STOPPED", "config", sink("team.x"))).status())
                .isEqualTo(201);
        try (Admin client = Admin.create(broker.properties())) {
            client.createTopics(List.of(new NewTopic("archive", 1, (short) 1))).all().get();
            for (String group : List.of("connect-early", "connect-late")) {
                client.alterConsumerGroupOffsets(group, Map.of(new TopicPartition("archive", 0), new OffsetAndMetadata(0))).all().get();
            }
        }
        assertThat(List.of(leader.send("PUT", "/connectors/late/config", sink("team.x")), leader.send("DELETE", "/connectors/early/offsets", null),
                leader.send("PUT", "/connectors/early/resume", null))).allMatch(reply -> reply.status() == 403 && reply.text().contains("group"));
    }

    @Test
    void aSourceRunsWithTheRightsOfItsOwnLogin() throws Exception {
        cluster.login("writer", Role.OPERATOR, "own.");
        String jaas = "org.apache.kafka.common.security.plain.PlainLoginModule required username=writer password=\""
                + cluster.users().generatePassword(SecuredWorker.ANNA, "writer", null) + "\";";
        String[] login = {"producer.override.sasl.jaas.config", jaas, "producer.override.sasl.mechanism", "PLAIN"};
        leader.as(admin).put("own", source("own.lines", login));
        Wait.until("the source has committed", () -> leader.get("/connectors/own/offsets").text().contains("\"position\":11"));
        assertThat(cluster.compactedConfigs().get("task-own-0")).doesNotContain("LoginModule");
        assertThat(leader.as(cluster.login("rita", Role.READER)).get("/connectors/own/offsets").text()).contains(":11").doesNotContain("own.lines");

        leader.as(admin).put("own", source("foreign", login));
        assertThat(leader.awaitTasks("own", "FAILED").toString()).contains("TopicAuthorizationException");
    }

    @Test
    void aDeletedConnectorLeavesNeitherALoginNorASecret() {
        Map<String, String> config = sink("brief", "database.password", "brief-secret");
        follower.as(admin).put("brief", with(config, "tasks.max", "2"));
        follower.awaitTasks("brief", "RUNNING", "RUNNING");
        Map<String, Object> first = cluster.loginOf("root", "brief");
        assertThat(cluster.compactedConfigs().toString()).contains("task-brief-1").doesNotContain("_milena-connect/");

        send(follower, "DELETE", "/connectors/brief", null);
        follower.put("brief", config);
        follower.awaitTasks("brief", "RUNNING");
        assertThat(cluster.accepts(first)).isFalse();
        assertThat(cluster.compactedConfigs().get("task-brief-1")).doesNotContain("brief-secret");

        Map<String, Object> second = cluster.loginOf("root", "brief");
        send(follower, "DELETE", "/connectors/brief", null);
        Wait.until("the login has ended", () -> !cluster.accepts(second));
        Wait.until("the secret is overwritten", () -> !cluster.compactedConfigs().toString().contains("brief-secret"));
    }

    @Test
    void aForwardedRequestNeverReachesAnotherConnector() {
        follower.as(admin).put("kept", sink("kept"));
        for (String name : List.of("kept;old", "kept/offsets", "{kept}", "%6Bept", "..")) {
            assertThat(follower.send("POST", "/connectors", Map.of("name", name, "config", sink("kept"))).text()).contains("400", "must not contain");
        }
        assertThat(send(follower, "DELETE", "/connectors/kept%3Bold", null).status()).isEqualTo(404);
        assertThat(send(follower, "DELETE", "/connectors/kept", null).status()).isEqualTo(204);

        assertThat(send(follower, "POST", "/connectors", Map.of("name", "Büro 5+?#", "config", sink("kept"))).status()).isEqualTo(201);
        assertThat(send(follower, "DELETE", "/connectors/B%C3%BCro%205%2B%3F%23", null).status()).isEqualTo(204);
    }

    @Test
    void secretsAreMaskedEverywhereAndSurviveARoundTrip() {
        String url = "jdbc:postgresql://db/shop?user=shop&password=url-secret";
        Map<String, String> config = sink("masked", "database.password", "key-secret", "connection.url", url, "file",
                dir.resolve("missing/key-secret/out").toString());
        follower.as(admin).put("masked", config);
        Wait.until("the follower has read the config", () -> !follower.supervisor().require().storedConfig("masked").isEmpty());
        assertThat(follower.awaitTasks("masked", "FAILED").toString()).contains("missing/********/out").doesNotContain("key-secret");
        assertThat(follower.get("/connectors/masked/tasks/0/status").text()).doesNotContain("key-secret");

        follower.put("masked", with(config, "file", dir.resolve("masked.out").toString()));
        follower.awaitTasks("masked", "RUNNING");
        for (String path : List.of("/masked", "/masked/config", "/masked/tasks", "?expand=info")) {
            Reply reply = Wait.forValue(path, () -> follower.get("/connectors" + path), current -> current.text().contains("masked.out"));
            assertThat(reply.text()).contains("user=shop&password=********")
                    .doesNotContain("-secret", "milena.creator", "milena.added", "ScramLoginModule", ".override.");
        }

        JsonNode shown = send(follower, "GET", "/connectors/masked/config", null).json();
        assertThat(send(follower, "PUT", "/connectors/masked/config", shown).json().path("config")).isEqualTo(shown);
        assertThat(send(follower, "PATCH", "/connectors/masked/config", Map.of("database.password", "********")).status()).isEqualTo(200);
        assertThat(stored("masked")).containsEntry("database.password", "key-secret").containsEntry("connection.url", url);
        assertThat(send(follower, "PUT", "/connector-plugins/FileStreamSink/config/validate", shown).json().path("error_count").asInt(-1)).isZero();

        Reply edited = send(follower, "PATCH", "/connectors/masked/config", Map.of("connection.url", "jdbc:postgresql://other/?password=********"));
        assertThat(edited.text()).contains("400", "connection.url", "Enter the secret itself");
        assertThat(leader.as(admin).send("POST", "/connectors", Map.of("name", "untyped", "config", Map.of("password", "key-secret"))).text())
                .contains("400", "no connector type").doesNotContain("key-secret");
    }

    @Test
    void providersReadOnlyTheListedDirectoriesAndTheirValuesStayHidden() throws Exception {
        Path listed = Files.writeString(secrets.resolve("db.properties"), "topic=provided\nsize=size-secret\n"
                + "jaas=com.sun.security.auth.module.Krb5LoginModule required;\n", StandardCharsets.UTF_16);
        Path unlisted = Files.writeString(dir.resolve("other.properties"), "topic=provided\n");
        leader.as(admin).put("provided", with(source("provided"), "topic", "${file:" + listed + ":topic}"));
        Wait.until("the topic is written", () -> broker.broker().metadata().image().topic("provided") != null);
        Wait.until("the task config has the placeholder", () -> leader.get("/connectors/provided/tasks").text().contains("${file:"));

        for (Object path : List.of(unlisted, secrets.resolve("../other.properties"))) {
            assertThat(leader.send("PATCH", "/connectors/provided/config", Map.of("topic", "${file:" + path + ":topic}")).text())
                    .contains("400", "milena.connect.allowed.directories");
        }
        Map<String, String> invalid = source("provided", "name", "new", "batch.size", "${file:" + listed + ":size}",
                "producer.override.sasl.jaas.config", "${file:" + listed + ":jaas}");
        Reply validation = leader.send("PUT", "/connector-plugins/FileStreamSource/config/validate", invalid);
        assertThat(validation.text()).doesNotContain("size-secret");
        assertThat(validation.json().findValues("errors").toString()).contains("batch.size", "exactly one of Kafka's PlainLoginModule");
        invalid.remove("producer.override.sasl.jaas.config");
        assertThat(send(leader, "PUT", "/connectors/new/config", invalid).text()).contains("400", "batch.size").doesNotContain("size-secret");
    }

    @Test
    void aValueThatAProviderChangesLaterIsCheckedAtTheNextStart() throws Exception {
        Path file = Files.writeString(secrets.resolve("mechanism"), "PLAIN");
        leader.as(admin).put("changed", sink("changed", "source.cluster.sasl.mechanism", "${directory:" + secrets + ":mechanism}"));
        leader.awaitTasks("changed", "RUNNING");
        Files.writeString(file, "GSSAPI");
        assertThat(leader.send("POST", "/connectors/changed/restart?includeTasks=true", null).text()).contains("400", "The mechanism must be");
        assertThat(send(leader, "DELETE", "/connectors/changed", null).status()).isEqualTo(204);
    }
}
