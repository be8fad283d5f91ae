package org.milena.sql;

import static org.milena.sql.TestServer.ADMIN;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;
import org.milena.testing.alerts.Alert;
import org.milena.testing.alerts.ServiceAlerts;

/** Puts the service into each state that has a rule in {@code sql-alerts.yaml}. */
@SecondTier
class SqlAlertStatesTest extends ServiceTestBase {

    private static final Path RULES = Path.of("../../deploy/monitoring/sql-alerts.yaml");

    @Test
    void theAlertAndTheReportHaveEachStateUntilItEnds() throws Exception {
        TestServer server = server();
        server.run(ADMIN, "INSERT INTO copy SELECT * FROM orders").expect(201);
        server.awaitState("copy", "running");
        ServiceAlerts alerts = new ServiceAlerts(RULES, server::registeredStatus, dir);

        alerts.verify(new Alert("MilenaSqlQueryNotRunning", "state=\"restarting\"", null), "\"copy\"",
            () -> server.failJobs("UNAVAILABLE", "No broker."), server::repairJobs);
        server.awaitState("copy", "running");
        alerts.verify(new Alert("MilenaSqlQueryFailed", "", null), "\"copy\"", () -> server.failJobs("OUTPUT_LOST", "Expired."), () -> {
            server.repairJobs();
            server.call(ADMIN, "POST /queries/copy/resume?acceptLoss=true").expect(200);
        });
        alerts.verify(new Alert("MilenaSqlDown", "", null), "WAITING", () -> broker.close(), this::startBroker);

        alerts.assertEveryRuleWasVerified();
    }
}
