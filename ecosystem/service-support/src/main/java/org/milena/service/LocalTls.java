package org.milena.service;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.milena.common.http.ServerTrust;

/**
 * The TLS set-up of all HTTPS requests that this application server sends to itself. Its certificate is rarely in the JVM's truststore, and rarely
 * names the address that it listens on, so clients pin the certificate that a {@link CertificateProbe} has proven. Any other server is left to the
 * usual verification. Static, because Connect creates converters from their configs alone; each WAR has its own copy. Thread-safe.
 */
public final class LocalTls {

    private static final long MAX_EXPORT_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Map<InetSocketAddress, Pin> PINS = new ConcurrentHashMap<>();
    private static volatile CertificateProbe probe;

    private LocalTls() {
    }

    static void use(CertificateProbe installed) {
        probe = installed;
        PINS.clear();
    }

    /** A context that trusts only this server's current certificate; empty unless the URL is an HTTPS listener of this server. May block. */
    public static Optional<SSLContext> context(URI url) {
        return pin(url).map(pin -> pin.context);
    }

    /** Like {@link #context}, but the certificate in PEM form, for another process. */
    public static Optional<String> certificate(URI url) {
        return pin(url).map(Pin::export);
    }

    private static Optional<Pin> pin(URI url) {
        if (probe == null || !"https".equals(url.getScheme()) || url.getHost() == null) {
            return Optional.empty();
        }
        InetSocketAddress address = new InetSocketAddress(url.getHost(), url.getPort() < 0 ? 443 : url.getPort());
        if (!PINS.containsKey(address) && isOnThisMachine(address.getAddress())) {
            probe.certificateAt(address).ifPresent(certificate -> PINS.putIfAbsent(address, new Pin(address, certificate)));
        }
        return Optional.ofNullable(PINS.get(address));
    }

    private static boolean isOnThisMachine(InetAddress address) {
        try {
            return address != null && (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null);
        } catch (SocketException e) {
            return false;
        }
    }

    /** The certificate of one listener. Another one, as after a renewal, is accepted only when it has been proven too. */
    private static final class Pin {

        private final InetSocketAddress address;
        private final SSLContext context = ServerTrust.pinned(this::matches);
        private volatile X509Certificate certificate;
        private volatile long probedAt = System.nanoTime();

        Pin(InetSocketAddress address, X509Certificate certificate) {
            this.address = address;
            this.certificate = certificate;
        }

        private boolean matches(X509Certificate presented) {
            return presented.equals(certificate) || presented.equals(refresh());
        }

        private X509Certificate refresh() {
            probedAt = System.nanoTime();
            probe.certificateAt(address).ifPresent(proven -> certificate = proven);
            return certificate;
        }

        String export() {
            try {
                byte[] encoded = (System.nanoTime() - probedAt > MAX_EXPORT_AGE_NANOS ? refresh() : certificate).getEncoded();
                return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(encoded) + "\n-----END CERTIFICATE-----\n";
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("The application server's certificate cannot be encoded", e);
            }
        }
    }
}
