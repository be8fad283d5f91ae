package org.milena.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Properties files as editors save them. */
class PropertiesFilesTest {

    private static final Map<String, String> ENTRIES = Map.of("node.id", "7", "broker.rack", "Köln\u00a0하늘");

    @Test
    void aByteOrderMarkSelectsTheEncoding() throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            for (String firstLine : List.of("", "# Größe\r\n")) {
                byte[] file = ("\ufeff" + firstLine + "node.id=7\r\nbroker.rack=Köln\u00a0하늘\r\n").getBytes(charset);
                assertThat(PropertiesFiles.parseStrictly(file)).as(charset.name()).isEqualTo(ENTRIES);
                assertThat(PropertiesFiles.parse(file)).as(charset.name()).isEqualTo(ENTRIES);
            }
        }
    }

    @Test
    void invisibleCharactersAroundKeysAndValuesAreIgnored() throws IOException {
        String file = "\u00a0 # pasted\nnode.id\u00a0=\u00a0 7 \u200b\r\n\u00a0\n\ufeffbroker.rack = Köln\u00a0하늘\u00a0";
        assertThat(PropertiesFiles.parseStrictly(file.getBytes(StandardCharsets.UTF_8))).isEqualTo(ENTRIES);
    }

    @Test
    void anUnknownEncodingIsToleratedInCommentsOnly() throws IOException {
        assertThat(PropertiesFiles.parseStrictly("# Größe\nnode.id=7".getBytes(StandardCharsets.ISO_8859_1))).isEqualTo(Map.of("node.id", "7"));
        assertThatThrownBy(() -> PropertiesFiles.parseStrictly("milena.admin.password=Schlüssel".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessage("Line 1: The entry milena.admin.password is not valid UTF-8. Save the file as UTF-8");
    }

    @Test
    void utf16AppendedToUtf8IsRefused() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write("node.id=7\r\n".getBytes(StandardCharsets.UTF_8));
        file.write("broker.rack=Köln\r\n".getBytes(StandardCharsets.UTF_16LE));
        assertThatThrownBy(() -> PropertiesFiles.parseStrictly(file.toByteArray())).hasMessageStartingWith("Line 2 contains a NUL character");
    }

    @Test
    void whatTheBrokerStoresIsReadUnchanged() throws IOException {
        Properties stored = new Properties();
        stored.putAll(Map.of("group/\ufeff주문 = a/key", "\u00a0 Köln \u00a0", "plain", " padded "));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        stored.store(file, "Größe");
        assertThat(PropertiesFiles.parse(file.toByteArray())).isEqualTo(stored);
    }
}
