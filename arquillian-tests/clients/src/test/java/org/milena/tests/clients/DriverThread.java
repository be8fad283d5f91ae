package org.milena.tests.clients;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs {@link JavaDriver} on a thread of the test JVM and presents it as a process, so that the tests treat all drivers alike. A new JVM would
 * spend a second loading the client's classes, and the tests start about a hundred Java drivers.
 */
final class DriverThread extends Process {
    private final Pipe input = pipe();
    private final Pipe output = pipe();
    private final Pipe errors = pipe();
    private final Thread thread;
    private volatile int exitCode = 1;

    /** @param release loads the driver and one release of the Java client */
    DriverThread(ClassLoader release, List<String> arguments) {
        thread = new Thread(() -> run(release, arguments), "driver " + arguments);
        thread.setContextClassLoader(release); // the client loads its serializers and assignors from there
        thread.setDaemon(true);
        thread.start();
    }

    private void run(ClassLoader release, List<String> arguments) {
        try (PrintStream out = printer(output); PrintStream err = printer(errors)) {
            try (InputStream in = Channels.newInputStream(input.source())) {
                release.loadClass(JavaDriver.class.getName()).getMethod("run", List.class, InputStream.class, PrintStream.class)
                        .invoke(null, arguments, in, out);
                exitCode = 0;
            } catch (ReflectiveOperationException | IOException e) {
                e.printStackTrace(err);
            }
        }
    }

    private static PrintStream printer(Pipe pipe) {
        return new PrintStream(Channels.newOutputStream(pipe.sink()), true, StandardCharsets.UTF_8);
    }

    private static Pipe pipe() {
        try {
            return Pipe.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return Channels.newOutputStream(input.sink());
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(output.source());
    }

    @Override
    public InputStream getErrorStream() {
        return Channels.newInputStream(errors.source());
    }

    @Override
    public int waitFor() throws InterruptedException {
        thread.join();
        return exitCode;
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        unit.timedJoin(thread, timeout);
        return !thread.isAlive();
    }

    @Override
    public int exitValue() {
        if (thread.isAlive()) {
            throw new IllegalThreadStateException(thread.getName() + " is still running");
        }
        return exitCode;
    }

    @Override
    public Stream<ProcessHandle> descendants() {
        return Stream.empty();
    }

    @Override
    public void destroy() {
        thread.interrupt();
        try {
            input.sink().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
