package org.milena.tests.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** One application server with its broker: a base directory, which {@code bin/milena} operates, and three consecutive ports. */
public record Server(Installation installation, Path base, int id, int kafkaPort) {

    public static final String HOST = "127.0.0.1";
    public static final int PORTS = 3;

    public int httpsPort() {
        return kafkaPort + 1;
    }

    public int managementPort() {
        return kafkaPort + 2;
    }

    public String kafkaAddress() {
        return HOST + ":" + kafkaPort;
    }

    /** Also the name by which Connect and SQL refer to this server. */
    public String webAddress() {
        return HOST + ":" + httpsPort();
    }

    /** Runs a program of the installation's {@code bin}, which must succeed, and returns its output. */
    public List<String> run(String program, String... arguments) throws IOException {
        try (ExternalProcess process = installation.start(base, program, arguments)) {
            return process.awaitSuccess(Cluster.TIMEOUT);
        }
    }

    /** Starts {@code bin/milena} without waiting for its end. */
    public ExternalProcess milena(String command) throws IOException {
        return installation.start(base, "milena", command);
    }

    /** Adds lines to {@code milena.properties}. */
    public void configure(String... lines) throws IOException {
        Files.write(base.resolve("milena.properties"), List.of(lines), StandardOpenOption.APPEND);
    }

    /** Adds a line to {@code server.env}. */
    public void setVariable(String name, Object value) throws IOException {
        Files.writeString(base.resolve("server.env"), name + "=" + value + "\n", StandardOpenOption.APPEND);
    }

    /** Writes a file in the base directory. */
    public Path write(String name, String content) throws IOException {
        return Installation.handOver(Files.writeString(base.resolve(name), content));
    }

    /** Copies a file to the base directory, because the server's account may be unable to read the checkout. */
    public Path upload(Path file, String name) throws IOException {
        return Installation.handOver(Files.copy(file, base.resolve(name), StandardCopyOption.REPLACE_EXISTING));
    }

    /** Moves an archive into {@code deployments} without waiting. */
    public void deploy(Path archive, String name) throws IOException {
        Files.move(upload(archive, name), deployment(name), StandardCopyOption.ATOMIC_MOVE);
    }

    public void awaitDeployed(String name) {
        Wait.until("the deployment of " + name + " on " + this, Cluster.TIMEOUT, () -> {
            if (hasMarker(name, ".failed")) {
                throw new AssertionError(Files.readString(deployment(name + ".failed")));
            }
            return hasMarker(name, ".deployed");
        });
    }

    /** A marker that is older than the archive belongs to an earlier deployment. */
    private boolean hasMarker(String name, String marker) {
        return deployment(name + marker).toFile().lastModified() >= deployment(name).toFile().lastModified();
    }

    private Path deployment(String name) {
        return base.resolve("deployments").resolve(name);
    }

    /** Empty unless the server runs. A killed JVM may remain as a zombie, which has no command. */
    public Optional<ProcessHandle> jvm() {
        try {
            return ProcessHandle.of(Long.parseLong(Files.readString(base.resolve("milena.pid")).strip()))
                    .filter(process -> process.info().commandLine().orElse("").contains(base.getParent().toString()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGKILL to the server's JVM, and waits until its children have ended too. */
    public void kill() {
        jvm().ifPresent(jvm -> {
            List<ProcessHandle> processes = Stream.concat(Stream.of(jvm), jvm.descendants()).toList();
            jvm.destroyForcibly();
            Wait.until("the end of " + this, () -> processes.stream().allMatch(process -> process.info().command().isEmpty()));
        });
    }

    /** The log of all starts, including what was rotated at midnight. */
    public String log() throws IOException {
        StringBuilder log = new StringBuilder();
        Path directory = base.resolve("wildfly/log");
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "server.log*")) {
                for (Path file : files) {
                    log.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
                }
            }
        }
        return log.toString();
    }

    @Override
    public String toString() {
        return "server-" + id;
    }
}
