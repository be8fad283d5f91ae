package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.XAConnection;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.PendingCommits.Commit;
import org.milena.broker.api.operation.Caller;
import org.milena.testing.FakeGuard;
import org.milena.testing.Wait;

/** Outside an application server, the provider itself reports the pending commits of its JVM. */
class PendingCommitsTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.APPLICATION, null);

    @Test
    void anXaFactoryReportsWithItsOwnLogin(@TempDir Path dir) throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 1); FakeGuard guard = new FakeGuard()) {
            MilenaXAConnectionFactory factory = cluster.factory("shop");
            factory.setResourceManager("milena-jms-shop");
            ClusterMonitoring monitoring = cluster.brokers.get(0).broker().operations().cluster();
            try (XAConnection connection = factory.createXAConnection()) {
                connection.createXASession();

                guard.addPending("1:0a:0b", "db-1/orders", 0, "The connection was lost");

                Wait.untilAsserted("the report", () -> assertThat(monitoring.pendingCommits(ANNA).toCompletableFuture().join().commits())
                        .extracting(Commit::server).containsExactly("milena-jms-shop"));
            }
        }
    }
}
