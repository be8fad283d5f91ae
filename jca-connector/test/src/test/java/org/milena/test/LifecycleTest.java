package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.CheapJvm;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** What a broker leaves behind, without JUnit's extensions. */
class LifecycleTest {

    @Test
    void anInvalidConfigIsNamed() {
        assertThatThrownBy(() -> TestBroker.start(Map.of("num.partitons", "3"))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("num.partitons");
        assertThatThrownBy(() -> TestBroker.start(Map.of("num.partitions", "many"))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("num.partitions");
    }

    @Test
    void aPortInUseIsNamed() {
        String address = TestBroker.shared().bootstrapServers();

        assertThatThrownBy(() -> TestBroker.start(Map.of("listeners", "PLAINTEXT://" + address))).hasMessageContaining(address);
    }

    @Test
    @SecondTier
    void noThreadFileOrOutputRemains(@TempDir Path temporary) {
        List<String> command = CheapJvm.command("-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path"), Use.class.getName());
        try (ExternalProcess jvm = ExternalProcess.start(command, Map.of())) {
            assertThat(jvm.awaitSuccess(ExternalProcess.PATIENCE)).isEmpty();
            assertThat(jvm.err()).isEmpty();
        }
        assertThat(temporary).isEmptyDirectory();
    }

    /** Closes one broker, and leaves the shared one running when it returns. */
    static final class Use {

        public static void main(String[] arguments) throws IOException {
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            try (TestBroker broker = TestBroker.start()) {
                use(broker);
            }
            Wait.untilAsserted("no new threads", () -> assertThat(Thread.getAllStackTraces().keySet()).isSubsetOf(before));
            assertThat(Path.of(System.getProperty("java.io.tmpdir"))).isEmptyDirectory();
            use(TestBroker.shared());
        }

        private static void use(TestBroker broker) throws IOException {
            broker.send("orders", "o-1", new Order("o-1", 2));
            broker.awaitValues("orders", 1, Order.class);
            try (InputStream subjects = URI.create(broker.schemaRegistryUrl() + "/subjects").toURL().openStream()) {
                assertThat(subjects).hasContent("[]");
            }
        }
    }
}
