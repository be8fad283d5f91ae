package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.tests.server.LocalServer;

/** The database is a file of the server's H2: it dies with the server. What it holds in doubt it tells nobody outside. */
class OrderServiceOnH2IT extends OrderService {

    @BeforeAll
    static void start() throws Exception {
        install(Database.h2());
    }

    @Override
    int inDoubt() {
        return 0;
    }

    /**
     * Broker and database have voted, nothing is decided, and the transaction manager recovers as often as it does for users. On WildFly it must see a branch
     * twice: the passes that it needs are asked for. H2 ends one branch in a pass, so there all three partitions are in doubt; Payara makes one pass.
     */
    @Test
    @Order(6)
    void aPartitionInDoubtGoesOnWithoutWaitingForAPeriodicRecovery() throws Exception {
        server.recoverAsForUsers();
        Byteman.haltAllAt(Point.BEFORE_DECISION, LocalServer.WILDFLY ? 3 : 1, server, directory, () -> send("prompt", "book", LocalServer.WILDFLY ? 20 : 1));
        server.launch();
        Path passes = directory.resolve("passes");
        if (LocalServer.WILDFLY) {
            Byteman.noteRecovery(server, passes);
        }
        Sample.awaitReady(server);
        long ready = System.nanoTime();
        topics.flush();
        assertExactlyOnce();
        System.out.println("After a crash all went on " + Duration.ofNanos(System.nanoTime() - ready).toMillis() + " ms after the server was ready");
        if (LocalServer.WILDFLY) {
            assertThat(Files.readAllLines(passes)).as("who has recovered").hasSizeGreaterThan(1)
                    .filteredOn(thread -> thread.equals("Periodic Recovery")).as("of its own accord, at the start").hasSizeLessThan(2);
        }
    }
}
