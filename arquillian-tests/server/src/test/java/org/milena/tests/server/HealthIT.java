package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;
import org.milena.testing.server.AppServer;

/** What an operator's monitoring is told: by the server's own health endpoint, by ours, by the status page and by the metrics. */
@SecondTier
@Order(Servers.REPLACES_EAR)
class HealthIT {

    /** No disk has so much. */
    private static final long MIN_FREE = 1L << 60;

    @Test
    void aBrokerThatIsNotReadySaysWhyAtEveryPlace() throws Exception {
        AppServer server = Servers.emptyWithoutPassword();
        String own = AppServer.isWildFly() ? "http://127.0.0.1:" + server.managementPort() : server.url();
        server.config().put("milena.log.dir.min.free", String.valueOf(MIN_FREE));
        server.deploy(AppServer.ear());
        server.await("the first look at the disk", () -> server.get("/milena/health/ready").statusCode() == 503);
        String why = "is almost full";
        for (HttpResponse<String> ready : List.of(server.get(own + "/health/ready"),
                server.get("/milena/health/ready"), server.get("/milena/health"))) {
            assertThat(ready.statusCode()).as(ready.body()).isEqualTo(503);
            assertThat(ready.body()).contains("\"status\":\"DOWN\"", why, "milena.log.dir.min.free is " + MIN_FREE);
        }
        assertThat(server.get("/milena/").body()).contains("Not ready.", "Producers cannot write");
        // To restart it would help nobody.
        for (HttpResponse<String> alive : List.of(server.get(own + "/health/live"), server.get(own + "/health/started"),
                server.get("/milena/health/live"), server.get("/milena/health/started"))) {
            assertThat(alive.statusCode()).as(alive.body()).isEqualTo(200);
            assertThat(alive.body()).contains("\"status\":\"UP\"");
        }
        assertThat(server.get(own + "/health/live").body()).as("ours is among the server's").contains("threads");
        assertThat(server.get("/milena/health/stoppable").body()).contains("DOWN", "This is the only broker");
        assertThat(server.get("/milena/health/stoppable?accept=*").statusCode()).isEqualTo(200);
        assertThat(server.get("/milena/metrics").body()).containsPattern("(?m)^milena_log_directory_writable\\{.*} 0");
    }
}
