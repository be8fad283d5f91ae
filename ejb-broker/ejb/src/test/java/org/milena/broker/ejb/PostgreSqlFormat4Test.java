package org.milena.broker.ejb;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;

/** Opens the PostgreSQL and the data directories of a cluster of release 0.3. Broker 3 was killed; then brokers 2 and 1 shut down cleanly. */
@SecondTier
class PostgreSqlFormat4Test extends Format4Contract {

    private static PostgreSql server;
    private static UpgradedBrokers brokers;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        server = PostgreSql.startOrSkip();
        brokers = new UpgradedBrokers("format-4-postgresql.zip", dir);
        brokers.startCluster(server);
    }

    @AfterAll
    static void stop() throws Exception {
        try (PostgreSql running = server) {
            if (brokers != null) {
                brokers.close();
            }
        }
    }

    @Override
    UpgradedBrokers brokers() {
        return brokers;
    }

    @Test
    void brokersKeepTheirIdsAndReplicas() {
        brokers.assertClusterIsComplete();
    }
}
