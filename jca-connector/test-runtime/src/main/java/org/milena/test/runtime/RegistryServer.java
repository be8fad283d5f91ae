package org.milena.test.runtime;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.milena.broker.Broker;
import org.milena.registry.rest.Request;
import org.milena.registry.rest.Response;

/** Serves a broker's schema registry on a free loopback port. It needs no login, and every request has an administrator's rights. */
final class RegistryServer implements AutoCloseable {

    private static final String HOST = "127.0.0.1";

    private final LazyRegistry registry;
    private final ExecutorService workers;
    private final HttpServer server;

    /** The JDK's server has threads of its own, which are daemons only if the calling thread is one. */
    RegistryServer(Broker broker, ThreadFactory threads) {
        registry = new LazyRegistry(broker);
        broker.schemaValidatorSlot().install(registry);
        workers = Executors.newCachedThreadPool(threads);
        try {
            server = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("The schema registry cannot listen on " + HOST, e);
        }
        server.setExecutor(workers);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://" + HOST + ":" + server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Headers headers = exchange.getRequestHeaders();
            URI uri = exchange.getRequestURI();
            registry.api().serve(new Request(LocalBroker.ADMINISTRATOR, exchange.getRequestMethod(), uri.getRawPath(), uri.getRawQuery(),
                    headers.getFirst("Content-Type"), exchange.getRequestBody(), headers::getFirst), response -> send(response, exchange));
        }
    }

    private static void send(Response response, HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", Response.contentType(exchange.getRequestHeaders().getFirst("Accept")));
        // On a reused connection, Nagle's algorithm would delay each body by 40 ms.
        exchange.getResponseHeaders().set("Connection", "close");
        if (exchange.getRequestMethod().equals("HEAD") || response.body().length == 0) {
            exchange.sendResponseHeaders(response.status(), -1);
        } else {
            exchange.sendResponseHeaders(response.status(), response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
    }
}
