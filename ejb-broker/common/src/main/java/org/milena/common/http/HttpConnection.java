package org.milena.common.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** One connection to a server, directly or through a proxy. It closes itself unless it can serve another request. Not thread-safe. */
final class HttpConnection {

    private static final System.Logger LOG = System.getLogger(HttpConnection.class.getName());
    /** Firewalls drop idle connections without notice. */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Some proxies never send 100 Continue. */
    private static final Duration CONTINUE_TIMEOUT = Duration.ofSeconds(3);

    private final URI origin;
    private final SSLContext tls;
    private final UnaryOperator<SSLParameters> tlsOptions;
    /** Plain HTTP is handed to an HTTP proxy. HTTPS passes it in a tunnel. */
    private final boolean toProxy;
    private final TimedSocket tcp;
    private final Socket socket;
    private long idleSinceNanos;

    /** @param closers receives what closes the socket from another thread, before it connects */
    HttpConnection(HttpRequest request, Proxy proxy, HttpLimits limits, long startNanos, Consumer<Runnable> closers) throws IOException {
        Target target = request.target();
        origin = target.origin();
        tls = request.tls();
        tlsOptions = request.tlsOptions();
        toProxy = proxy.type() == Proxy.Type.HTTP && !target.isHttps();
        tcp = new TimedSocket(proxy.type() == Proxy.Type.SOCKS ? proxy : Proxy.NO_PROXY);
        tcp.limit(limits, startNanos);
        closers.accept(this::close);
        try {
            connect(target, proxy, limits);
            socket = target.isHttps() ? handshake(target) : tcp;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void connect(Target target, Proxy proxy, HttpLimits limits) throws IOException {
        boolean direct = proxy.type() == Proxy.Type.DIRECT;
        InetSocketAddress address = proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress via
                ? new InetSocketAddress(via.getHostString(), via.getPort()) : new InetSocketAddress(target.host(), target.port());
        long timeoutNanos = Math.min(limits.connectTimeout().toNanos(), tcp.remainingNanos());
        int timeoutMs = (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + 1);
        try {
            tcp.connect(address, timeoutMs);
            tcp.setTcpNoDelay(true);
            if (proxy.type() == Proxy.Type.HTTP && target.isHttps()) {
                openTunnel(target);
            }
        } catch (IOException e) {
            String reason = (e instanceof UnknownHostException ? "unknown host " : "") + e.getMessage();
            ConnectException failure = new ConnectException("no connection" + (direct ? "" : " through the proxy " + proxy) + ": " + reason);
            failure.initCause(e);
            throw failure;
        }
    }

    private void openTunnel(Target target) throws IOException {
        String server = (target.host().contains(":") ? "[" + target.host() + "]" : target.host()) + ":" + target.port();
        tcp.getOutputStream().write(("CONNECT " + server + " HTTP/1.1\r\nHost: " + server + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        HttpResponse response = new ResponseReader(tcp.getInputStream(), 0).read(false);
        if (!response.isSuccess()) {
            throw new IOException("it returned HTTP " + response.status());
        }
    }

    private Socket handshake(Target target) throws IOException {
        SSLContext context;
        try {
            context = tls == null ? SSLContext.getDefault() : tls;
        } catch (NoSuchAlgorithmException e) {
            throw new SSLException("the JVM's keystore or truststore cannot be used: " + e.getCause(), e);
        }
        SSLSocket secured = (SSLSocket) context.getSocketFactory().createSocket(tcp, target.host(), target.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        restriction("https.protocols").ifPresent(parameters::setProtocols);
        restriction("https.cipherSuites").ifPresent(parameters::setCipherSuites);
        try {
            secured.setSSLParameters(tlsOptions.apply(parameters));
        } catch (IllegalArgumentException e) {
            throw new SSLException("the system property https.protocols or https.cipherSuites is not valid: " + e.getMessage(), e);
        }
        secured.startHandshake();
        return secured;
    }

    private static Optional<String[]> restriction(String property) {
        return Optional.of(System.getProperty(property, "").strip()).filter(list -> !list.isEmpty()).map(list -> list.split("\\s*,\\s*"));
    }

    HttpResponse exchange(HttpRequest request, HttpLimits limits, long startNanos, boolean keepAlive) throws IOException {
        tcp.limit(limits, startNanos);
        byte[] bytes = request.encode(toProxy, keepAlive);
        Thread watchdog = null;
        boolean reusable = false;
        try {
            if (bytes.length > tcp.getSendBufferSize() / 2) {
                watchdog = closeAfter(tcp.remainingNanos());
            }
            socket.getOutputStream().write(bytes);
            ResponseReader reader = new ResponseReader(new BufferedInputStream(socket.getInputStream()), limits.maxBodyBytes());
            HttpResponse response = reader.read(!request.method().equals("HEAD"));
            reusable = keepAlive && reader.leavesConnectionUsable();
            idleSinceNanos = System.nanoTime();
            if (!reusable) {
                endOutput();
            }
            return response;
        } catch (SocketException | SSLException e) {
            tcp.remainingNanos(); // reports a timeout if the watchdog has closed the socket
            throw e;
        } finally {
            if (watchdog != null) {
                watchdog.interrupt();
            }
            if (!reusable) {
                close();
            }
        }
    }

    /** @param awaitsContinue whether the request has the header {@code Expect: 100-continue} */
    BinaryResponse exchange(HttpRequest request, Transfer transfer, HttpLimits limits, boolean awaitsContinue) throws IOException {
        long startNanos = System.nanoTime();
        tcp.limit(limits, startNanos);
        boolean reusable = false;
        try {
            InputStream in = new BufferedInputStream(new ReportingStream(socket.getInputStream(), transfer));
            ResponseReader reader = new ResponseReader(in, limits.maxBodyBytes());
            socket.getOutputStream().write(request.encodeHead(toProxy, true, transfer.bodyLength()));
            boolean refused = awaitsContinue && respondsEarly(in, limits, startNanos) && reader.readHead() >= 200;
            if (!refused && transfer.bodyLength() > 0) {
                try {
                    transfer.writeBody(socket.getOutputStream());
                } catch (SocketException | SSLException e) {
                    return refusal(reader, e);
                }
            }
            BinaryResponse response = reader.readBinary(!request.method().equals("HEAD"));
            // A server that returns an error may not have read the body, and would take it for the next request.
            reusable = !refused && (transfer.bodyLength() == 0 || response.status() < 300) && reader.leavesConnectionUsable();
            idleSinceNanos = System.nanoTime();
            return response;
        } finally {
            if (!reusable) {
                close();
            }
        }
    }

    /** A server that stops reading a body may have sent its reason before it closed the connection. */
    private static BinaryResponse refusal(ResponseReader reader, IOException writeFailure) throws IOException {
        try {
            BinaryResponse response = reader.readBinary(true);
            if (response.status() >= 300) {
                return response;
            }
        } catch (IOException e) {
            writeFailure.addSuppressed(e);
        }
        throw writeFailure;
    }

    private boolean respondsEarly(InputStream in, HttpLimits limits, long startNanos) throws IOException {
        tcp.limit(new HttpLimits(Duration.ZERO, CONTINUE_TIMEOUT, 0), System.nanoTime());
        try {
            in.mark(1);
            boolean ended = in.read() < 0;
            if (ended) {
                throw new SocketException("the server closed the connection without a response");
            }
            in.reset();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } finally {
            tcp.limit(limits, startNanos);
        }
    }

    /** A write has no timeout, and blocks if the request exceeds the socket's buffer and the server does not read. Only another thread can end it. */
    private Thread closeAfter(long nanos) {
        Thread watchdog = new Thread(() -> {
            try {
                Thread.sleep(TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
                close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the request has ended in time
            }
        }, "milena-http-timeout");
        watchdog.setDaemon(true);
        watchdog.start();
        return watchdog;
    }

    /** Sends TLS's close_notify. Closing the TLS socket instead could wait for the server's. */
    private void endOutput() {
        try {
            socket.shutdownOutput();
        } catch (IOException e) {
            LOG.log(Level.TRACE, origin + " has closed the connection first", e);
        }
    }

    boolean isOpen() {
        return !tcp.isClosed();
    }

    boolean canServe(HttpRequest request) {
        return origin.equals(request.target().origin()) && tls == request.tls() && tlsOptions == request.tlsOptions()
                && System.nanoTime() - idleSinceNanos < MAX_IDLE_NANOS;
    }

    void close() {
        try {
            tcp.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The connection to " + origin + " cannot be closed", e);
        }
    }
}
