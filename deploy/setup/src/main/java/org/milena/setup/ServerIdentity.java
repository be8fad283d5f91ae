package org.milena.setup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.milena.protocol.tls.CertifiedKey;

/**
 * A key and certificate chain that has passed the checks that a client makes.
 *
 * @param presented what the listeners send: the chain without its root
 * @param roots     what clients and the other brokers trust, beginning with the root of this chain
 */
record ServerIdentity(CertifiedKey presented, List<X509Certificate> roots) {

    /** Java's keystores require a password. It is no secret: the permissions of the file protect the key. */
    static final String STORE_PASSWORD = "changeit";

    /** @param authorities further roots to trust, and intermediate certificates that the chain may lack */
    static ServerIdentity verify(CertifiedKey given, List<X509Certificate> authorities, List<Host> hosts, Instant now)
            throws GeneralSecurityException {
        X509Certificate own = given.chain().get(0);
        requireCurrent(own, now);
        if (!Set.of("RSA", "EC").contains(given.key().getAlgorithm())) {
            throw new SetupException("The key's algorithm is " + given.key().getAlgorithm() + ", which browsers do not accept. Use RSA or EC.");
        }
        List<Host> certified = Host.namedBy(own);
        for (Host host : hosts) {
            if (!host.isAmong(certified)) {
                throw new SetupException(describe(own) + " does not name " + host + ", so clients would reject it. " + (certified.isEmpty()
                        ? "It has no subject alternative names. Get a certificate that has them."
                        : "It names " + certified + ". Choose among these with --host, or get another certificate."));
            }
        }
        List<X509Certificate> path = pathToRoot(own, Stream.of(authorities, given.chain(), jvmRoots()).flatMap(List::stream).toList());
        path.forEach(certificate -> requireCurrent(certificate, now));
        X509Certificate root = path.get(path.size() - 1);
        List<X509Certificate> chain = path.subList(0, Math.max(1, path.size() - 1));
        requireAccepted(chain, root, now);
        return new ServerIdentity(new CertifiedKey(given.key(), chain),
                Stream.concat(Stream.of(root), authorities.stream().filter(ServerIdentity::isRoot)).distinct().toList());
    }

    static void requireCurrent(X509Certificate certificate, Instant now) {
        if (now.isAfter(certificate.getNotAfter().toInstant())) {
            throw new SetupException(describe(certificate) + " expired at " + certificate.getNotAfter().toInstant()
                    + ". Give a current one with --cert, or use --renew for a generated broker certificate.");
        }
        if (now.isBefore(certificate.getNotBefore().toInstant())) {
            throw new SetupException(describe(certificate) + " is not valid before " + certificate.getNotBefore().toInstant()
                    + ". Check this machine's clock.");
        }
    }

    /** Ends at a self-signed certificate, because OpenSSL's clients trust no other. A root is preferred to its cross-signed copy. */
    private static List<X509Certificate> pathToRoot(X509Certificate own, List<X509Certificate> candidates) {
        List<X509Certificate> path = new ArrayList<>(List.of(own));
        while (!isRoot(path.get(path.size() - 1))) {
            X509Certificate last = path.get(path.size() - 1);
            path.add(candidates.stream().filter(each -> !path.contains(each) && isIssuedBy(last, each))
                    .max(Comparator.comparing(ServerIdentity::isRoot).thenComparing(X509Certificate::getNotAfter))
                    .orElseThrow(() -> new SetupException(describe(last) + " was issued by " + last.getIssuerX500Principal().getName()
                            + ", whose certificate is missing. Give the root and intermediate certificates with --ca.")));
        }
        return path;
    }

    private static boolean isRoot(X509Certificate certificate) {
        return isIssuedBy(certificate, certificate);
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Finds a wrong key usage, a weak algorithm, and an issuer that is not a CA. */
    private static void requireAccepted(List<X509Certificate> chain, X509Certificate root, Instant now) throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(Set.of(new TrustAnchor(root, null)), null);
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(now));
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        try {
            // UNKNOWN is the JDK's name for the key exchange of TLS 1.3.
            ((X509TrustManager) factory.getTrustManagers()[0]).checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        } catch (CertificateException e) {
            throw new SetupException(describe(chain.get(0)) + " would be rejected by clients: " + e.getMessage() + ".");
        }
    }

    private static List<X509Certificate> jvmRoots() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
    }

    private static String describe(X509Certificate certificate) {
        return "The certificate " + certificate.getSubjectX500Principal().getName();
    }

    X509Certificate certificate() {
        return presented.chain().get(0);
    }

    /** For WildFly, which reads no PEM. */
    byte[] keystore() throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        store.setKeyEntry("milena", presented.key(), STORE_PASSWORD.toCharArray(), presented.chain().toArray(X509Certificate[]::new));
        return bytes(store);
    }

    /** The roots together with those of the JVM, which single sign-on and connectors still need. */
    byte[] truststore() throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (X509Certificate root : Stream.concat(roots.stream(), jvmRoots().stream()).toList()) {
            store.setCertificateEntry("ca-" + store.size(), root);
        }
        return bytes(store);
    }

    /** JKS, because its certificates can be read without the password. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static byte[] bytes(KeyStore store) throws GeneralSecurityException, IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, STORE_PASSWORD.toCharArray());
        return out.toByteArray();
    }
}
