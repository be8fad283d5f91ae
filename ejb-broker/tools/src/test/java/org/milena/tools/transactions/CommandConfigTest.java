package org.milena.tools.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** The tool at a listener that requires a login. */
class CommandConfigTest {

    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    Path dir;

    private Ran list(EmbeddedBroker broker, String user, String password) throws IOException {
        Path file = Files.writeString(dir.resolve("client.properties"), "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config="
                + MODULE + "username=\"" + user + "\" password=\"" + password + "\";");
        return Ran.with("", "--bootstrap-server", broker.bootstrap(), "--command-config", file.toString(), "list");
    }

    @Test
    void logsInAsTheFileSays() throws IOException {
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Map.of(
                "listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "PLAIN", "milena.acl.mode", "enforce",
                "super.users", "User:root",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config", MODULE + "user_root=\"r-secret\" user_shop=\"s-secret\";"))) {
            assertThat(list(broker, "root", "r-secret").ok()).contains("No branch waits");
            assertThat(list(broker, "root", "wrong-secret").failed()).contains("Check the password of user root").doesNotContain("wrong-secret");
            assertThat(list(broker, "shop", "s-secret").failed()).contains("ACL for DESCRIBE on the cluster");
            assertThat(Ran.with("", "--bootstrap-server", broker.bootstrap(), "list").failed()).contains("--command-config");
        }
    }

    @Test
    void aMissingFileIsNamed() {
        assertThat(Ran.with("", "--bootstrap-server", "127.0.0.1:1", "--command-config", "missing.properties", "list").failed())
                .contains("missing.properties cannot be read");
    }
}
