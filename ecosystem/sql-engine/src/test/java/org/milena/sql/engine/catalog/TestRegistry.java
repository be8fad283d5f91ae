package org.milena.sql.engine.catalog;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.registry.Registry;
import org.milena.registry.rest.RegistryApi;
import org.milena.registry.rest.Request;
import org.milena.registry.rest.Response;
import org.milena.schema.client.HttpRegistry;
import org.milena.schema.client.RegistryClient;
import org.milena.testing.Wait;

/** Serves an embedded broker's schema registry over HTTP. Every request is the administrator's. */
public final class TestRegistry implements AutoCloseable {

    private static final Caller ADMINISTRATOR = new Caller("anna", Caller.Origin.REST, "127.0.0.1");

    private final RegistryApi api;
    private final HttpServer server;
    /** The port may have been a broker's. A client of that broker, which sends no HTTP, must not block the only thread. */
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile int failure;

    public TestRegistry(EmbeddedBroker broker) {
        api = new RegistryApi(new Registry(broker.broker().schemaStorage(), Wait.TIMEOUT, 1L << 30));
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Response response = failure != 0 ? new Response(failure, new byte[] {'?'}) : api.handle(new Request(ADMINISTRATOR,
                    exchange.getRequestMethod(), exchange.getRequestURI().getRawPath(), exchange.getRequestURI().getRawQuery(),
                    exchange.getRequestHeaders().getFirst("Content-Type"), exchange.getRequestBody()));
            exchange.sendResponseHeaders(response.status(), response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    /** Makes every request fail with this HTTP status, or none with 0. */
    public void failWith(int status) {
        failure = status;
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    public RegistryClient client() {
        return new RegistryClient(HttpRegistry.of(List.of(url()), null, HttpRegistry.DEFAULT_LIMITS));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
