package org.milena.setup.jms;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * An administration tool of a server, with the options that every call has. A call is ended when its time is up, or when the server has exited.
 *
 * @param serverExited the tools themselves keep waiting for such a server
 */
record Tool(List<String> command, Duration timeout, BooleanSupplier serverExited) {

    /** A reload includes the recovery of a broker's logs. */
    static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final long POLL_MS = 500;

    /** The outcome of a call. The output includes the error stream. */
    record Result(boolean succeeded, String output) {
    }

    Tool(List<String> command) {
        this(command, TIMEOUT, () -> false);
    }

    Tool with(List<String> options) {
        List<String> longer = new ArrayList<>(command);
        longer.addAll(options);
        return new Tool(longer, timeout, serverExited);
    }

    Tool endingWith(BooleanSupplier exit) {
        return new Tool(command, timeout, exit);
    }

    Result run(String... arguments) throws IOException {
        Path output = Files.createTempFile("milena-jms", ".out");
        try {
            Process process = new ProcessBuilder(with(List.of(arguments)).command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
            // A tool that asks for a password fails instead of waiting.
            process.getOutputStream().close();
            await(process);
            return new Result(process.exitValue() == 0, new String(Files.readAllBytes(output), UTF_8).strip());
        } finally {
            Files.delete(output);
        }
    }

    private void await(Process process) throws InterruptedIOException {
        long start = System.nanoTime();
        try {
            while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                if (serverExited.getAsBoolean()) {
                    throw new SwitchException("The server's process has exited.");
                }
                if (System.nanoTime() - start > timeout.toNanos()) {
                    throw new SwitchException("The server has not responded within " + timeout.toSeconds() + " seconds.");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for " + command.get(0));
        } finally {
            if (process.isAlive()) { // the tools are scripts that start a JVM
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    /** Returns the output of a call that must succeed. */
    String require(String... arguments) throws IOException {
        Result result = run(arguments);
        if (!result.succeeded) {
            throw new SwitchException(String.join(" ", with(List.of(arguments)).command) + " failed: " + result.output);
        }
        return result.output;
    }
}
