package org.milena.testing;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/** A new certificate authority that issues certificates for the loopback address, and writes them in the formats that Kafka reads. */
public final class CertificateAuthority {

    /** Of every PKCS#12 file and its key. */
    public static final String PASSWORD = "store-secret";

    private final X509Bundle root;

    public CertificateAuthority() {
        root = unchecked(() -> builder("CN=Test CA").setIsCertificateAuthority(true).buildSelfSigned());
    }

    public X509Bundle root() {
        return root;
    }

    /** A certificate for servers and clients with an EC key, valid for localhost and 127.0.0.1 from yesterday for a year. */
    public X509Bundle issue(String subject) {
        return issue(subject, builder -> builder.addSanDnsName("localhost").addSanIpAddress("127.0.0.1"));
    }

    /** @param customizer adds the alternative names, and may change the key algorithm or the validity */
    public X509Bundle issue(String subject, UnaryOperator<CertificateBuilder> customizer) {
        return unchecked(() -> customizer.apply(builder(subject).addExtendedKeyUsageServerAuth().addExtendedKeyUsageClientAuth())
                .buildIssuedBy(root));
    }

    public Path writePemTruststore(Path file) {
        return unchecked(() -> Files.writeString(file, root.getCertificatePEM()));
    }

    public Path writePkcs12Truststore(Path file) {
        return write(file, () -> {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry("ca", root.getCertificate());
            return store;
        });
    }

    /** The unencrypted key, followed by the chain. */
    public static Path writePemKeystore(X509Bundle certificate, Path file) {
        return unchecked(() -> Files.writeString(file, certificate.getPrivateKeyPEM() + certificate.getCertificatePathPEM()));
    }

    public static Path writePkcs12Keystore(X509Bundle certificate, Path file) {
        return write(file, () -> {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("key", certificate.getKeyPair().getPrivate(), PASSWORD.toCharArray(), certificate.getCertificatePath());
            return store;
        });
    }

    private static CertificateBuilder builder(String subject) {
        Instant now = Instant.now();
        return new CertificateBuilder().subject(subject).notBefore(now.minus(Duration.ofDays(1))).notAfter(now.plus(Duration.ofDays(365)));
    }

    private static Path write(Path file, Callable<KeyStore> store) {
        return unchecked(() -> {
            try (OutputStream out = Files.newOutputStream(file)) {
                store.call().store(out, PASSWORD.toCharArray());
            }
            return file;
        });
    }

    private static <T> T unchecked(Callable<T> action) {
        try {
            return action.call();
        } catch (Exception e) {
            throw new IllegalStateException("Cannot create a test certificate", e);
        }
    }
}
