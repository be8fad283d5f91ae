package org.milena.sql.process;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.Threads;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Json;
import org.milena.sql.protocol.Lines;

/**
 * One run of the child JVM. Any thread may call it; a caller never writes to the pipe itself, so a child that hangs delays nobody beyond the call's
 * timeout. When the child exits, all waiting calls fail with the reason.
 */
public final class EngineProcess implements AutoCloseable {

    private static final Logger LOG = System.getLogger(EngineProcess.class.getName());
    private static final Logger CHILD_LOG = System.getLogger("org.milena.sql.engine");
    private static final int QUEUED_REQUESTS = 256;
    private static final int EXIT_SECONDS = 20;
    private static final int SIGKILL_EXIT_CODE = 137;
    private static final int MAX_QUOTE = 300;
    private static final byte[] END_OF_INPUT = {};

    private final Process process;
    private final BlockingQueue<byte[]> requests = new ArrayBlockingQueue<>(QUEUED_REQUESTS);
    private final Map<Long, CompletableFuture<Lines.Reply>> calls = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final CountDownLatch logEnded = new CountDownLatch(1);
    private final List<Thread> pipes;
    private volatile long lastResponseNanos = System.nanoTime();
    private volatile String lastWords;
    private volatile String exitReason;
    private volatile boolean closing;

    EngineProcess(ProcessBuilder command, Threads threads) throws IOException {
        process = command.start();
        try {
            OomScore.raise(process.pid());
            pipes = List.of(threads.start("engine-requests", this::writeRequests), threads.start("engine-log", this::copyLog),
                    threads.start("engine-responses", this::readResponses));
        } catch (RuntimeException | Error e) {
            process.destroyForcibly();
            requests.add(END_OF_INPUT);
            throw e;
        }
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    public boolean isAlive() {
        return exitReason == null;
    }

    /** Why the process has ended, as a sentence; null while it is alive. */
    public String exitReason() {
        return exitReason;
    }

    /**
     * Sends a request and returns its result.
     *
     * @throws SqlException with the engine's error, or {@link ErrorCode#UNAVAILABLE} if the process ends or does not respond in time
     */
    public <R> R call(EngineRequest<R> request, Duration timeout) {
        long id = ids.incrementAndGet();
        CompletableFuture<Lines.Reply> response = new CompletableFuture<>();
        calls.put(id, response);
        try {
            if (exitReason != null) {
                throw new SqlException(ErrorCode.UNAVAILABLE, exitReason);
            }
            if (!requests.offer(Lines.write(id, request))) {
                throw new SqlException(ErrorCode.UNAVAILABLE, "The SQL engine does not accept requests at the moment. Try again.");
            }
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS).resultOf(request);
        } catch (ExecutionException e) {
            throw (SqlException) e.getCause();
        } catch (TimeoutException e) {
            throw new SqlException(ErrorCode.UNAVAILABLE,
                    "The SQL engine has not responded within " + timeout.toSeconds() + " seconds. Try again.");
        } catch (InterruptedException e) {
            throw SqlException.interrupted();
        } finally {
            calls.remove(id);
        }
    }

    /** Sends a request if there is room in the queue, and ignores its response. */
    public void send(EngineRequest<?> request) {
        requests.offer(Lines.write(ids.incrementAndGet(), request));
    }

    Duration silence() {
        return Duration.ofNanos(System.nanoTime() - lastResponseNanos);
    }

    /** Ends the process at once. The reason completes the sentence "The SQL engine was ended because". */
    public void kill(String reason) {
        if (exitReason == null) {
            exitReason = "The SQL engine was ended because " + reason + ".";
        }
        process.toHandle().destroyForcibly();
    }

    private void writeRequests() {
        try (OutputStream in = process.getOutputStream()) {
            for (byte[] request = requests.take(); request != END_OF_INPUT; request = requests.take()) {
                in.write(request);
                in.write('\n');
                in.flush();
            }
        } catch (IOException | InterruptedException e) {
            LOG.log(Level.DEBUG, "The SQL engine's input is closed", e);
        }
    }

    private void readResponses() {
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                accept(line);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The SQL engine's output is closed", e);
        } finally {
            exited();
        }
    }

    /** The JVM writes its own fatal errors to the standard output. */
    private void accept(String line) {
        if (!line.startsWith("{")) {
            lastWords = line.isBlank() ? lastWords : line;
            CHILD_LOG.log(Level.WARNING, line);
            return;
        }
        Lines.Reply response;
        try {
            response = Json.MAPPER.readValue(line, Lines.Reply.class);
        } catch (JsonProcessingException e) {
            LOG.log(Level.WARNING, "A response of the SQL engine is not valid JSON, so its request will time out.");
            return;
        }
        lastResponseNanos = System.nanoTime();
        CompletableFuture<Lines.Reply> call = response.id() == null ? null : calls.get(response.id());
        if (call != null && response.error() != null) {
            call.completeExceptionally(new SqlException(response.error()));
        } else if (call != null) {
            call.complete(response);
        }
    }

    private void copyLog() {
        try (BufferedReader log = process.errorReader(StandardCharsets.UTF_8)) {
            for (String line = log.readLine(); line != null; line = log.readLine()) {
                if (line.startsWith("Error") || line.startsWith("Unrecognized")) { // the launcher's messages
                    lastWords = lastWords == null ? line : lastWords;
                }
                CHILD_LOG.log(line.startsWith("SEVERE") || line.startsWith("WARNING") ? Level.WARNING : Level.INFO, line);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The SQL engine's log is closed", e);
        } finally {
            logEnded.countDown();
        }
    }

    private void exited() {
        awaitExit();
        if (exitReason == null) {
            exitReason = closing ? "The SQL engine was stopped. Try again." : describeExit();
        }
        if (!closing) {
            LOG.log(Level.WARNING, exitReason + " Its interactive queries have failed, and persistent queries resume from their checkpoints.");
        }
        calls.values().forEach(call -> call.completeExceptionally(new SqlException(ErrorCode.UNAVAILABLE, exitReason)));
        endInput();
    }

    private String describeExit() {
        String words = lastWords;
        if (words != null && words.contains("OutOfMemoryError")) {
            return "The SQL engine ran out of memory. Raise milena.sql.engine.heap.mb, or run fewer queries.";
        }
        if (process.isAlive() || process.exitValue() == SIGKILL_EXIT_CODE) {
            return "The SQL engine's process was killed.";
        }
        return "The SQL engine exited with code " + process.exitValue()
                + (words == null ? "" : " (" + words.substring(0, Math.min(words.length(), MAX_QUOTE)) + ")") + ". The server's log has its output.";
    }

    private void endInput() {
        do {
            requests.clear();
        } while (!requests.offer(END_OF_INPUT));
    }

    private void awaitExit() {
        try {
            if (!process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS)) {
                process.toHandle().destroyForcibly();
                process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
            }
            logEnded.await(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            process.toHandle().destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Closes the child's input, which ends it, and waits for the exit. A child that does not exit is killed. */
    @Override
    public void close() {
        closing = true;
        endInput();
        awaitExit();
        pipes.forEach(Threads::join);
    }
}
