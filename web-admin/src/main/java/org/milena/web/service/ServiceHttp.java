package org.milena.web.service;

import jakarta.annotation.PreDestroy;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.milena.broker.api.service.Services;

/**
 * Sends requests to the services, and limits their duration, their number and the size of a response. It follows no redirect. The JDK's client is
 * created on first use; its one thread ends when the client is collected after undeployment. Thread-safe.
 */
@ApplicationScoped
public class ServiceHttp {

    static final int MAX_RESPONSE_BYTES = 16 << 20;
    /** For each service. It leaves most of the server's request threads to other pages while a service hangs. */
    static final int MAX_CONCURRENT_REQUESTS = 12;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private final Map<Service, Semaphore> permits =
            Map.of(Service.CONNECT, new Semaphore(MAX_CONCURRENT_REQUESTS), Service.SQL, new Semaphore(MAX_CONCURRENT_REQUESTS));
    /** The clients for HTTPS to this server. Weak, because their TLS contexts belong to the services, which can be undeployed. */
    private final Map<Service, WeakReference<HttpClient>> localClients = new EnumMap<>(Service.class);
    private HttpClient client;

    @EJB
    private Services services;

    /**
     * @param body JSON, or null
     * @throws IOException with a short cause as its message
     */
    ServiceResponse send(Service service, String method, String url, String authorization, String body, Duration timeout) throws IOException {
        HttpRequest.Builder request;
        try {
            request = HttpRequest.newBuilder(URI.create(url));
        } catch (IllegalArgumentException e) {
            throw new IOException("the URL is not valid", e);
        }
        request.timeout(timeout).header("Authorization", authorization).header("Accept", "application/json");
        if (body == null) {
            request.method(method, HttpRequest.BodyPublishers.noBody());
        } else {
            request.header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(body));
        }
        if (!permits.get(service).tryAcquire()) {
            throw new IOException(MAX_CONCURRENT_REQUESTS + " other requests are waiting for it");
        }
        try {
            return exchange(service, request.build(), timeout);
        } finally {
            permits.get(service).release();
        }
    }

    private ServiceResponse exchange(Service service, HttpRequest request, Duration timeout) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> response = clientFor(service, request.uri()).sendAsync(request,
                HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> add(body, bytes))));
        String late = "no response within " + timeout.toSeconds() + " s";
        try {
            return new ServiceResponse(response.get(timeout.toMillis(), TimeUnit.MILLISECONDS).statusCode(), body.toString(StandardCharsets.UTF_8));
        } catch (TimeoutException e) {
            throw new IOException(late, e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(cause instanceof HttpTimeoutException ? late
                    : cause instanceof ConnectException ? "no connection" : cause.getMessage(), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the request was interrupted", e);
        } finally {
            response.cancel(true);
        }
    }

    private static void add(ByteArrayOutputStream body, byte[] bytes) {
        if (body.size() + bytes.length > MAX_RESPONSE_BYTES) {
            throw new IllegalStateException("its response is larger than " + (MAX_RESPONSE_BYTES >> 20) + " MiB");
        }
        body.writeBytes(bytes);
    }

    private HttpClient clientFor(Service service, URI url) {
        Optional<SSLContext> tls = "https".equals(url.getScheme()) ? services.tls(service.id(), url) : Optional.empty();
        return tls.map(context -> localClient(service, context)).orElseGet(this::client);
    }

    private synchronized HttpClient localClient(Service service, SSLContext tls) {
        HttpClient local = localClients.containsKey(service) ? localClients.get(service).get() : null;
        if (local == null || local.sslContext() != tls) {
            local = builder().sslContext(tls).build();
            localClients.put(service, new WeakReference<>(local));
        }
        return local;
    }

    private synchronized HttpClient client() {
        if (client == null) {
            client = builder().build();
        }
        return client;
    }

    /** Without an executor of its own, a client would start a pool of threads. */
    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT).executor(Runnable::run);
    }

    @PreDestroy
    synchronized void close() {
        client = null;
    }
}
