package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.sql.TestServer.ADMIN;

import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Two servers: one runs the queries, and the other takes over only if it has their checkpoints. */
@SecondTier
class FailoverTest extends ServiceTestBase {

    private static final String COPY = "INSERT INTO copy SELECT * FROM orders";

    @Test
    void theStandbyServesRequestsAndTakesOverWithSharedCheckpoints() throws Exception {
        Map<String, String> shared = Map.of("checkpoint.dir", dir.resolve("shared").toString());
        TestServer one = server("one", shared);
        one.run(ADMIN, COPY).expect(201);
        one.awaitState("copy", "running");
        assertThat(one.requests("lease")).as("the engine halts by itself without heartbeats").anyMatch(lease -> lease.get("ms").asLong() > 0);

        TestServer two = server("two", shared);
        two.run(ADMIN, "INSERT INTO second SELECT * FROM orders").expect(201);
        assertThat(two.awaitState("second", "running").get("server").asText()).isEqualTo("one:8080");
        assertThat(two.call(ADMIN, "GET /status").expect(200).get("sharedCheckpoints").asBoolean()).isTrue();
        two.call(ADMIN, "POST /queries/second/pause").expect(200);
        two.awaitState("second", "paused");
        assertThat(two.requests("start")).isEmpty();

        one.close();
        assertThat(one.requests("pause")).as("the output is committed before the handover").hasSize(2);
        assertThat(two.awaitRequest("start", 1).get("resume").asBoolean()).isTrue();
        assertThat(two.awaitState("copy", "running").get("server").asText()).isEqualTo("two:8080");
        assertThat(two.requests("start")).hasSize(1);
    }

    @Test
    void aFencedServerEndsItsEngineBeforeItRunsQueriesAgain() throws Exception {
        TestServer server = server();
        server.run(ADMIN, COPY).expect(201);
        server.awaitState("copy", "running");
        ProcessHandle fenced = server.engine();
        try (Admin successor = Admin.create(ownLogin())) {
            Wait.forValue("the fencing", () -> successor.fenceProducers(List.of("_milena-sql-active")).all().get(), done -> true);
        }
        assertThat(server.awaitRequest("start", 2).get("pid").asLong()).isNotEqualTo(fenced.pid());
        assertThat(fenced.isAlive()).isFalse();
        assertThat(server.requests("pause")).as("a fenced server must not commit").isEmpty();
    }

    @Test
    void withoutSharedCheckpointsQueriesWaitForTheirServer() throws Exception {
        TestServer one = server("one", Map.of());
        one.run(ADMIN, COPY).expect(201);
        one.awaitState("copy", "running");
        TestServer two = server("two", Map.of());
        two.awaitState("copy", "running");
        one.close();
        assertThat(two.awaitState("copy", "waiting").get("cause").asText()).contains("one:8080", "milena.sql.checkpoint.dir");
        assertThat(two.service.status().failures()).hasSize(1);
        assertThat(two.requests("configure")).isEmpty();

        Files.move(dir.resolve("one/sql/checkpoints/storage.id"), dir.resolve("two/sql/checkpoints/storage.id"), StandardCopyOption.ATOMIC_MOVE);
        assertThat(two.awaitState("copy", "running").get("server").asText()).as("after the directory was restored").isEqualTo("two:8080");
    }
}
