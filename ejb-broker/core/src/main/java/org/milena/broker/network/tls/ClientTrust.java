package org.milena.broker.network.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificates that a service trusts when it connects to a listener: those that the listener presents, those of its truststore, and the
 * JVM's public authorities that have issued one of them. The other brokers' certificates are covered if they have the same authority.
 */
final class ClientTrust {

    private static final int LINE_LENGTH = 64;

    private ClientTrust() {
    }

    /** @param truststore null if the listener has none */
    static String pem(List<X509Certificate> presented, TrustManagerFactory truststore) {
        try {
            Set<X509Certificate> trusted = new LinkedHashSet<>(presented);
            if (truststore != null) {
                issuers(truststore).forEach(trusted::add);
            }
            TrustManagerFactory ofJvm = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            ofJvm.init((KeyStore) null);
            issuers(ofJvm).filter(issuer -> presented.stream().anyMatch(own -> own.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())))
                    .forEach(trusted::add);
            StringBuilder pem = new StringBuilder();
            Base64.Encoder lines = Base64.getMimeEncoder(LINE_LENGTH, "\n".getBytes(StandardCharsets.US_ASCII));
            for (X509Certificate certificate : trusted) {
                pem.append("-----BEGIN CERTIFICATE-----\n").append(lines.encodeToString(certificate.getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
            return pem.toString();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The listener's certificates cannot be exported", e);
        }
    }

    private static Stream<X509Certificate> issuers(TrustManagerFactory factory) {
        return Arrays.stream(factory.getTrustManagers()).filter(X509TrustManager.class::isInstance)
                .flatMap(manager -> Arrays.stream(((X509TrustManager) manager).getAcceptedIssuers()));
    }
}
