package org.milena.web.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;

/** A service that responds or hangs. */
class ServiceHttpTest {

    private final ServiceHttp http = new ServiceHttp();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final CountDownLatch hanging = new CountDownLatch(ServiceHttp.MAX_CONCURRENT_REQUESTS);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] received = exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(409, 0);
                exchange.getResponseBody().flush();
                switch (exchange.getRequestURI().getPath()) {
                    case "/hang" -> {
                        hanging.countDown();
                        released.join();
                    }
                    default -> exchange.getResponseBody().write(("{\"message\":\"" + exchange.getRequestMethod() + " "
                            + exchange.getRequestHeaders().getFirst("Authorization") + " " + new String(received, StandardCharsets.UTF_8) + "\"}")
                            .getBytes(StandardCharsets.UTF_8));
                }
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        released.complete(null);
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void anErrorComesBackWithItsText() throws IOException {
        ServiceResponse response = send(Service.CONNECT, "/echo");
        assertThat(response.status()).isEqualTo(409);
        assertThat(response.error()).isEqualTo("PATCH signed 하늘");
        assertThat(new ServiceResponse(502, "<html>").error()).isEqualTo("HTTP 502");
    }

    @Test
    void aHangingServiceOccupiesFewThreadsAndDoesNotAffectTheOther() throws Exception {
        List<Future<ServiceResponse>> waiting = new ArrayList<>();
        for (int i = 0; i < ServiceHttp.MAX_CONCURRENT_REQUESTS; i++) {
            waiting.add(threads.submit(() -> send(Service.SQL, "/hang")));
        }
        Wait.until("all requests hang", () -> hanging.getCount() == 0);
        assertThatThrownBy(() -> send(Service.SQL, "/echo")).hasMessageContaining("other requests are waiting");
        assertThat(send(Service.CONNECT, "/echo").status()).isEqualTo(409);
        released.complete(null);
        for (Future<ServiceResponse> request : waiting) {
            request.get();
        }
        assertThat(send(Service.SQL, "/echo").status()).isEqualTo(409);
    }

    private ServiceResponse send(Service service, String path) throws IOException {
        return http.send(service, "PATCH", "http://127.0.0.1:" + server.getAddress().getPort() + path, "signed", "하늘", Wait.TIMEOUT);
    }
}
