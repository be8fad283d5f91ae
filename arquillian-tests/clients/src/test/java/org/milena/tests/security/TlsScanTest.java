package org.milena.tests.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.LongRun;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Kdc;

/** testssl.sh scans a listener with the default configs. It makes no DNS lookup, and without {@code --phone-out} contacts only its target. */
@LongRun
class TlsScanTest {

    private static final Set<String> HARMLESS = Set.of("DEBUG", "OK", "INFO", "LOW");
    /** The test's CA has no revocation list or OCSP responder, and the scanner's own OpenSSL has no GOST engine. */
    private static final Set<String> NOT_ABOUT_THE_BROKER = Set.of("cert_revocation", "engine_problem");

    @ParameterizedTest
    @ValueSource(strings = {"boringssl", "jdk"})
    void thereIsNoFindingOfMediumSeverityOrAbove(String provider, @TempDir Path dir) throws IOException {
        String testssl = Kdc.require("testssl");
        CertificateAuthority authority = new CertificateAuthority();
        X509Bundle certificate = authority.issue("CN=localhost",
                builder -> builder.rsa2048().addSanDnsName("localhost").addSanIpAddress("127.0.0.1"));
        Path report = dir.resolve("report.json");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Map.of(
                     "listeners", "SASL_SSL://127.0.0.1:0", "milena.tls.provider", provider,
                     "ssl.keystore.location", CertificateAuthority.writePemKeystore(certificate, dir.resolve("broker.pem")).toString()));
             ExternalProcess scan = ExternalProcess.start(List.of(testssl, "--nodns", "none", "--warnings", "off", "--color", "0",
                     "--add-ca", authority.writePemTruststore(dir.resolve("ca.pem")).toString(), "--jsonfile", report.toString(),
                     broker.bootstrap()), Map.of("PHONE_OUT", "false"))) {
            scan.awaitExit(Duration.ofMinutes(20));
            assertThat(report).as(scan.describe("wrote no report")).exists();
        }
        JsonNode findings = new ObjectMapper().readTree(report.toFile());
        assertThat(findings.findValuesAsText("id")).as("the scan is complete").contains("TLS1_3", "heartbleed", "RC4", "scanTime");
        assertThat(findings).filteredOn(finding -> !HARMLESS.contains(finding.get("severity").asText())
                && !NOT_ABOUT_THE_BROKER.contains(finding.get("id").asText())).isEmpty();
    }
}
