package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.protocol.tls.CertifiedKey;
import org.milena.protocol.tls.Pem;

/** The command with PEM files that OpenSSL wrote; see {@code src/test/scripts/write-pem-files}. */
class GivenCertificateTest {

    private static final Path PEM = Path.of("src/test/resources/pem");

    private TestBase base;
    private Path authorities;

    @BeforeEach
    void createBase(@TempDir Path directory) throws IOException {
        base = new TestBase(directory);
        base.now = PemFiles.certificates(PEM.resolve("root.crt")).get(0).getNotBefore().toInstant().plus(Duration.ofDays(1));
        authorities = base.write("authorities", pem("root.crt") + pem("intermediate.crt"));
    }

    private static String pem(String name) throws IOException {
        return Files.readString(PEM.resolve(name));
    }

    private static Object[] given(String certificate, String key, String host, Object... more) {
        return Stream.concat(Stream.of("--cert=" + PEM.resolve(certificate + ".crt"), "--key=" + PEM.resolve(key + ".key"), "--host=" + host),
                Stream.of(more)).toArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "rsa-pkcs1", "rsa-legacy", "ec", "ec-legacy", "ec-aes", "ec-des3", "ec-scrypt"})
    void readsEachKeyFormatFromAnUnorderedWindowsFile(String key) throws Exception {
        String own = pem(key.split("-")[0] + ".crt");
        String all = "\ufeff" + pem("root.crt") + "Bag Attributes\n" + own + "\ufeff" + pem(key + ".key") + pem("intermediate.crt") + own;
        base.secure("--host", "Broker.Test,a.kafka.test,192.0.2.1,[2001:db8::1]", "--cert", base.write("all", all.replace("\n", "\r\n")),
                "--key-password-file", base.write("password", "pä$$ \"word\"\r\n"));

        CertifiedKey written = new Pem(base.read("security/broker.pem").getBytes(UTF_8)).certifiedKey(null);
        assertThat(PemFiles.format(written.chain())).isEqualTo(own + pem("intermediate.crt"));
        assertThat(base.read("security/ca.pem")).isEqualTo(pem("root.crt"));
    }

    @ParameterizedTest
    @CsvSource({
        "rsa,         ec,     broker.test,    0,   the private key does not match the certificate CN=rsa",
        "rsa,         rsa,    broker.test,    40,  CN=rsa expired at",
        "ec,          ec,     broker.test,    150, CN=intermediate expired at",
        "ec,          ec,     broker.test,    -2,  CN=ec is not valid before",
        "ec,          ec,     a.b.kafka.test, 0,   does not name a.b.kafka.test",
        "ec,          ec,     192.0.2.2,      0,   does not name 192.0.2.2",
        "no-names,    ec,     no-names,       0,   has no subject alternative names",
        "client-only, ec,     broker.test,    0,   would be rejected by clients",
        "ec,          ec-aes, broker.test,    0,   --key-password-file",
        "ec,          absent, broker.test,    0,   absent.key"})
    void namesTheCauseOfARefusal(String certificate, String key, String host, int daysLater, String cause) throws IOException {
        base.now = base.now.plus(Duration.ofDays(daysLater));
        assertThat(base.refusal(given(certificate, key, host, "--ca", authorities))).contains(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec-aes", "ec-legacy"})
    void refusesAWrongPasswordWithoutPrintingIt(String key) throws IOException {
        assertThat(base.refusal(given("ec", key, "broker.test", "--key-password-file", base.write("password", "mistyped"))))
                .contains("the password is wrong").doesNotContain("mistyped");
    }

    @Test
    void readsThePasswordFromAPipe() throws Exception {
        Path pipe = base.path.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        Process writer = new ProcessBuilder("sh", "-c", "echo piped > pipe").directory(base.path.toFile()).start();
        try {
            assertThat(InputFiles.password(pipe)).isEqualTo("piped");
        } finally {
            writer.destroy();
        }
    }

    @Test
    void completesTheChainFromTheAuthorities() throws IOException {
        assertThat(base.refusal(given("ec", "ec", "broker.test"))).contains("issued by CN=intermediate, whose certificate is missing");
        base.secure(given("ec", "ec", "broker.test", "--ca", authorities));
        assertThat(base.read("security/broker.pem")).endsWith(pem("ec.crt") + pem("intermediate.crt"));
    }

    @Test
    void aRenewalChangesTheAuthorityOnlyOnRequest() throws IOException {
        base.secure(given("ec", "ec", "broker.test", "--ca", authorities));
        assertThat(base.refusal("--renew")).contains("--cert");
        base.secure("--cert", base.write("renewed", pem("rsa.crt") + pem("intermediate.crt") + pem("rsa.key")));
        assertThat(base.certificate().getSubjectX500Principal().getName()).isEqualTo("CN=rsa");

        assertThat(base.refusal(given("self-signed", "ec", "broker.test"))).contains("do not trust");
        assertThat(base.secure(given("self-signed", "ec", "broker.test", "--ca", authorities))).contains("The CA has changed");
        assertThat(base.read("security/ca.pem")).isEqualTo(pem("self-signed.crt") + pem("root.crt"));
    }
}
