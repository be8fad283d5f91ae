package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.sql.TestServer.ADMIN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.service.ServiceStatus;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** What the service keeps and decides for a query across its jobs, and beside servers of release 0.3. */
@SecondTier
class QueryLifeTest extends ServiceTestBase {

    private static final String STORE = "_milena-sql-queries";
    private static final String SET_TTL = "PUT /queries/b/state-ttl";

    @Test
    void duplicatesAreAcceptedForOneResumeAndAChangedTtlStays() throws Exception {
        TestServer server = server();
        server.run(ADMIN, "INSERT INTO b SELECT * FROM a").expect(201);
        server.awaitState("b", "running");
        server.call(ADMIN, "POST /queries/b/pause").expect(200);
        assertThat(server.awaitState("b", "paused").at("/totalDrops/lateRecords").asInt()).isEqualTo(3);

        server.failJobs("CHECKPOINT_OUTDATED", "It is old.");
        server.call(ADMIN, "POST /queries/b/resume").expect(200);
        assertThat(server.awaitRequest("start", 2).get("reachedCheckpoint").asInt()).isEqualTo(6);
        assertThat(server.awaitState("b", "failed").get("checkpointOutdated").asBoolean()).isTrue();
        server.repairJobs();
        server.call(ADMIN, "POST /queries/b/resume?acceptDuplicates=true").expect(200);
        JsonNode running = server.awaitState("b", "running");
        assertThat(running.has("checkpointOutdated")).isFalse();
        assertThat(running.at("/totalDrops/lateRecords").asInt()).isEqualTo(3 + 2 + 2);

        saveUser("otto", Role.OPERATOR);
        assertThat(server.call("otto", SET_TTL, "{'stateTtlMs':1}").problem(403)).contains("author");
        assertThat(server.call(ADMIN, SET_TTL, "{'stateTtlMs':5000}").expect(200).get("stateTtlMs").asInt()).isEqualTo(5000);
        server.awaitRequest("start", 4);
        server.call(ADMIN, "POST /queries/b/pause").expect(200);
        server.awaitState("b", "paused");
        server.call(ADMIN, "POST /queries/b/resume").expect(200);
        server.awaitRequest("start", 5);
        assertThat(server.requests("start")).map(start -> start.get("acceptDuplicates") + " " + start.get("stateTtlMs"))
                .containsExactly("false null", "false null", "true null", "false 5000", "false 5000");
        assertThat(broker.broker().access().trail().latest(ANNA, 20)).map(entry -> entry.operation())
                .contains("ResumeQueryAcceptingDuplicates", "AlterQueryStateTtl");
    }

    @Test
    void aNewPlanIsWithheldFromOlderServersAndTheirFaultyPlansAreFlagged() throws Exception {
        ((RegisteredBrokers) broker.broker().topics().features()).update(new ClusterView(1, 1, 1, Feature.JOB_LOGINS.level() - 1, List.of()),
                Map.of());
        TestServer server = server();
        server.olderBroker = true;
        server.run(ADMIN, "INSERT INTO b SELECT * FROM a").expect(201);
        JsonNode start = server.awaitRequest("start", 1);
        String id = start.get("query").asText();
        assertThat(server.call(ADMIN, SET_TTL, "{'stateTtlMs':1}").text()).contains("UPGRADE_PENDING");
        assertThat(server.call(ADMIN, "POST /queries/b/resume?acceptDuplicates=true").text()).contains("UPGRADE_PENDING");
        server.service.close();

        ObjectNode definition = stored("query/" + id);
        assertThat(definition.has("plan")).isFalse();
        write("status/" + id, stored("status/" + id).put("state", "FAILED").put("cause", "It has no plan.").without("readsExactPlans"));
        assertThat(definition.has("withheldPlan")).isFalse();
        write("query/old", definition.remove(List.of("exactPlan")).put("id", "old").put("name", "old").put("plan", """
                {"nodes": [{"id": 1, "type": "stream-exec-rank_1", "rankStrategy": {"type": "Retract"}, "rankRange": {"start": 2}}], "edges": []}
                """));
        TestServer upgraded = server();
        upgraded.awaitState("b", "running");
        assertThat(upgraded.requests("start")).filteredOn(request -> request.get("plan").equals(start.get("plan"))).hasSize(2);
        assertThat(upgraded.awaitState("old", "running").at("/warnings/0/code").asText()).isEqualTo("FAULTY_PLAN");
        assertThat(upgraded.service.status().flagged()).map(ServiceStatus.Failure::name).containsExactly("old");
        assertThat(upgraded.call(ADMIN, "GET /status").json().get("flaggedQueries").asInt()).isOne();

        upgraded.awaitRequest("start", 3);
        ((RegisteredBrokers) broker.broker().topics().features()).update(new ClusterView(1, 1, 1, Feature.KEY_ORIGINS.level(), List.of()), Map.of());
        Wait.untilAsserted("the old query has the checkpoints of this release", () -> assertThat(upgraded.requests("start"))
                .filteredOn(request -> request.get("query").asText().equals("old")).map(request -> request.get("olderServers").asBoolean())
                .startsWith(true).endsWith(false));
        assertThat(start.get("olderServers").asBoolean()).isFalse();

        upgraded.close();
        ((RegisteredBrokers) broker.broker().topics().features()).update(new ClusterView(1, 1, 1, Feature.JOB_LOGINS.level(), List.of()), Map.of());
        TestServer withStaleBroker = server();
        Wait.untilAsserted("the old query keeps its checkpoints", () -> assertThat(withStaleBroker.requests("start"))
                .filteredOn(request -> request.get("query").asText().equals("old")).map(request -> request.get("olderServers").asBoolean())
                .endsWith(false, false));
    }

    private ObjectNode stored(String key) {
        Map<String, String> records = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(ownLogin(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(STORE, 0)));
            consumer.seekToBeginning(List.of());
            Wait.until("the record " + key, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> records.put(record.key(), record.value()));
                return records.containsKey(key);
            });
        }
        return (ObjectNode) TestServer.parse(records.get(key));
    }

    private void write(String key, JsonNode value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(ownLogin(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(STORE, key, value.toString())).get();
        }
    }
}
