package org.milena.registry.rest;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;
import org.milena.broker.api.operation.Caller;

/**
 * The REST API for connectors in the same server, as a function of JDK types, since deployments share no other classes. It takes a path with its
 * query and the JSON to POST, or null to GET, and returns the status and the JSON. Like the broker, it trusts the server's applications.
 */
public final class LocalApi implements BiFunction<String, String, Map.Entry<Integer, String>> {

    private static final Caller APPLICATION = new Caller("(application)", Caller.Origin.APPLICATION, null);

    private final RegistryApi api;

    public LocalApi(RegistryApi api) {
        this.api = api;
    }

    /** Runs with Milena's class loader, so that the parsers neither find nor retain the application's classes. */
    @Override
    public Map.Entry<Integer, String> apply(String pathAndQuery, String body) {
        String[] parts = pathAndQuery.split("\\?", 2);
        Request request = new Request(APPLICATION, body == null ? "GET" : "POST", parts[0], parts.length > 1 ? parts[1] : null, null,
                new ByteArrayInputStream(body == null ? new byte[0] : body.getBytes(StandardCharsets.UTF_8)));
        Thread thread = Thread.currentThread();
        ClassLoader callers = thread.getContextClassLoader();
        thread.setContextClassLoader(LocalApi.class.getClassLoader());
        try {
            Response response = api.handle(request);
            return Map.entry(response.status(), new String(response.body(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            thread.setContextClassLoader(callers);
        }
    }
}
