package org.milena.common.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends an HTTP/1.1 request on the caller's thread, over a connection of its own. No socket or thread outlasts the request, so an undeployment has
 * nothing to release. Decision 59 explains why it uses neither of the JDK's clients.
 *
 * <ul>
 *   <li>HTTPS verifies the certificate and the host name, by the request's TLS context or else the JVM's.
 *       Only {@link ServerTrust} and the request's TLS options can waive the name.
 *   <li>A request is sent once. A redirect or an authentication challenge is returned to the caller, so credentials reach only the URL given.
 *   <li>{@link HttpLimits} bound the time and the size. An interrupt ends the wait for a response, and the thread stays interrupted.
 *   <li>The JVM's proxy settings apply.
 * </ul>
 */
public final class HttpSender {

    private HttpSender() {
    }

    /** @throws IOException if there is no complete response; the message is a short cause, for use within the caller's own message */
    public static HttpResponse send(HttpRequest request, HttpLimits limits) throws IOException {
        return send(request, limits, proxies(request));
    }

    static List<Proxy> proxies(HttpRequest request) {
        ProxySelector selector = ProxySelector.getDefault();
        List<Proxy> proxies = selector == null ? List.of() : selector.select(request.target().origin());
        return proxies.isEmpty() ? List.of(Proxy.NO_PROXY) : proxies;
    }

    /** Uses no proxy, for a server that is part of the same cluster. */
    public static HttpResponse sendDirect(HttpRequest request, HttpLimits limits) throws IOException {
        return send(request, limits, List.of(Proxy.NO_PROXY));
    }

    static HttpResponse send(HttpRequest request, HttpLimits limits, List<Proxy> proxies) throws IOException {
        long startNanos = System.nanoTime();
        return connect(request, limits, proxies, startNanos, closer -> { }).exchange(request, limits, startNanos, false);
    }

    /** Uses the first of the proxies that accepts a connection. */
    static HttpConnection connect(HttpRequest request, HttpLimits limits, List<Proxy> proxies, long startNanos, Consumer<Runnable> closers)
            throws IOException {
        for (int i = 0; ; i++) {
            try {
                return new HttpConnection(request, proxies.get(i), limits, startNanos, closers);
            } catch (ConnectException e) {
                if (i == proxies.size() - 1) {
                    throw e;
                }
            }
        }
    }
}
