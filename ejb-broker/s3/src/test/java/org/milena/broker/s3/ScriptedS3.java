package org.milena.broker.s3;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.milena.broker.config.ObjectStoreKeys;

/** An HTTP server on the loopback address that gives the responses of a script in turn, and repeats the last one. */
final class ScriptedS3 implements AutoCloseable {

    static final String KEY_ID = "KEYIDOFTHETEST";
    static final String SECRET = "secret-of-the-test";

    final List<Request> requests = new CopyOnWriteArrayList<>();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    /** The head of a request, and the port of its connection. */
    record Request(String uri, Headers headers, int clientPort) {
    }

    /** @param tls null for plain HTTP */
    ScriptedS3(SSLContext tls, HttpHandler... script) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0);
        server = tls == null ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
        if (server instanceof HttpsServer secured) {
            secured.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            int number = requests.size();
            requests.add(new Request(exchange.getRequestURI().toString(), exchange.getRequestHeaders(), exchange.getRemoteAddress().getPort()));
            script[Math.min(number, script.length - 1)].handle(exchange);
        });
        server.start();
    }

    String endpoint() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:" + server.getAddress().getPort();
    }

    Map<String, String> configs() {
        return Map.of(ObjectStoreKeys.URL, "s3://bucket/prefix", ObjectStoreKeys.ENDPOINT, endpoint(), ObjectStoreKeys.REGION, "eu-north-1",
                ObjectStoreKeys.ACCESS_KEY_ID, KEY_ID, ObjectStoreKeys.SECRET_ACCESS_KEY, SECRET);
    }

    /** @param headers names and values in turn */
    static HttpHandler reply(int status, String body, String... headers) {
        return exchange -> {
            try (HttpExchange closing = exchange) {
                exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
                for (int i = 0; i < headers.length; i += 2) {
                    exchange.getResponseHeaders().set(headers[i], headers[i + 1]);
                }
                byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        };
    }

    static HttpHandler ok(String body) {
        return reply(200, body, "ETag", "\"1\"");
    }

    static HttpHandler error(int status, String code, String message, String... headers) {
        return reply(status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>", headers);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
