package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code milena.properties} as Windows editors save it. */
class EditedSettingsTest {

    @TempDir
    Path server;

    private Settings settings(String text, Charset charset) throws IOException {
        Files.writeString(Files.createDirectories(server.resolve("milena")).resolve(Settings.FILE), text, charset);
        return new Settings(key -> Optional.empty(), Optional.of(server));
    }

    @Test
    void aByteOrderMarkDoesNotStopTheStart() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(settings("\ufeffmilena.admin.password=Schlüssel 하늘\r\n", charset).brokerConfig().password("milena.admin.password"))
                .isEqualTo("Schlüssel 하늘");
        }
    }

    @Test
    void aValueInAnUnknownEncodingIsNotGuessed() {
        assertThatThrownBy(() -> settings("milena.admin.password=Schlüssel", StandardCharsets.ISO_8859_1)).isInstanceOf(ConfigException.class)
            .hasMessageContainingAll(Settings.FILE, "milena.admin.password", "Save the file as UTF-8").hasMessageNotContaining("ssel");
    }
}
