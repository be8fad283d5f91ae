package org.milena.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.network.tls.TlsServer.BROKER;
import static org.milena.broker.network.tls.TlsServer.CA;
import static org.milena.testing.CertificateAuthority.PASSWORD;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.kafka.common.config.ConfigException;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.config.Proves;
import org.milena.protocol.tls.Pem;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;

/** The formats of keystores and truststores, and the errors at the start. */
@SecondTier
class StoresTest {

    private static final String LOCATION = "ssl.keystore.location";

    @TempDir
    Path dir;

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    private String file(String text) throws IOException {
        return Files.writeString(dir.resolve("store.pem"), text).toString();
    }

    private static String presented(String... settings) throws Exception {
        try (TlsServer server = new TlsServer(settings)) {
            return server.presented();
        }
    }

    private static void assertRefused(String cause, String... settings) {
        assertThatThrownBy(() -> new TlsServer(settings).close()).isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(settings[0], settings[1], cause).hasMessageNotContaining("secret");
    }

    @Test
    void pemThatPowerShellHasRedirected() throws Exception {
        Path file = CertificateAuthority.writePemKeystore(CA.issue("CN=windows"), dir.resolve("broker.pem"));
        Files.writeString(file, "\ufeff" + Files.readString(file).replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
        assertThat(presented(LOCATION, file.toString())).isEqualTo("CN=windows");
    }

    @Test
    @Proves({LOCATION, "ssl.keystore.type", "ssl.keystore.password"})
    void pkcs12() throws Exception {
        String file = CertificateAuthority.writePkcs12Keystore(CA.issue("CN=p12"), dir.resolve("broker.p12")).toString();
        assertThat(presented("listener.name.ssl." + LOCATION, file, LOCATION, "overridden", "ssl.keystore.type", "PKCS12",
                "ssl.keystore.password", PASSWORD)).isEqualTo("CN=p12");
        assertRefused("ssl.keystore.password is wrong", LOCATION, file, "ssl.keystore.password", "other-secret");
        assertRefused("ssl.keystore.password is needed", LOCATION, file);
        assertRefused("JKS", "ssl.keystore.type", "PKCS11");
    }

    @Test
    @Proves("ssl.key.password")
    void jksWithAPasswordOfItsOwnForTheKey() throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("broker", BROKER.getKeyPair().getPrivate(), "key-secret".toCharArray(), BROKER.getCertificatePath());
        Path file = dir.resolve("broker.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        assertThat(presented(LOCATION, file.toString(), "ssl.keystore.password", PASSWORD, "ssl.key.password", "key-secret")).isEqualTo("CN=broker");
        assertRefused("ssl.key.password is wrong or missing", LOCATION, file.toString(), "ssl.keystore.password", PASSWORD);
        assertRefused("ssl.keystore.password is wrong", LOCATION, file.toString(), "ssl.keystore.password", "other-secret");
    }

    @ParameterizedTest
    @CsvSource({"rsa2048, RSA PRIVATE KEY", "ecp256, EC PRIVATE KEY", "ecp384, EC PRIVATE KEY"})
    void traditionalPemKeysFromWindows(CertificateBuilder.Algorithm algorithm, String label) throws Exception {
        X509Bundle bundle = CA.issue("CN=pem", builder -> builder.algorithm(algorithm));
        byte[] traditional = PrivateKeyInfo.getInstance(bundle.getKeyPair().getPrivate().getEncoded()).getPrivateKey().getOctets();
        String text = "\uFEFF" + bundle.getCertificatePathPEM() + "a comment\n" + pem(label, traditional);
        assertThat(presented(LOCATION, file(text.replaceAll("\\R", "\r\n")))).isEqualTo("CN=pem");
        assertRefused("does not match the certificate", LOCATION, file(BROKER.getCertificatePathPEM() + pem(label, traditional)));
    }

    @Test
    void anEd25519KeyFallsBackToTheJdk() throws Exception {
        X509Bundle bundle = CA.issue("CN=edwards", builder -> builder.algorithm(CertificateBuilder.Algorithm.ed25519));
        assertThat(presented(LOCATION, file(bundle.getPrivateKeyPEM() + bundle.getCertificatePathPEM()))).isEqualTo("CN=edwards");
    }

    /** As OpenSSL 3 writes it. */
    @Test
    void encryptedPkcs8() throws Exception {
        String scheme = "PBEWithHmacSHA256AndAES_256";
        Cipher cipher = Cipher.getInstance(scheme);
        cipher.init(Cipher.ENCRYPT_MODE, SecretKeyFactory.getInstance(scheme).generateSecret(new PBEKeySpec(PASSWORD.toCharArray())));
        byte[] encrypted = cipher.doFinal(BROKER.getKeyPair().getPrivate().getEncoded());
        var algorithm = new AlgorithmIdentifier(PKCSObjectIdentifiers.id_PBES2, ASN1Primitive.fromByteArray(cipher.getParameters().getEncoded()));
        String file = file(pem("ENCRYPTED PRIVATE KEY", new EncryptedPrivateKeyInfo(algorithm, encrypted).getEncoded())
                + BROKER.getCertificatePathPEM());
        assertThat(presented(LOCATION, file, "ssl.key.password", PASSWORD)).isEqualTo("CN=broker");
        assertRefused("ssl.key.password is wrong", LOCATION, file, "ssl.key.password", "other-secret");
        assertRefused("ssl.key.password is not set", LOCATION, file);
    }

    @Test
    @Proves({"ssl.keystore.key", "ssl.keystore.certificate.chain"})
    void inlinePemOnOneLine() throws Exception {
        X509Bundle bundle = CA.issue("CN=inline");
        String key = bundle.getPrivateKeyPEM().replaceAll("\\R", " ");
        String chain = bundle.getCertificatePathPEM().replaceAll("\\R", "");
        assertThat(presented("ssl.keystore.key", key, "ssl.keystore.certificate.chain", chain)).isEqualTo("CN=inline");
        assertThatThrownBy(() -> presented("ssl.keystore.key", key, "ssl.keystore.certificate.chain", BROKER.getCertificatePathPEM()))
                .hasMessage("Listener SSL cannot use ssl.keystore.key and ssl.keystore.certificate.chain: the private key does not match the "
                        + "certificate CN=broker");
        assertThatThrownBy(() -> presented("ssl.keystore.key", key)).hasMessageStartingWith("Listener SSL uses TLS and needs either");
    }

    @Test
    void aChainWithMixedAlgorithmsIsSortedFromAnyOrder() throws Exception {
        CertificateBuilder template = new CertificateBuilder().notAfter(Instant.now().plus(Duration.ofDays(365)));
        X509Bundle intermediate = template.copy().subject("CN=intermediate").rsa2048().setIsCertificateAuthority(true).buildIssuedBy(CA.root());
        X509Bundle leaf = template.copy().subject("CN=leaf").algorithm(CertificateBuilder.Algorithm.ecp384).buildIssuedBy(intermediate);
        String key = pem("EC PRIVATE KEY", PrivateKeyInfo.getInstance(leaf.getKeyPair().getPrivate().getEncoded()).getPrivateKey().getOctets());
        List<X509Bundle> chain = List.of(leaf, intermediate, CA.root());
        String text = "";
        for (String order : List.of("012", "021", "102", "120", "201", "210", "21021")) {
            text = order.chars().mapToObj(index -> chain.get(index - '0').getCertificatePEM()).collect(Collectors.joining()) + key;
            assertThat(new Pem(text.getBytes(StandardCharsets.US_ASCII)).certifiedKey(null).chain()).as(order)
                    .isEqualTo(chain.stream().map(X509Bundle::getCertificate).toList());
        }
        assertThat(presented(LOCATION, file(text))).isEqualTo("CN=leaf");
        assertRefused("missing intermediate", LOCATION, file(CA.root().getCertificatePEM() + leaf.getCertificatePEM() + key));
    }

    @Test
    @Proves("ssl.key.location")
    void aSeparateKeyFile() throws Exception {
        String key = Files.writeString(dir.resolve("tls.key"), BROKER.getPrivateKeyPEM()).toString();
        String chain = file(BROKER.getCertificatePathPEM());
        String complete = CertificateAuthority.writePemKeystore(CA.issue("CN=own"), dir.resolve("own.pem")).toString();
        assertThat(presented(LOCATION, chain, Pem.KEY_LOCATION, key)).isEqualTo("CN=broker");
        assertThat(presented(LOCATION, chain, Pem.KEY_LOCATION, key, "listener.name.ssl." + LOCATION, complete)).isEqualTo("CN=own");
        assertRefused("name that file in ssl.key.location", LOCATION, chain);
        assertRefused("the key cannot be read", Pem.KEY_LOCATION, dir.resolve("missing").toString(), LOCATION, chain);
        assertRefused("contains only certificates", Pem.KEY_LOCATION, key, LOCATION, complete);
    }

    @Test
    void anUnusableKeystoreIsNamedWithTheCause() throws Exception {
        String key = BROKER.getPrivateKeyPEM();
        String chain = BROKER.getCertificatePathPEM();
        assertRefused("does not exist", LOCATION, dir.resolve("missing").toString());
        assertRefused("not a complete PKCS#12, JKS or PEM file", LOCATION, file(""));
        assertRefused("CERTIFICATE block is incomplete", LOCATION, file(key + chain.substring(0, 200)));
        assertRefused("no CERTIFICATE block", LOCATION, file(key));
        assertRefused("0 PRIVATE KEY blocks", LOCATION, file(chain));
        assertRefused("not a chain", LOCATION, file(key + chain + CA.issue("CN=unrelated").getCertificatePEM()));
        assertRefused("openssl pkcs8", LOCATION, file(chain + key.replaceFirst("KEY-----", "KEY-----\nProc-Type: 4,ENCRYPTED")));
        Instant now = Instant.now();
        X509Bundle expired = CA.issue("CN=old", builder -> builder.notAfter(now.minus(Duration.ofHours(1))));
        assertRefused("CN=old expired at", LOCATION, file(expired.getPrivateKeyPEM() + expired.getCertificatePathPEM()));
        X509Bundle early = CA.issue("CN=early", builder -> builder.notBefore(now.plus(Duration.ofDays(1))));
        assertRefused("CN=early is not valid before", LOCATION, file(early.getPrivateKeyPEM() + early.getCertificatePathPEM()));
    }

    @Test
    @Proves({"ssl.truststore.location", "ssl.truststore.type", "ssl.truststore.password"})
    void truststores() throws Exception {
        String location = "ssl.truststore.location";
        String pkcs12 = CA.writePkcs12Truststore(dir.resolve("ca.p12")).toString();
        for (String file : List.of(pkcs12, CA.writePemTruststore(dir.resolve("ca.pem")).toString())) {
            try (TlsServer server = new TlsServer(location, file, "ssl.truststore.type", file.equals(pkcs12) ? "PKCS12" : "PEM",
                    "ssl.truststore.password", PASSWORD, "ssl.client.auth", "required")) {
                assertThat(server.principalOf(BROKER)).isEqualTo("CN=broker");
            }
        }
        assertRefused("ssl.truststore.password is wrong", location, pkcs12, "ssl.truststore.password", "other-secret");
        assertRefused("ssl.truststore.password is needed", location, pkcs12);
        assertRefused("JKS", "ssl.truststore.type", "PKCS11");
    }
}
