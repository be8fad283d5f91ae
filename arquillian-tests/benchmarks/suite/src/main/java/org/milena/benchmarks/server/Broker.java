package org.milena.benchmarks.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.benchmarks.method.Processes;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** One broker in a process of its own, with a heap of at most 1 GB. */
public abstract sealed class Broker implements AutoCloseable permits MilenaBroker, KafkaBroker {

    static final String JAVA_HOME = System.getProperty("java.home");

    /** A finished turn's segments leave the page cache before they reach the disk. */
    private static final Map<String, String> CONFIGS = Map.of("log.segment.delete.delay.ms", "0", "group.initial.rebalance.delay.ms", "0");

    private final String name;
    private volatile int port;
    private volatile Process process;

    Broker(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    /** Returns when the broker's port is open. */
    public void start(Path directory) throws IOException {
        port = Ports.reserve();
        Path log = Files.createDirectories(directory).resolve("console.log");
        ProcessBuilder command = command(directory, CONFIGS).redirectErrorStream(true).redirectOutput(log.toFile());
        // Linux divides busy cores among sessions, so a broker must not share the clients' session.
        command.command().add(0, "setsid");
        process = command.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        Wait.until("the port of " + name, ExternalProcess.PATIENCE, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(name + " has ended:\n" + Files.readString(log));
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

    /** Prepares the directory. The command runs the broker's JVM in the foreground. */
    abstract ProcessBuilder command(Path directory, Map<String, String> configs) throws IOException;

    public Processes processes() {
        return new Processes(Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .filter(each -> each.info().command().orElse("").endsWith("/java")).map(ProcessHandle::pid).toList());
    }

    /** The data are of no further use, so there is no controlled shutdown. */
    @Override
    public void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
