package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.sql.TestServer.ADMIN;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.service.ServiceStatus;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** The life of persistent queries on one server. */
@SecondTier
class PersistentQueriesTest extends ServiceTestBase {

    private static final String COPY = "INSERT INTO shop.copy SELECT * FROM shop.orders";

    @Test
    void anUnusedServiceHasNoProcessAndNoTopic() throws Exception {
        TestServer server = server();
        assertThat(server.call(ADMIN, "GET /queries").expect(200).get("total").asInt()).isZero();
        assertThat(server.call(ADMIN, "GET /tables").expect(200).get("total").asInt()).isZero();
        assertThat(server.call(ADMIN, "GET /status").expect(200).get("engine").asText()).isEqualTo("stopped");
        assertThat(server.requests("configure")).isEmpty();
        try (Admin admin = Admin.create(ownLogin())) {
            assertThat(admin.listTopics().names().get()).isEmpty();
        }
    }

    @Test
    void aQueryIsPausedResumedAndDropped() throws Exception {
        TestServer server = server();
        JsonNode created = server.call(ADMIN, "POST /statements", "{'sql':'" + COPY + "','onError':'dead-letter'}").expect(201).get("query");
        assertThat(created.get("name").asText()).isEqualTo("shop.copy");
        JsonNode start = server.awaitRequest("start", 1);
        assertThat(start.get("plan").asText()).isEqualTo("plan of " + COPY);
        assertThat(start.get("resume").asBoolean()).isFalse();
        assertThat(start.at("/options/deadLetterTopic").asText()).isEqualTo("shop.copy-dlq");
        assertThat(server.awaitState("shop.copy", "running").get("lag").asInt()).isEqualTo(7);
        assertThat(server.service.status().metrics()).anySatisfy(metric -> assertThat(List.of(metric.name(), metric.labels(), metric.value()))
                .containsExactly("milena_sql_query_lag", Map.of("query", "shop.copy"), 7.0));

        server.call(ADMIN, "POST /queries/shop.copy/pause").expect(200);
        assertThat(server.awaitState("shop.copy", "paused").has("lag")).isFalse();
        assertThat(server.requests("pause")).hasSize(1);
        server.call(ADMIN, "POST /queries/shop.copy/resume").expect(200);
        assertThat(server.awaitRequest("start", 2).get("resume").asBoolean()).isTrue();

        server.call(ADMIN, "DELETE /queries/shop.copy").expect(204);
        server.call(ADMIN, "GET /queries/shop.copy").expect(404);
        assertThat(server.awaitRequest("drop", 1).get("query")).isEqualTo(start.get("query"));
        server.run(ADMIN, COPY).expect(201);
        assertThat(server.awaitRequest("start", 3).get("query")).as("the state of a new query").isNotEqualTo(start.get("query"));
    }

    @Test
    void queriesResumeAfterTheEngineIsKilledAndAfterARedeployment() throws Exception {
        TestServer server = server();
        server.run(ADMIN, COPY).expect(201);
        server.call(ADMIN, "POST /statements", "{'sql':'INSERT INTO b SELECT * FROM a','name':'resting'}").expect(201);
        server.call(ADMIN, "POST /queries/resting/pause").expect(200);
        server.awaitState("resting", "paused");
        server.awaitState("shop.copy", "running");
        int starts = server.requests("start").size();

        server.engine().destroyForcibly();
        assertThat(server.awaitRequest("start", starts + 1).get("resume").asBoolean()).isTrue();
        ProcessHandle engine = server.engine();
        server.close();
        assertThat(engine.isAlive()).isFalse();
        Wait.until("the end of all threads", () -> server.threads.stream().noneMatch(Thread::isAlive));

        TestServer redeployed = server();
        assertThat(redeployed.awaitRequest("start", starts + 2).get("plan").asText()).isEqualTo("plan of " + COPY);
        redeployed.awaitState("shop.copy", "running");
        redeployed.awaitState("resting", "paused");
        assertThat(redeployed.requests("start").stream().skip(starts)).allMatch(start -> start.get("query").asText().startsWith("shop_copy"));
        assertThat(redeployed.requests("compile")).hasSize(2);
    }

