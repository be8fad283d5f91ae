package org.milena.protocol.tls;

import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A private key with its certificate chain.
 *
 * @param chain begins with the key's own certificate, and each certificate is followed by its issuer's
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {

    /** Sorts the certificates into a chain, and drops duplicates. */
    static CertifiedKey ordered(PrivateKey key, X509Certificate own, List<X509Certificate> certificates) throws CertificateException {
        Set<X509Certificate> remaining = new LinkedHashSet<>(certificates);
        remaining.remove(own);
        List<X509Certificate> chain = new ArrayList<>(List.of(own));
        while (!remaining.isEmpty()) {
            X509Certificate last = chain.get(chain.size() - 1);
            // An authority may have several certificates. Its self-signed one can only precede a cross-signed one, which leads to another name.
            X509Certificate issuer = remaining.stream().filter(each -> namesAsIssuer(last, each))
                    .max(Comparator.comparing((X509Certificate each) -> isSignedBy(last, each)).thenComparing(each -> namesAsIssuer(each, each)))
                    .orElseThrow(() -> new CertificateException("its certificates are not a chain: " + subject(remaining.iterator().next())
                            + " is not among the issuers of " + subject(own) + ". Remove it, or add the missing intermediate certificate"));
            remaining.remove(issuer);
            chain.add(issuer);
        }
        return new CertifiedKey(key, List.copyOf(chain));
    }

    private static boolean namesAsIssuer(X509Certificate certificate, X509Certificate issuer) {
        return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Checks that the certificate was issued for this key. */
    public static void requireMatch(PrivateKey key, X509Certificate certificate) throws KeyException {
        if (!matches(key, certificate)) {
            throw mismatch(certificate);
        }
    }

    static KeyException mismatch(X509Certificate certificate) {
        return new KeyException("the private key does not match the certificate " + subject(certificate));
    }

    static boolean matches(PrivateKey key, X509Certificate certificate) {
        PublicKey certified = certificate.getPublicKey();
        return key instanceof RSAKey rsa ? certified instanceof RSAKey other && rsa.getModulus().equals(other.getModulus())
                : key.getAlgorithm().equals(certified.getAlgorithm()) && verifies(key, certified);
    }

    private static boolean verifies(PrivateKey key, PublicKey certified) {
        try {
            Signature signature = Signature.getInstance(switch (key.getAlgorithm()) {
                case "EC" -> "SHA256withECDSA";
                case "DSA" -> "SHA256withDSA";
                default -> key.getAlgorithm();
            });
            signature.initSign(key);
            signature.update(certified.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(certified);
            signature.update(certified.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException | IllegalArgumentException e) { // the curves differ
            return false;
        }
    }

    private static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "CertifiedKey[" + subject(chain.get(0)) + "]";
    }
}
