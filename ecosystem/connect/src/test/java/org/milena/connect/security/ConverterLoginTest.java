package org.milena.connect.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.converter.AvroConverter;
import org.milena.connect.converter.TestRegistry;
import org.milena.connect.testing.NumberSource;
import org.milena.connect.testing.TestWorker;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Which of its connectors' registries a running worker sends its converters' login to. */
@SecondTier
class ConverterLoginTest {

    @Test
    void onlyAListedRegistryGetsTheWorkersLogin(@TempDir Path directory) {
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory.resolve("broker"));
             TestRegistry own = new TestRegistry(broker); TestRegistry listed = new TestRegistry(broker);
             TestRegistry other = new TestRegistry(broker);
             TestWorker worker = TestWorker.beside(broker, directory, Map.of("registry.url", own.url(), "converter.login.urls", listed.url(),
                     "worker.value.converter", AvroConverter.class.getName(), "worker.value.converter.basic.auth.user.info", "worker:secret"))) {
            worker.awaitRunning();
            Map.of("listed", listed, "other", other).forEach((name, registry) -> worker.put(name, Map.of("topic", name, "count", "1",
                    "connector.class", NumberSource.class.getName(), "value.converter.schema.registry.url", registry.url())));
            Wait.until("a request at each registry", () -> !listed.logins().isEmpty() && !other.logins().isEmpty());

            assertThat(listed.logins()).containsOnly("worker:secret");
            assertThat(other.logins()).containsOnly("");
            assertThat(worker.get("/connectors/listed/config").text()).doesNotContain("worker:secret");
        }
    }
}
