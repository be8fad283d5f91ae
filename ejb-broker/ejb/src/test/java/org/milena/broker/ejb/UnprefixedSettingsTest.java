package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an application server on which another application uses settings that have the same names as Kafka configs. */
class UnprefixedSettingsTest {

    @TempDir
    Path server;
    private Path appLogDir;

    @BeforeEach
    void createForeignLogDir() throws IOException {
        appLogDir = Files.createDirectories(server.resolve("app"));
        Files.writeString(appLogDir.resolve("app.log"), "");
    }

    private Settings settings(Map<String, String> properties, Map<String, String> environment) {
        return new Settings(new Settings.PlainSource(properties::get, environment::get), Optional.of(server));
    }

    private static void check(Settings settings) {
        UnprefixedSettings.of(settings).rejectForeignLogDirs(settings.brokerConfig());
    }

    @Test
    void theWarningListsEachUnprefixedSettingWithItsSource() {
        Settings settings = settings(Map.of("node.id", "7", "milena.log.dir", "/srv/logs"), 
            Map.of("LOG_DIR", "/var/log/app", "LISTENERS", "PLAINTEXT://:9093"));
        assertThat(UnprefixedSettings.of(settings).warning()).hasValueSatisfying(warning -> assertThat(warning)
            .contains("listeners=PLAINTEXT://:9093 (environment variable LISTENERS), node.id=7 (system property node.id)")
            .doesNotContain("/var/log/app"));
        assertThat(UnprefixedSettings.of(settings(Map.of("milena.node.id", "7"), Map.of())).warning()).isEmpty();
    }

    @Test
    void aDirectoryOfAnotherProgramIsRefused() {
        assertThatThrownBy(() -> check(settings(Map.of(), Map.of("LOG_DIR", appLogDir.toString()))))
            .isInstanceOf(ConfigException.class).hasMessageContaining("log.dir=" + appLogDir + " (environment variable LOG_DIR)")
            .hasMessageContaining("app.log").hasMessageContaining("Set milena.log.dir to");
        assertThatThrownBy(() -> check(settings(Map.of("log.dirs", server.resolve("new") + "," + appLogDir), Map.of())))
            .isInstanceOf(ConfigException.class).hasMessageContaining("makes " + appLogDir + " a log directory")
            .hasMessageContaining("Set milena.log.dirs to");
    }

    @Test
    void aMilenaSpecificSettingMayNameAnyDirectory() throws IOException {
        check(settings(Map.of("milena.log.dir", appLogDir.toString()), Map.of()));
        Files.writeString(Files.createDirectories(server.resolve("milena")).resolve("milena.properties"), "log.dir=" + appLogDir + "\n");
        check(settings(Map.of(), Map.of()));
    }
}
