package org.milena.records.content;

import jakarta.json.JsonException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.milena.broker.api.ExternalRegistrySettings;

/**
 * Sends GET requests to the instances of an external registry, starting with the one that responded last. It follows no redirect, so the
 * credentials reach only the configured URLs.
 */
final class RegistryHttp implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_RESPONSE_BYTES = 4 << 20;

    private final ExternalRegistrySettings settings;
    private final ThreadPoolExecutor threads;
    private HttpClient client;
    private volatile int preferred;

    private record Response(int status, String body) {
    }

    RegistryHttp(ExternalRegistrySettings settings, ThreadFactory threads) {
        this.settings = settings;
        this.threads = new ThreadPoolExecutor(0, 4, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), threads,
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    /**
     * Returns the members of the JSON response.
     *
     * @param what names the requested schema in messages
     */
    Map<?, ?> get(String path, String what) throws RegistryException {
        List<String> failures = new ArrayList<>();
        boolean responded = false;
        int first = preferred;
        for (int i = 0; i < settings.urls().size(); i++) {
            int index = (first + i) % settings.urls().size();
            String url = settings.urls().get(index).replaceAll("/+$", "");
            try {
                Response response = send(url, path);
                if (response.status() < 500) {
                    preferred = index;
                    return members(response, what);
                }
                responded = true;
                failures.add("The schema registry at " + url + " returned HTTP " + response.status() + " for " + what);
            } catch (IOException e) {
                failures.add("The schema registry at " + url + " is not reachable (" + e.getMessage() + ")");
            }
        }
        throw responded ? RegistryException.failed(String.join(". ", failures), null) : RegistryException.unavailable(String.join(". ", failures));
    }

    private Map<?, ?> members(Response response, String what) throws RegistryException {
        if (response.status() == 404) {
            throw RegistryException.unknown("The schema registry has no " + what);
        }
        if (response.status() == 401) {
            throw RegistryException.unavailable("The schema registry " + (settings.authorization() == null ? "requires a login. Set"
                    : "refused the login. Check") + " milena.schema.registry.basic.auth.user.info or milena.schema.registry.bearer.auth.token");
        }
        if (response.status() != 200) {
            throw RegistryException.failed("The schema registry returned HTTP " + response.status() + " for " + what, null);
        }
        try {
            if (JsonText.parse(response.body()) instanceof Map<?, ?> members && members.get("schema") instanceof String) {
                return members;
            }
        } catch (JsonException e) {
            throw RegistryException.failed("The schema registry returned invalid JSON for " + what, e);
        }
        throw RegistryException.failed("The schema registry's response contains no schema", null);
    }

    private Response send(String url, String path) throws IOException, RegistryException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address(url, path)).timeout(TIMEOUT)
                .header("Accept", "application/vnd.schemaregistry.v1+json, application/json");
        if (settings.authorization() != null) {
            request.header("Authorization", settings.authorization());
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> response = client().sendAsync(request.build(),
                HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> add(body, bytes))));
        try {
            return new Response(response.get(2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).statusCode(), body.toString(StandardCharsets.UTF_8));
        } catch (TimeoutException e) {
            response.cancel(true);
            throw new IOException("timed out", e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(cause instanceof HttpTimeoutException ? "timed out"
                    : cause instanceof ConnectException ? "no connection" : cause.getMessage(), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response.cancel(true);
            throw RegistryException.failed("The request to the schema registry was interrupted", e);
        }
    }

    /** The broker's check of the config accepts more than Java's HTTP client, for example a host name with an underscore. */
    private static URI address(String url, String path) throws IOException {
        String expected = "the URL must look like http://registry:8081, without underscores in the host name";
        try {
            URI address = new URI(url + path);
            if (address.getHost() == null || !"http".equals(address.getScheme()) && !"https".equals(address.getScheme())) {
                throw new IOException(expected);
            }
            return address;
        } catch (URISyntaxException e) {
            throw new IOException(expected, e);
        }
    }

    private static void add(ByteArrayOutputStream body, byte[] bytes) {
        if (body.size() + bytes.length > MAX_RESPONSE_BYTES) {
            throw new IllegalStateException("its response is longer than " + MAX_RESPONSE_BYTES + " bytes");
        }
        body.writeBytes(bytes);
    }

    private synchronized HttpClient client() throws IOException {
        if (threads.isShutdown()) {
            throw new IOException("the console is stopping");
        }
        if (client == null) {
            client = HttpClient.newBuilder().connectTimeout(TIMEOUT).followRedirects(HttpClient.Redirect.NEVER).executor(threads).build();
        }
        return client;
    }

    /** Its threads end within a second. */
    @Override
    public synchronized void close() {
        client = null;
        threads.shutdown();
    }
}
