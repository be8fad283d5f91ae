package org.milena.common.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** TLS contexts that recognize a server by its certificate itself or by a private issuer, instead of by the JVM's truststore alone. */
public final class ServerTrust extends X509ExtendedTrustManager {

    private final Predicate<X509Certificate> pinned;
    /** Verifies the certificates that are not pinned; null to refuse them. */
    private final X509ExtendedTrustManager others;

    private ServerTrust(Predicate<X509Certificate> pinned, X509ExtendedTrustManager others) {
        this.pinned = pinned;
        this.others = others;
    }

    /** Trusts a server only if its own certificate passes the test. */
    public static SSLContext pinned(Predicate<X509Certificate> pinned) {
        return new ServerTrust(pinned, null).context();
    }

    /** Trusts a server that presents one of these certificates, and verifies any other by the JVM's truststore and its host name. */
    public static SSLContext pinnedOrDefault(String pem) throws GeneralSecurityException {
        Collection<? extends Certificate> certificates =
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
        TrustManagerFactory jvm = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        jvm.init((KeyStore) null);
        return new ServerTrust(certificates::contains, (X509ExtendedTrustManager) jvm.getTrustManagers()[0]).context();
    }

    /** Trusts only these issuers, and verifies the host name as usual. */
    public static SSLContext issuedBy(byte[] pem) throws GeneralSecurityException, IOException {
        KeyStore issuers = KeyStore.getInstance("PKCS12");
        issuers.load(null, null);
        for (Certificate issuer : CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
            issuers.setCertificateEntry("issuer-" + issuers.size(), issuer);
        }
        if (issuers.size() == 0) {
            throw new CertificateException("No certificate found");
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(issuers);
        return new ServerTrust(certificate -> false, (X509ExtendedTrustManager) factory.getTrustManagers()[0]).context();
    }

    private SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {this}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM does not support TLS", e);
        }
    }

    private X509ExtendedTrustManager verifierOf(X509Certificate unpinned) throws CertificateException {
        if (others == null) {
            throw new CertificateException("The certificate of " + unpinned.getSubjectX500Principal() + " is not that of the expected server");
        }
        return others;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (!pinned.test(chain[0])) {
            verifierOf(chain[0]).checkServerTrusted(chain, authType);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        if (!pinned.test(chain[0])) {
            verifierOf(chain[0]).checkServerTrusted(chain, authType, socket);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        if (!pinned.test(chain[0])) {
            verifierOf(chain[0]).checkServerTrusted(chain, authType, engine);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("Only servers are verified");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
