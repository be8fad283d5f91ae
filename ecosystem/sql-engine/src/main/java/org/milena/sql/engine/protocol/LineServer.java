package org.milena.sql.engine.protocol;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Reads one request per line and writes one response per line. Each request runs on its own thread, so a slow one delays no other, and responses
 * come in any order. Requests hold credentials and are never logged or quoted.
 */
public final class LineServer {
    private static final Logger LOG = System.getLogger(LineServer.class.getName());
    private static final int MAX_CONCURRENT_REQUESTS = 256;

    private final Operation handler;
    private final OutputStream out;

    public LineServer(Operation handler, OutputStream out) {
        this.handler = handler;
        this.out = out;
    }

    /** Serves requests until the input ends. Requests that are still running then are not awaited. */
    public void serve(InputStream in) throws IOException {
        ExecutorService threads = new ThreadPoolExecutor(0, MAX_CONCURRENT_REQUESTS, 30, TimeUnit.SECONDS, new SynchronousQueue<>(),
                task -> Threads.daemon("milena-sql-request", task));
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                accept(line, threads);
            }
        } finally {
            threads.shutdown();
        }
    }

    private void accept(String line, ExecutorService threads) {
        JsonNode request;
        try {
            request = Json.MAPPER.readTree(line);
        } catch (JsonProcessingException e) {
            respond(null, "error", new Failure(ErrorCode.BAD_REQUEST, "The request is not valid JSON.", null));
            return;
        }
        try {
            threads.execute(() -> handle(request));
        } catch (RejectedExecutionException e) {
            respond(request.get("id"), "error", new Failure(ErrorCode.UNAVAILABLE, "The SQL engine has too many requests. Try again.", null));
        }
    }

    private void handle(JsonNode request) {
        JsonNode id = request.get("id");
        try {
            Object result = handler.call(request);
            respond(id, "result", result == null ? Json.MAPPER.createObjectNode() : result);
        } catch (EngineException e) {
            respond(id, "error", Failure.of(e));
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            LOG.log(Level.ERROR, "The operation " + request.path("op").asText() + " failed unexpectedly", e);
            respond(id, "error", new Failure(ErrorCode.INTERNAL, "The SQL engine failed unexpectedly (" + e + "). The log has details.", null));
        }
    }

    private void respond(JsonNode id, String member, Object value) {
        ObjectNode response = Json.MAPPER.createObjectNode();
        response.set("id", id);
        response.set(member, Json.MAPPER.valueToTree(value));
        try {
            byte[] line = Json.MAPPER.writeValueAsBytes(response);
            synchronized (out) {
                out.write(line);
                out.write('\n');
                out.flush();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A response cannot be written because the server has closed the pipe", e);
        }
    }
}
