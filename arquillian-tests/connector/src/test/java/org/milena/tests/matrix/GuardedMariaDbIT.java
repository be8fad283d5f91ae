package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mariadb.jdbc.MariaDbXid;
import org.milena.jdbc.GuardedMariaDbDataSource;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.tests.matrix.FaultProxy.Step;

/** The guard's answers for MariaDB in the cases that the matrix does not reach. It needs no application server. */
@LongRun
class GuardedMariaDbIT {

    @AutoClose
    private static MariaDbServer database;

    @AutoClose
    private final FaultProxy proxy = new FaultProxy(database.port());
    private final String id = UUID.randomUUID().toString();
    private final Xid xid = new MariaDbXid(1, id.getBytes(StandardCharsets.US_ASCII), new byte[] {1});
    private XAConnection pooled;
    private XAResource resource;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        database = MariaDbServer.startOrSkip(directory);
    }

    @BeforeEach
    void prepare() throws Exception {
        GuardedMariaDbDataSource source = new GuardedMariaDbDataSource();
        source.setUrl("jdbc:mariadb://127.0.0.1:" + proxy.port() + "/orders");
        pooled = source.getXAConnection("orders", "orders");
        resource = pooled.getXAResource();
        resource.start(xid, XAResource.TMNOFLAGS);
        try (Statement statement = pooled.getConnection().createStatement()) {
            statement.execute("INSERT INTO entries VALUES ('" + id + "')");
        }
        resource.end(xid, XAResource.TMSUCCESS);
        resource.prepare(xid);
    }

    @AfterEach
    void noBranchStaysPrepared() throws Exception {
        pooled.close();
        Wait.until("the end of all branches", () -> database.preparedBranches() == 0);
    }

    /** The driver gives up, while the proxy keeps the server's side of the connection open. */
    @ParameterizedTest
    @EnumSource(names = {"BETWEEN_PHASES", "DURING_COMMIT"})
    void aCommitDoesNotWaitForItsLostSession(Step step) throws Exception {
        pooled.getConnection().setNetworkTimeout(Runnable::run, 2_000);
        FaultProxy.Trap trap = proxy.holdAt(step, 1);
        FutureTask<Void> commit = new FutureTask<>(() -> {
            resource.commit(xid, false);
            return null;
        });
        new Thread(commit, "commit").start();

        trap.whenAllAreHeld(commit::get);

        assertThat(database.rows(id)).hasSize(1);
    }

    @Test
    void aBranchThatAnotherServerLacksHasAnUnknownOutcome(@TempDir Path directory) throws Exception {
        try (MariaDbServer replica = MariaDbServer.startOrSkip(directory)) {
            replica.sql("SET GLOBAL server_id = 2");
            proxy.redirect(replica.port());
            proxy.disconnect();

            assertThatExceptionOfType(XAException.class).isThrownBy(() -> resource.commit(xid, false))
                    .satisfies(failure -> assertThat(failure.errorCode).isEqualTo(XAException.XA_HEURHAZ));
        }
        proxy.redirect(database.port());
        resource.rollback(xid);
    }
}
