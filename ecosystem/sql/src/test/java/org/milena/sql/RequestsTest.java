package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.sql.TestServer.ADMIN;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.milena.broker.api.access.Role;
import org.milena.sql.rest.Response;
import org.milena.testing.SecondTier;

/** Interactive queries, tables, look-ups and invalid requests. */
@SecondTier
class RequestsTest extends ServiceTestBase {

    private static final String NDJSON = "application/x-ndjson";
    private static final String LIVE = "{'sql':'SELECT n FROM t','live':true,'limit':5000}";

    @Test
    void rowsAreFetchedInPagesAndCanBeFetchedAgain() throws Exception {
        TestServer server = server();
        saveUser("other", Role.READER);
        String path = "GET /results/" + server.call(ADMIN, "POST /statements", "{'sql':'-- all\\nSELECT n FROM t','limit':5000}").expect(200)
                .get("id").asText();
        assertThat(server.call(ADMIN, path + "?from=1").problem(400)).contains("only 0 rows");
        for (int pass = 0; pass < 2; pass++) {
            List<Integer> values = new ArrayList<>();
            JsonNode page;
            do {
                page = server.call(ADMIN, path + "?from=" + values.size()).expect(200);
                page.get("rows").forEach(row -> values.add(row.at("/values/0").asInt()));
                assertThat(page.get("next").asInt()).isEqualTo(values.size());
            } while (!page.get("done").asBoolean());
            assertThat(page.get("state").asText()).isEqualTo("finished");
            assertThat(values).isEqualTo(IntStream.range(0, 2500).boxed().toList());
        }
        server.call("other", path).expect(404);

        String limited = server.run(ADMIN, "SELECT n FROM t").expect(200).get("id").asText();
        assertThat(server.call(ADMIN, "GET /results/" + limited).expect(200).get("message").asText()).contains("after 1000 rows");

        String cancelled = server.call(ADMIN, "POST /statements", LIVE).expect(200).get("id").asText();
        server.call("other", "DELETE /results/" + cancelled).expect(404);
        server.call(ADMIN, "DELETE /results/" + cancelled).expect(204);
        assertThat(server.requests("cancel")).hasSize(1);
        assertThat(server.call(ADMIN, "GET /results/" + cancelled).expect(200).get("state").asText()).isEqualTo("cancelled");

        String lost = server.call(ADMIN, "POST /statements", LIVE).expect(200).get("id").asText();
        ProcessHandle engine = server.engine();
        engine.destroyForcibly();
        engine.onExit().join();
        assertThat(server.call(ADMIN, "GET /results/" + lost).expect(200).get("message").asText()).contains("killed");
        server.run(ADMIN, "SELECT n FROM t").expect(200);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theKernelKillsTheEngineFirstIfMemoryRunsOut() throws Exception {
        TestServer server = server();
        server.run(ADMIN, "SELECT n FROM t").expect(200);
        assertThat(Files.readAllLines(Path.of("/proc/" + server.engine().pid() + "/oom_score_adj"))).containsExactly("1000");
    }

    @Test
    void aStreamEndsWithItsStateAndIsCancelledWhenTheClientLeaves() throws Exception {
        TestServer server = server();
        List<String> lines = TestServer.read(server.handle(ADMIN, "POST /statements", "{\"sql\":\"SELECT n FROM t\",\"limit\":2}", NDJSON))
                .text().lines().toList();
        assertThat(lines).hasSize(4).element(2).isEqualTo("{\"op\":\"+I\",\"values\":[1]}");
        assertThat(lines.get(3)).startsWith("{\"state\":\"limited\"");

        Response live = server.handle(ADMIN, "POST /statements", LIVE.replace('\'', '"'), NDJSON);
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        assertThatThrownBy(() -> live.body().writeTo(closed)).isInstanceOf(IOException.class);
        server.awaitRequest("cancel", 1);
    }

    @Test
    void csvIsCompleteOrAnError() throws Exception {
        TestServer server = server();
        assertThat(TestServer.read(server.handle(ADMIN, "POST /statements", "{\"sql\":\"SELECT n FROM t\"}", "text/csv")).text())
                .startsWith("\"n, \"\"all\"\"\"\r\n0\r\n1\r\n").endsWith("\r\n2499\r\n").hasLineCount(2501);
        assertThat(TestServer.read(server.handle(ADMIN, "POST /statements", "{\"sql\":\"SELECT n FROM t\",\"limit\":2}", "text/csv"))
                .problem(429)).contains("after 2 rows");
        TestServer.read(server.handle(ADMIN, "POST /statements", LIVE.replace('\'', '"'), "text/csv")).expect(400);
    }

    @Test
    void csvHasExactValuesUnlessFormulasAreToBeEscaped() throws Exception {
        TestServer server = server();
        String select = "{\"sql\":\"SELECT * FROM formulas\"}";
        String escaping = "POST /statements?escapeFormulas=true";

        assertThat(TestServer.read(server.handle(ADMIN, "POST /statements", select, "text/csv")).text()).contains("\r\n=1+1,-5,a;@b,,\"\"\r\n");
        assertThat(TestServer.read(server.handle(ADMIN, escaping, select, "text/csv")).text()).contains("\r\n\"'=1+1\",\"-5\",\"a;'@b\",,\"\"\r\n");
        assertThat(server.call(ADMIN, escaping, select).problem(400)).contains("text/csv");
    }

    @Test
    void tablesAndLookUpsNeedRightsAndCorrectionsReachEveryServer() throws Exception {
        TestServer server = server();
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("shop.orders", 1, (short) 1), new NewTopic("payroll", 1, (short) 1))).all().get();
        }
        saveUser("reader", Role.READER, "shop.");
        saveUser("viewer", Role.VIEWER);
        String decimal = "{'columns':[{'name':'amount','type':'DECIMAL(10, 2)'}]}";
        server.call("reader", "PUT /tables/shop.orders", decimal).expect(403);
        server.call(ADMIN, "PUT /tables/shop.orders", "{'columns':[{'name':'amount','type':'NONSENSE'}]}").expect(400);
        assertThat(server.call("reader", "GET /tables/shop.orders").expect(200).get("corrected").asBoolean()).isFalse();
        server.call(ADMIN, "PUT /tables/shop.orders", decimal).expect(200);
        TestServer other = server("two", Map.of());
        assertThat(other.call("reader", "GET /tables/shop.orders").expect(200).at("/columns/0"))
                .isEqualTo(TestServer.parse("{\"name\":\"amount\",\"type\":\"DECIMAL(10, 2)\",\"kind\":\"value\"}"));
        server.call(ADMIN, "DELETE /tables/shop.orders").expect(204);
        assertThat(other.call("reader", "GET /tables/shop.orders").expect(200).at("/columns/0/type").asText()).isEqualTo("BIGINT");

        assertThat(server.call("reader", "GET /tables").expect(200).findValuesAsText("name")).containsExactly("shop.orders");
        assertThat(server.call(ADMIN, "GET /tables").expect(200).findValuesAsText("name")).containsExactly("payroll", "shop.orders");
        assertThat(server.call("reader", "GET /tables/shop.orders/row?id=7").expect(200).at("/row/id").asText()).isEqualTo("7");
        assertThat(server.call("reader", "GET /tables/payroll/row?id=7").problem(403)).contains("lacks READ");
        server.call("reader", "GET /tables/payroll").expect(403);
        server.call("viewer", "GET /tables/shop.orders/row?id=7").expect(403);
        server.call(ADMIN, "GET /tables/_milena-sql-queries/row?key=a").expect(403);
        assertThat(server.run("viewer", "SELECT 1").problem(403)).contains("reader");
        assertThat(server.requests("lookup")).hasSize(1);
    }

    @Test
    void invalidRequestsAreRefusedWithTheirCause() throws Exception {
        TestServer server = server();
        Map.of("", "JSON object", "{'sql':", "not valid JSON", "{'sql':' '}", "sql must be", "{'sql':'SELECT 1','sql':'SELECT 2'}", "Duplicate",
                "{'sql':'SELECT 1','liev':true}", "unknown member liev", "{'sql':'SELECT 1','live':'yes'}", "true or false",
                "{'sql':'SELECT 1','limit':10001}", "from 1 to 10000", "{'sql':'SELECT 1','onError':'ignore'}", "fail, dead-letter, skip",
                "{'sql':'SELECT 1','name':'a/b'}", "name must have")
                .forEach((body, cause) -> assertThat(server.call(ADMIN, "POST /statements", body).problem(400)).contains(cause));
        assertThat(server.call(ADMIN, "GET /queries?size=1").problem(400)).contains("no parameter size");
        assertThat(server.call(ADMIN, "GET /tables/t/row?key=1&key=2").problem(400)).contains("more than once");
        assertThat(server.call(ADMIN, "GET /results/1?waitMs=99999").problem(400)).contains("waitMs");
        assertThat(server.call(ADMIN, "GET /statements").problem(405)).contains("POST");
        server.call(ADMIN, "GET /nothing").expect(404);
        assertThat(server.requests("configure")).isEmpty();

        assertThat(server.run(ADMIN, "DELETE everything").expect(400).get("column").asInt()).isEqualTo(7);
        assertThat(server.call(ADMIN, "POST /statements", "{'sql':'INSERT INTO b SELECT * FROM a','dryRun':true}").expect(200).get("kind").asText())
                .isEqualTo("valid");
        assertThat(server.requests("compile")).isEmpty();
    }
}
