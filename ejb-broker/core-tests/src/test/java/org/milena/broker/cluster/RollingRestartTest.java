package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.faults.DefaultClients;
import org.milena.testing.SecondTier;

/** Each of three brokers is restarted in turn, and clients that nobody has prepared for it go on. */
@SecondTier
class RollingRestartTest {

    /** Below every timeout of Kafka's clients: nobody has waited for one. It takes a few hundred milliseconds where the machine has time. */
    private static final long LONGEST_WAIT_MS = 29_000;

    @TempDir
    Path dir;

    @Test
    void clientsWithDefaultSettingsDoNotNotice() throws Exception {
        try (Brokers brokers = Brokers.withoutSegmentCache(dir)) {
            brokers.create("orders");
            try (DefaultClients clients = new DefaultClients(brokers.properties().getProperty("bootstrap.servers"), "orders", 3);
                 Admin admin = Admin.create(brokers.properties())) {
                brokers.awaitInSync();
                for (int id = 1; id <= 3; id++) {
                    brokers.stop(id);
                    assertServed(clients, "stop of " + id);
                    brokers.start(id);
                    brokers.awaitInSync();
                    assertServed(clients, "start of " + id);
                }
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get(Brokers.PATIENCE_S, TimeUnit.SECONDS);
                assertServed(clients, "return of the preferred leaders");
                assertThat(clients.rebalances()).as("rebalances").isZero();
            }
        }
    }

    private static void assertServed(DefaultClients clients, String what) throws Exception {
        clients.awaitProgress();
        assertThat(clients.longestWaits().values()).as("%s: %s", what, clients.longestWaits()).allMatch(wait -> wait < LONGEST_WAIT_MS);
        clients.reset();
    }
}
