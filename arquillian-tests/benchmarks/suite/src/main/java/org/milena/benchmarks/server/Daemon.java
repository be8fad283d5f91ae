package org.milena.benchmarks.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.milena.testing.Wait;

/** A server in a process of its own, which listens on a port of the loopback address. It can be killed and started again. */
public final class Daemon {

    public static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private final ProcessBuilder command;
    private final int port;
    private final Path log;
    private volatile Process process;

    /** @param command runs the server's JVM in the foreground */
    public Daemon(ProcessBuilder command, int port, Path log) {
        this.command = command.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        this.port = port;
        this.log = log;
        // Linux divides busy cores among sessions, so a server must not share the clients' session.
        command.command().add(0, "setsid");
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    /** The options that the distribution gets because of this JDK's version. The other products get them too. */
    public static List<String> optionsOfThisJdk() {
        return Runtime.version().feature() >= 25 ? List.of("-XX:+UseCompactObjectHeaders") : List.of();
    }

    public void start() throws IOException {
        process = command.start();
    }

    public void awaitPort() {
        Wait.until("port " + port, Duration.ofMinutes(10), () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("The server has ended:\n" + Files.readString(log));
            }
            return isListening();
        }, () -> Files.readString(log));
    }

    private boolean isListening() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    public Stream<Long> jvms() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .filter(each -> each.info().command().orElse("").endsWith("/java")).map(ProcessHandle::pid);
    }

    /** Like {@code kill -9}. Returns when all its processes have released their ports. */
    public void kill() {
        if (process != null) {
            List<ProcessHandle> descendants = process.descendants().toList();
            descendants.forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
            Wait.until("the end of the server on port " + port, () -> !isListening());
        }
    }
}
