package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.BranchXid;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.RecordListener;
import org.milena.testing.FakeGuard;
import org.milena.testing.Wait;

/** The adapter reports pending commits for every way in which an application uses XA, without further calls of that application. */
class PendingCommitWatchTest {

    @Test
    void aBeanASenderAndRecoveryEachReportAlsoAfterTheirPoolsAreEmpty(@TempDir Path dir) throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
             InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), "orders");
             FakeGuard guard = new FakeGuard()) {
            InboundFixture.topic(broker, "orders", 1);
            server.spec.setResourceManager("bean");
            RecordListener<String, String> bean = record -> { };
            server.deploy(bean, true);
            prepareAndCloseThePool(factory(server, broker, "sender"));
            MilenaManagedConnection recovery = (MilenaManagedConnection) factory(server, broker, "recovery").createManagedConnection(null, null);
            recovery.getXAResource().recover(XAResource.TMSTARTRSCAN);
            recovery.destroy();

            guard.addPending("1:0a:0b", "db-1/orders", 0, "The connection was lost");

            Wait.untilAsserted("the reports", () -> {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                broker.broker().metrics().scrape(out, "text/plain");
                assertThat(out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("milena_transaction_pending_commits")))
                        .map(line -> line.split("\"")[1]).containsExactlyInAnyOrder("bean", "sender", "recovery");
            });
        }
        Wait.until("all threads have ended", () -> FakeServer.threads() == 0);
    }

    private static MilenaManagedConnectionFactory factory(InboundFixture server, EmbeddedBroker broker, String name) {
        MilenaManagedConnectionFactory factory = new MilenaManagedConnectionFactory();
        factory.setResourceAdapter(server.adapter);
        factory.setBootstrapServers(broker.bootstrap());
        factory.setResourceManager(name);
        factory.setClientId(name);
        return factory;
    }

    private static void prepareAndCloseThePool(MilenaManagedConnectionFactory factory) throws Exception {
        OneConnectionPool pool = new OneConnectionPool();
        Xid xid = BranchXid.local(new byte[] {1});
        try (MilenaConnection connection = ((MilenaConnectionFactory) factory.createConnectionFactory(pool)).getConnection()) {
            XAResource resource = pool.only.getXAResource();
            resource.start(xid, XAResource.TMNOFLAGS);
            connection.send("orders", "booked");
            resource.end(xid, XAResource.TMSUCCESS);
            resource.prepare(xid);
        }
        pool.only.destroy();
    }
}
