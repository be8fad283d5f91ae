package org.milena.client.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.CertificateAuthority;

/** New connections follow the renewal of a client certificate. */
class TlsEnginesTest {

    @TempDir
    Path dir;

    private long modified;

    @Test
    void separateFilesAreLoadedWhenBothHaveBeenRenewed() throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        X509Bundle first = authority.issue("CN=first");
        X509Bundle renewed = authority.issue("CN=renewed");
        TlsEngines engines = new TlsEngines(Map.of("ssl.keystore.location", write("tls.crt", first.getCertificatePEM()),
                "ssl.key.location", write("tls.key", first.getPrivateKeyPEM())));
        assertThat(engines.current()).as("while nothing changes").isSameAs(engines.current());
        write("tls.crt", renewed.getCertificatePEM());
        assertThat(presented(engines)).isEqualTo(first.getCertificate());
        write("tls.key", renewed.getPrivateKeyPEM());
        assertThat(presented(engines)).isEqualTo(renewed.getCertificate());
    }

    private String write(String name, String text) throws IOException {
        modified += 10_000;
        return Files.setLastModifiedTime(Files.writeString(dir.resolve(name), text), FileTime.fromMillis(modified)).toString();
    }

    private static Certificate presented(TlsEngines engines) throws KeyStoreException {
        KeyStore store = engines.current().keystore();
        return store.getCertificate(store.aliases().nextElement());
    }
}
