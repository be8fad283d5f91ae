package org.milena.connect.migration;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.milena.common.http.HttpResponse;
import org.milena.common.retry.Backoff;
import org.milena.schema.client.RegistryTransport;

/** Reads the source's registry for one import. It sends no request twice, and waits while the registry limits the rate. */
final class SourceTransport implements RegistryTransport {

    private static final Backoff BACKOFF = new Backoff(250, 5000);
    private static final int MAX_RETRIES = 20;
    private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

    private final RegistryTransport registry;
    private final LongConsumer sleep;
    private final Map<String, HttpResponse> responses = new ConcurrentHashMap<>();

    /** @param sleep takes milliseconds */
    SourceTransport(RegistryTransport registry, LongConsumer sleep) {
        this.registry = registry;
        this.sleep = sleep;
    }

    @Override
    public HttpResponse send(String method, String path, String body) throws IOException {
        if (!method.equals("GET")) {
            throw new IllegalArgumentException("A migration only reads the source's registry, and cannot send " + method + " " + path);
        }
        HttpResponse response = responses.get(path);
        if (response == null) {
            response = registry.send(method, path, body);
            for (int retries = 0; TEMPORARY.contains(response.status()) && retries < MAX_RETRIES; retries++) {
                sleep.accept(BACKOFF.delayMs(retries));
                response = registry.send(method, path, body);
            }
            if (!path.startsWith(SchemaListing.ROUTE)) { // large, and read only once
                responses.put(path, response);
            }
        }
        return response;
    }

    /** Keeps only the configs and modes, which no route lists in bulk. */
    void forgetSchemas() {
        responses.keySet().removeIf(path -> !path.startsWith("/config") && !path.startsWith("/mode"));
    }

    @Override
    public String toString() {
        return registry.toString();
    }
}
