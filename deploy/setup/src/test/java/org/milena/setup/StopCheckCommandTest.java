package org.milena.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code bin/milena stop} makes of the server's answers. */
class StopCheckCommandTest {

    /** The bodies of the next refusals. Afterwards the server agrees. */
    private final Queue<String> refusals = new ConcurrentLinkedQueue<>();
    private final StringWriter output = new StringWriter();
    private HttpServer server;
    private StopCheckCommand command;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/milena/health/stoppable", this::respond);
        server.start();
        command = new StopCheckCommand("http://0.0.0.0:" + server.getAddress().getPort() + "/milena/", "", new PrintWriter(output));
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String refusal = refusals.poll();
            exchange.getResponseHeaders().set("Content-Type", "text/plain");
            exchange.sendResponseHeaders(refusal == null ? 200 : 503, 0);
            exchange.getResponseBody().write((refusal == null ? "" : refusal).getBytes(UTF_8));
        }
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void itWaitsAndPrintsEachReasonOnce() throws InterruptedException {
        refusals.addAll(List.of("failover: No database.\n", "failover: No database.\n", "in-sync-replicas: orders-0\n"));
        assertThat(command.await(() -> true, 0)).isTrue();
        assertThat(refusals).isEmpty();
        assertThat(output.toString()).containsOnlyOnce("No database.").contains("orders-0");
    }

    @Test
    void itDoesNotWaitForATopicWithOneReplica() throws InterruptedException {
        refusals.add("failover: No database.\nreplication-factor: scratch\n");
        assertThat(command.await(() -> true, 0)).isFalse();
        assertThat(output.toString()).contains("scratch", "--accept");
    }

    @Test
    void itDoesNotWaitForEverForAServerThatDoesNotRespond() throws InterruptedException {
        server.stop(0);
        assertThat(command.await(() -> true, 0)).isFalse();
        assertThat(output.toString()).contains("without --wait");
    }

    @Test
    void itWarnsOfEverythingButBeingStandalone() {
        refusals.addAll(List.of("standalone: The only broker.\n", "failover: No database.\n"));
        command.warn();
        assertThat(output.toString()).isEmpty();
        command.warn();
        server.stop(0);
        command.warn();
        assertThat(output.toString()).contains("No database.", "gives no answer");
    }
}
