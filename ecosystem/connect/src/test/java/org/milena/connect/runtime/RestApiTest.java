package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.testing.TestWorker;

/** Kafka's REST API on one worker. */
class RestApiTest {
    @Test
    void listsTheBundledPlugins(@TempDir Path directory) {
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory.resolve("broker"));
             TestWorker worker = TestWorker.on(broker.bootstrap(), directory, Map.of()).awaitRunning()) {
            assertThat(worker.get("/connector-plugins").text()).contains("MirrorSourceConnector");
            worker.put("beats", Map.of("connector.class", "MirrorHeartbeatConnector", "source.cluster.alias", "a",
                "target.cluster.bootstrap.servers", broker.bootstrap()));
            worker.awaitTasks("beats", "RUNNING");
        }
    }
}
