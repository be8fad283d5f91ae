package org.milena.compat.share;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** The contract against Milena. */
class ShareGroupsOnMilenaTest extends ShareGroupContract {

    @AutoClose
    private static EmbeddedBroker broker;

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory, new InMemoryMetadataStore(), CONFIG);
    }

    @Override
    String bootstrap() {
        return broker.bootstrap();
    }
}
