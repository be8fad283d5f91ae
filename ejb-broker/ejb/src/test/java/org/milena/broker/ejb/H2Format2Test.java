package org.milena.broker.ejb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.SecondTier;

/** Opens the data directory of a single broker on H2, as release 0.2 left it when it was killed. */
@SecondTier
class H2Format2Test extends Format2Contract {

    private static UpgradedBrokers brokers;

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        brokers = new UpgradedBrokers("format-2-h2.zip", dir);
        brokers.start(1, Map.of());
    }

    @AfterAll
    static void stop() {
        brokers.close();
    }

    @Override
    UpgradedBrokers brokers() {
        return brokers;
    }
}
