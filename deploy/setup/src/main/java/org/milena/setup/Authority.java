package org.milena.setup;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.milena.protocol.tls.CertifiedKey;

/** The generated certificate authority of one cluster. All its keys are ECDSA P-256. */
record Authority(CertifiedKey root) {

    private static final String NAME_PREFIX = "CN=Milena CA ";
    private static final Duration LIFETIME = Duration.ofDays(20 * 365);
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);
    private static final int MAX_COMMON_NAME = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    static Authority generate(Instant now) throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        // OpenSSL looks authorities up by name, so a client of two clusters needs two names.
        X500Principal name = new X500Principal(NAME_PREFIX + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        X509v3CertificateBuilder builder = builder(name, name, keys, now, now.plus(LIFETIME))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new Authority(new CertifiedKey(keys.getPrivate(), List.of(sign(builder, keys.getPrivate()))));
    }

    /** Whether the certificate is that of a generated authority, or was issued by one. */
    static boolean isGenerated(X509Certificate certificate) {
        return certificate.getIssuerX500Principal().getName().startsWith(NAME_PREFIX);
    }

    X509Certificate certificate() {
        return root.chain().get(0);
    }

    /** A new key, with a server certificate that expires no later than the authority. */
    CertifiedKey issue(List<Host> hosts, Instant now, Duration lifetime) throws GeneralSecurityException, IOException {
        X509Certificate issuer = root.chain().get(0);
        ServerIdentity.requireCurrent(issuer, now);
        KeyPair keys = newKeys();
        String first = hosts.get(0).name();
        X500Principal subject = new X500Principal("CN=" + (first.length() > MAX_COMMON_NAME ? "Milena broker" : first));
        GeneralName[] names = hosts.stream().map(host -> new GeneralName(host.isAddress() ? GeneralName.iPAddress : GeneralName.dNSName, host.name()))
                .toArray(GeneralName[]::new);
        Instant end = Collections.min(List.of(now.plus(lifetime), issuer.getNotAfter().toInstant()));
        X509v3CertificateBuilder builder = builder(issuer.getSubjectX500Principal(), subject, keys, now, end)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .addExtension(Extension.authorityKeyIdentifier, false,
                        new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(issuer.getPublicKey()));
        return new CertifiedKey(keys.getPrivate(), List.of(sign(builder, root.key()), issuer));
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder builder(X500Principal issuer, X500Principal subject, KeyPair keys, Instant now, Instant end)
            throws GeneralSecurityException, IOException {
        BigInteger serial = new BigInteger(127, RANDOM).add(BigInteger.ONE);
        return new JcaX509v3CertificateBuilder(issuer, serial, Date.from(now.minus(CLOCK_SKEW)), Date.from(end), subject, keys.getPublic())
                .addExtension(Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key) throws GeneralSecurityException {
        try {
            return new JcaX509CertificateConverter().getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException("The key of the CA cannot sign: " + e.getMessage(), e);
        }
    }
}
