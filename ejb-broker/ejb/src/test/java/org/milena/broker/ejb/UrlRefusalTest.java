package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database URL that stops the deployment is logged and shown in health data, so the message must not contain its credentials. */
class UrlRefusalTest {

    @TempDir
    Path server;

    private void assertRefused(Map<String, String> properties, String shown) {
        Settings settings = new Settings(new Settings.PlainSource(properties::get, name -> null), Optional.of(server));
        assertThatThrownBy(settings::database).hasMessageContaining(shown).hasMessageNotContaining("gehëim");
    }

    @Test
    void aRefusedUrlIsShownWithoutCredentials() {
        assertRefused(Map.of("milena.datasource.url", "postgres://kim:gehëim@db/milena"), "postgres://kim:********@db/milena");
        assertRefused(Map.of("milena.datasource.url", "jdbc:h2:/köln;PASSWORD=gehëim", "milena.datasource.jndi", "java:/x"),
            "/köln;PASSWORD=********");
    }
}
