package org.milena.service;

import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.utils.Utils;
import org.milena.common.http.ServerTrust;

/**
 * Finds out which certificate this application server presents, for which Jakarta EE has no API. It sends a request without credentials, and
 * believes the certificate only if this deployment receives that request from the very socket that sent it. The TLS session then ends in this JVM:
 * another process on the port would either not pass the request on, or would do so from another socket. Thread-safe.
 */
final class CertificateProbe implements ServletRequestListener {

    static final String HEADER = "Milena-Probe";

    private static final int TIMEOUT_MS = 20_000;
    private static final System.Logger LOG = System.getLogger(CertificateProbe.class.getName());

    private final String path;
    /** The local address of each probe that has not arrived yet, by its random id. */
    private final Map<String, SocketAddress> pending = new ConcurrentHashMap<>();

    CertificateProbe(String contextPath) {
        path = contextPath + "/service/status";
    }

    /** Empty unless this application server is proven to listen at the address. */
    Optional<X509Certificate> certificateAt(InetSocketAddress address) {
        String id = UUID.randomUUID().toString();
        try (Socket plain = new Socket(Proxy.NO_PROXY)) {
            plain.connect(address, TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            pending.put(id, plain.getLocalSocketAddress());
            // The certificate is judged below, by where the request arrives. The response is not used.
            SSLSocketFactory sockets = ServerTrust.pinned(presented -> true).getSocketFactory();
            try (SSLSocket socket = (SSLSocket) sockets.createSocket(plain, address.getHostString(), address.getPort(), true)) {
                socket.getOutputStream().write(("HEAD " + path + " HTTP/1.1\r\nHost: "
                        + Utils.formatAddress(address.getHostString(), address.getPort()) + "\r\n" + HEADER + ": " + id
                        + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                boolean arrived = socket.getInputStream().read() >= 0 && !pending.containsKey(id);
                return arrived ? Optional.of((X509Certificate) socket.getSession().getPeerCertificates()[0]) : Optional.empty();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, address + " is not recognized as this application server", e);
            return Optional.empty();
        } finally {
            pending.remove(id);
        }
    }

    @Override
    public void requestInitialized(ServletRequestEvent event) {
        if (!pending.isEmpty() && event.getServletRequest() instanceof HttpServletRequest request && request.getHeader(HEADER) != null
                && !isForwarded(request)) {
            arrived(request.getHeader(HEADER), new InetSocketAddress(request.getRemoteAddr(), request.getRemotePort()));
        }
    }

    /** A server behind a proxy takes the client's address from such headers. A probe has none. */
    private static boolean isForwarded(HttpServletRequest request) {
        return Collections.list(request.getHeaderNames()).stream().anyMatch(name -> name.toLowerCase(Locale.ROOT).contains("forwarded"));
    }

    void arrived(String id, InetSocketAddress from) {
        pending.remove(id, from);
    }
}
