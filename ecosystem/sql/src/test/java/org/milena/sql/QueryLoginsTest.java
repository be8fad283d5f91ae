package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.sql.TestServer.ADMIN;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.Feature;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** The lifetime of the logins that the engine receives. */
@SecondTier
class QueryLoginsTest extends ServiceTestBase {

    private boolean accepts(JsonNode request) {
        String[] quoted = request.at("/session/kafka/sasl.jaas.config").asText().split("\"");
        return broker.broker().access().serviceLogins().verify(quoted[1], quoted[3]).isPresent();
    }

    private void setFeatureLevel(int level) {
        ((RegisteredBrokers) broker.broker().topics().features()).update(new ClusterView(1, 1, 1, level, List.of()), Map.of());
    }

    /** A new cluster reaches the level half a minute after its start, when the first statements are under way. */
    @Test
    void aRequestThatIsUnderWayKeepsItsLogin() throws Exception {
        setFeatureLevel(Feature.JOB_LOGINS.level() - 1);
        TestServer server = server();
        server.run(ADMIN, "SELECT * FROM a");
        JsonNode unbound = server.awaitRequest("query", 1);

        setFeatureLevel(Feature.JOB_LOGINS.level());
        for (int number = 2; number <= 3; number++) { // the second login ends after a whole round of maintenance
            String result = server.run(ADMIN, "SELECT * FROM a").json().get("id").asText();
            JsonNode bound = server.awaitRequest("query", number);
            server.call(ADMIN, "DELETE /results/" + result);
            Wait.until("the bound login has ended", () -> !accepts(bound));
        }
        assertThat(accepts(unbound)).isTrue();
    }

    @Test
    void aRunningQuerySwitchesToALoginThatEndsWithIt() throws Exception {
        setFeatureLevel(Feature.JOB_LOGINS.level() - 1);
        TestServer server = server();
        server.run(ADMIN, "INSERT INTO b SELECT * FROM a").expect(201);
        JsonNode unbound = server.awaitRequest("start", 1);
        assertThat(accepts(unbound)).isTrue();

        setFeatureLevel(Feature.JOB_LOGINS.level());
        JsonNode bound = server.awaitRequest("start", 2);
        assertThat(bound.get("resume").asBoolean()).isTrue();
        assertThat(server.requests("pause")).hasSize(1);
        Wait.until("the earlier login is refused", () -> {
            server.loginNanos.addAndGet(Duration.ofHours(1).toNanos());
            return !accepts(unbound);
        });

        String result = server.run(ADMIN, "SELECT * FROM a").json().get("id").asText();
        List<JsonNode> running = List.of(bound, server.awaitRequest("query", 1));
        assertThat(running).allMatch(this::accepts);
        server.call(ADMIN, "DELETE /results/" + result);
        server.call(ADMIN, "DELETE /queries/b").expect(204);
        Wait.until("both logins have ended", () -> running.stream().noneMatch(this::accepts));
    }
}
