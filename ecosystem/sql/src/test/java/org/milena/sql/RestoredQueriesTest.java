package org.milena.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.sql.TestServer.ADMIN;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.Restore;
import org.milena.broker.testing.RestoredImages;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Persistent queries in a cluster that was restored from a recovery point. */
@SecondTier
class RestoredQueriesTest extends ServiceTestBase {

    private static final String INSERT = "INSERT INTO b SELECT * FROM a";

    /** Server {@code one} still has the query's checkpoint directory. */
    @ParameterizedTest
    @ValueSource(strings = {"one", "two"})
    void anEarlierQueryStaysStoppedUntilItIsCreatedAgain(String serverName) throws Exception {
        TestServer original = server();
        original.run(ADMIN, INSERT).expect(201);
        original.awaitState("b", "running");
        original.service.close();
        RestoredImages.publish(broker, "0-7", Restore.Mode.WITHOUT_BUCKET, 1);

        TestServer restored = server(serverName, Map.of());
        int starts = serverName.equals("one") ? 1 : 0;
        assertThat(restored.awaitState("b", "failed").toString()).contains("recovery point 0-7", "create the query again");
        restored.call(ADMIN, "POST /queries/b/resume?acceptDuplicates=true&acceptLoss=true").expect(200);
        restored.awaitState("b", "failed");
        assertThat(restored.requests("start")).hasSize(starts);

        assertThat(restored.call(ADMIN, "DELETE /queries/b").status()).isEqualTo(204);
        restored.awaitRequest("drop", 1);
        restored.run(ADMIN, INSERT).expect(201);
        restored.awaitState("b", "running");

        RestoredImages.publish(broker, "0-7", Restore.Mode.TAKEN_OVER, 2);
        restored.call(ADMIN, "POST /queries/b/pause").expect(200);
        restored.awaitState("b", "paused");
        restored.call(ADMIN, "POST /queries/b/resume").expect(200);
        restored.awaitState("b", "running");
    }

    @Test
    void aRehearsalRunsNoQueryAndGivesConnectNoLogin() throws Exception {
        RestoredImages.publish(broker, "0-7", Restore.Mode.REHEARSAL, 1);
        TestServer server = server();

        Wait.until("the status names the rehearsal", () -> server.service.status().message().contains("rehearsal of a restore"));
        assertThat(server.run(ADMIN, INSERT).problem(503)).contains("rehearsal of a restore");
        assertThat(broker.services().apply("connect/client", Map.of())).containsEntry("error", "unavailable").doesNotContainKey("password");
    }
}
