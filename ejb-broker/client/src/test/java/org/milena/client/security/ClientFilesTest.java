package org.milena.client.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.CertificateAuthority;

/** A client's files as Windows editors and earlier installations have saved them. */
class ClientFilesTest {

    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false", "ISO-8859-1, false"})
    void readsTheProperties(Charset charset, boolean marked) throws IOException {
        String text = (marked ? "\ufeff" : "") + "security.protocol=SASL_SSL\r\n\u00a0sasl.username=jörg\r\nsasl.password=für\u00a0\r\n";
        assertThat(SecurityConfig.read(Files.writeString(dir.resolve("client.properties"), text, charset)))
                .isEqualTo(Map.of("security.protocol", "SASL_SSL", "sasl.username", "jörg", "sasl.password", "für\u00a0"));
    }

    @Test
    void readsPemStoresInUtf16() throws IOException {
        CertificateAuthority authority = new CertificateAuthority();
        Path keys = CertificateAuthority.writePemKeystore(authority.issue("CN=client"), dir.resolve("client.pem"));
        Path trusted = authority.writePemTruststore(dir.resolve("ca.pem"));
        for (Path file : List.of(keys, trusted)) {
            Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16);
        }
        DefaultSslEngineFactory factory = new TlsEngines(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", keys.toString(),
                "ssl.truststore.type", "PEM", "ssl.truststore.location", trusted.toString())).current();
        assertThat(factory.keystore()).isNotNull();
        assertThat(factory.truststore()).isNotNull();
    }
}