    @Test
    void aQueryFailsIfOneOfItsTopicsIsCreatedAgain() throws Exception {
        TestServer server = server();
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(Stream.of("shop.orders", "shop.copy", "a", "b").map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
            server.run(ADMIN, COPY).expect(201);
            server.run(ADMIN, "INSERT INTO b SELECT * FROM a").expect(201);
            server.awaitState("shop.copy", "running");
            server.awaitState("b", "running");
            server.call(ADMIN, "POST /queries/b/pause").expect(200);
            server.awaitState("b", "paused");
            admin.deleteTopics(List.of("shop.copy", "a")).all().get();
            admin.createTopics(Stream.of("shop.copy", "a").map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
        }
        server.call(ADMIN, "POST /queries/b/resume").expect(200);
        assertThat(server.awaitState("b", "failed").get("cause").asText()).contains("topic a was deleted");
        assertThat(server.awaitState("shop.copy", "failed").get("cause").asText()).contains("topic shop.copy was deleted");
        assertThat(server.requests("stop")).anyMatch(stop -> stop.get("query").asText().startsWith("shop_copy"));
    }

    @Test
    void theStoreHasNoLoginAndForgetsADroppedQuery() throws Exception {
        TestServer server = server();
        server.run(ADMIN, COPY).expect(201);
        String password = server.awaitRequest("start", 1).at("/session/kafka/sasl.jaas.config").asText().replaceAll(".*password=\"(.+?)\".*", "$1");
        server.call(ADMIN, "DELETE /queries/shop.copy").expect(204);
        Map<String, String> compacted = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(ownLogin(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("_milena-sql-queries", 0)));
            consumer.seekToBeginning(List.of());
            Wait.until("only the heartbeat is left", () -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> {
                    assertThat(String.valueOf(record.value())).doesNotContain(password, broker.bootstrap());
                    compacted.compute(record.key(), (key, old) -> record.value());
                });
                return compacted.keySet().equals(Set.of("active/"));
            });
        }
    }

    @Test
    void aFailedQueryStaysFailedAndOnlyReadersSeeItsCause() throws Exception {
        TestServer server = server();
        saveUser("viewer", Role.VIEWER);
        server.failJobs("OUTPUT_LOST", "The record of Ada has expired.");
        server.run(ADMIN, COPY).expect(201);
        JsonNode failed = server.awaitState("shop.copy", "failed");
        assertThat(failed.get("cause").asText()).isEqualTo("The record of Ada has expired.");
        assertThat(failed.get("outputLost").asBoolean()).isTrue();
        assertThat(server.call("viewer", "GET /queries/shop.copy").expect(200).get("cause").asText()).doesNotContain("Ada").contains("lost");
        assertThat(server.service.status().failures()).extracting(ServiceStatus.Failure::cause).singleElement().asString().doesNotContain("Ada");
        assertThat(server.call(ADMIN, "POST /queries/shop.copy/pause").problem(409)).contains("not running");
        assertThat(server.requests("start")).singleElement().matches(start -> !start.get("acceptLoss").asBoolean());

        server.repairJobs();
        server.call(ADMIN, "POST /queries/shop.copy/resume?acceptLoss=true").expect(200);
        assertThat(server.awaitState("shop.copy", "running").has("outputLost")).isFalse();
        assertThat(server.awaitRequest("start", 2).get("acceptLoss").asBoolean()).isTrue();
        server.engine().destroyForcibly();
        assertThat(server.awaitRequest("start", 3).get("acceptLoss").asBoolean()).as("accepted only once").isFalse();
    }

    @Test
    void aQueryHasItsAuthorsRightsAndStopsWithThem() throws Exception {
        TestServer server = server();
        saveUser("오 영희", Role.OPERATOR, "shop.");
        saveUser("colleague", Role.OPERATOR, "shop.");
        saveUser("outsider", Role.OPERATOR, "other.");
        saveUser("reader", Role.READER);
        assertThat(server.run("reader", COPY).problem(403)).contains("operator");
        assertThat(server.run("outsider", COPY).problem(403)).contains("lacks READ on the topic shop.orders");
        assertThat(server.run("오 영희", "INSERT INTO payroll SELECT * FROM shop.orders").problem(403)).contains("lacks WRITE on the topic payroll");
        assertThat(server.requests("compile")).as("compiling creates topics").isEmpty();

        server.run("오 영희", COPY).expect(201);
        server.awaitState("shop.copy", "running");
        assertThat(server.call("outsider", "GET /queries").expect(200).get("items")).isEmpty();
        server.call("outsider", "DELETE /queries/shop.copy").expect(404);
        assertThat(server.call("colleague", "DELETE /queries/shop.copy").problem(403)).contains("author");

        saveUser("오 영희", Role.OPERATOR, "shop.copy");
        assertThat(server.awaitState("shop.copy", "failed").get("cause").asText()).contains("오 영희 lacks READ on the topic shop.orders");
        assertThat(server.requests("stop")).hasSize(1);
        server.call(ADMIN, "POST /queries/shop.copy/resume").expect(403);
        saveUser("오 영희", Role.OPERATOR, "shop.");
        server.call(ADMIN, "POST /queries/shop.copy/resume").expect(200);
        server.awaitState("shop.copy", "running");
        assertThat(server.awaitRequest("start", 2).get("session")).isEqualTo(server.awaitRequest("start", 1).get("session"));

        broker.broker().access().users().delete(ANNA, "오 영희");
        saveUser("오 영희", Role.OPERATOR, "shop.");
        assertThat(server.awaitState("shop.copy", "failed").get("cause").asText()).contains("has been deleted");
        server.call("오 영희", "POST /queries/shop.copy/resume").expect(403);
        server.call(ADMIN, "DELETE /queries/shop.copy").expect(204);
        assertThat(server.awaitRequest("drop", 1).has("session")).isFalse();
        assertThat(broker.broker().access().trail().latest(ANNA, 100))
                .extracting(entry -> entry.user() + " " + entry.operation() + " " + entry.subject() + " " + "DENIED".equals(entry.result()))
                .contains("outsider CreateQuery shop.copy true", "오 영희 CreateQuery shop.copy false", "colleague DropQuery shop.copy true",
                        "anna ResumeQuery shop.copy false", "anna DropQuery shop.copy false");
    }

    @Test
    void namesAreUniqueAndTheNumberOfQueriesIsLimited() throws Exception {
        List<TestServer> servers = List.of(server("one", Map.of("max.queries", "2")), server("two", Map.of("max.queries", "2")));
        List<CompletableFuture<Integer>> racing = Stream.concat(servers.stream(), servers.stream())
                .map(server -> CompletableFuture.supplyAsync(() -> server.run(ADMIN, COPY).status(), task -> new Thread(task).start())).toList();
        assertThat(racing.stream().map(CompletableFuture::join)).containsExactlyInAnyOrder(201, 409, 409, 409);

        TestServer server = servers.get(0);
        assertThat(server.run(ADMIN, "INSERT INTO shop.copy SELECT * FROM more").expect(201).at("/query/name").asText()).isEqualTo("shop.copy-2");
        assertThat(server.run(ADMIN, "INSERT INTO b SELECT * FROM a").problem(429)).contains("milena.sql.max.queries");
        assertThat(server.call(ADMIN, "POST /statements", "{'sql':'INSERT INTO b SELECT * FROM a','onError':'dead-letter','deadLetterTopic':'a'}")
                .problem(400)).contains("must differ");
    }

    @Test
    @LongRun
    void queriesResumeWhenTheBrokerIsBackOnAnotherPort() throws Exception {
        TestServer server = server();
        server.run(ADMIN, COPY).expect(201);
        server.awaitState("shop.copy", "running");
        broker.close();
        startBroker();
        Wait.until("a start with the new address", () -> server.requests("start").stream()
                .anyMatch(start -> start.at("/session/kafka/bootstrap.servers").asText().equals(broker.bootstrap())));
        server.awaitState("shop.copy", "running");
    }
}
