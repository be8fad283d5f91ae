package org.milena.setup;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTPS in the image, from the files of a Kubernetes secret. */
class ContainerHttpsCommandTest {

    private static final Path PEM = Path.of("src/test/resources/pem");

    @TempDir
    private Path secret;
    private TestBase base;
    private Path configuration;

    @BeforeEach
    void createBase(@TempDir Path directory) throws IOException {
        base = new TestBase(directory);
        base.now = certificate("ec.crt").getNotBefore().toInstant().plusSeconds(60);
        configuration = directory.resolve(TestBase.XML).getParent();
        mount("ec.crt", "tls.crt");
        mount("ec.key", "tls.key");
    }

    @ParameterizedTest
    @CsvSource({"ec.crt, ec.key", "rsa.crt, rsa.key", "rsa.crt, rsa-pkcs1.key"})
    void eachKeyFormatServesHttpsWithoutAnAuthority(String certificate, String key) throws Exception {
        mount(certificate, "tls.crt");
        mount(key, "tls.key");
        assertThat(run(0, "configure")).isEmpty();
        assertThat(store(WildFlyConfiguration.KEYSTORE).getCertificate("milena")).isEqualTo(certificate(certificate));
        assertThat(base.read(TestBase.XML)).contains("<https-listener").doesNotContain("<http-listener", "trustStore");
    }

    @Test
    void theAuthorityIsTrustedBesideThoseOfTheJvm() throws Exception {
        mount("intermediate.crt", "ca.crt");
        run(0, "configure");
        KeyStore trusted = store(WildFlyConfiguration.TRUSTSTORE);
        assertThat(trusted.getCertificateAlias(certificate("intermediate.crt"))).isNotNull();
        assertThat(trusted.size()).isGreaterThan(1);
        assertThat(base.read(TestBase.XML)).contains(WildFlyConfiguration.TRUSTSTORE);
    }

    @Test
    void anEmptyAuthorityFileCountsAsNone() throws IOException {
        Files.createFile(secret.resolve("ca.crt"));
        assertThat(run(0, "configure")).isEmpty();
    }

    @Test
    void theOperatorsTruststoreStaysInUse() throws IOException {
        mount("root.crt", "ca.crt");
        base.variables.put("JAVA_OPTS", "-Djavax.net.ssl.trustStore=/own.jks");
        assertThat(run(0, "configure")).contains("ca.crt is ignored");
        assertThat(base.read(TestBase.XML)).doesNotContain("trustStore");
    }

    @Test
    void anExpiredCertificateDoesNotKeepTheBrokerDown() {
        base.now = certificate("ec.crt").getNotAfter().toInstant().plusSeconds(1);
        assertThat(run(0, "configure")).contains("WARNING", "tls.crt is valid only from");
    }

    @Test
    void aRenewalReplacesOnlyTheKeystore() throws Exception {
        run(0, "configure");
        base.write(TestBase.XML, "as WildFly has rewritten it");
        mount("self-signed.crt", "tls.crt");
        run(0, "renew");
        assertThat(store(WildFlyConfiguration.KEYSTORE).getCertificate("milena")).isEqualTo(certificate("self-signed.crt"));
        assertThat(base.read(TestBase.XML)).isEqualTo("as WildFly has rewritten it");
    }

    @ParameterizedTest
    @CsvSource({"rsa.key, cannot be used with the key", "ec-aes.key, is encrypted", "ec.crt, contains 0 private keys"})
    void anUnusableKeyIsNamedAndChangesNothing(String key, String cause) throws IOException {
        mount(key, "tls.key");
        Map<Path, String> before = base.files();
        assertThat(run(1, "configure")).contains("MILENA_WEB_TLS_DIR", "tls.key", cause).doesNotContain(" --");
        assertThat(base.files()).isEqualTo(before);
    }

    private void mount(String file, String name) throws IOException {
        Files.copy(PEM.resolve(file), secret.resolve(name), REPLACE_EXISTING);
    }

    private static X509Certificate certificate(String file) {
        return PemFiles.certificates(PEM.resolve(file)).get(0);
    }

    private KeyStore store(String name) throws GeneralSecurityException, IOException {
        return KeyStore.getInstance(configuration.resolve(name).toFile(), ServerIdentity.STORE_PASSWORD.toCharArray());
    }

    private String run(int exitCode, String action) {
        StringWriter output = new StringWriter();
        List<String> arguments = List.of(action, secret.toString(), configuration.toString());
        assertThat(ContainerHttpsCommand.run(arguments, base.variables, base.now, new PrintWriter(output))).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }
}
