package org.milena.tests.server;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.milena.testing.CheapJvm;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/**
 * A Payara Micro with the standalone adapter. It listens only on the loopback address, without Hazelcast, and does not phone home. It has no admin
 * port, so applications are deployed through its autodeploy directory.
 */
public final class PayaraMicro implements AutoCloseable {

    private static final Path JAR = Path.of(System.getProperty("milena.test.payara.micro"));

    private final int port = Ports.reserve();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path directory;
    private final Path scanned;
    private final ExternalProcess process;

    /** Starts the server in a new directory under {@code target/servers}, and returns at once. */
    public PayaraMicro(Path javaHome, Map<String, String> systemProperties) throws IOException {
        directory = Files.createTempDirectory(Files.createDirectories(Path.of("target", "servers")), "payara-micro").toAbsolutePath();
        scanned = Files.createDirectories(directory.resolve("root/autodeploy"));
        List<String> command = new ArrayList<>(List.of(javaHome.resolve("bin/java").toString(), "-Xmx768m", "-Djava.io.tmpdir=" + directory));
        command.addAll(CheapJvm.OPTIONS);
        systemProperties.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("-jar", JAR.toString(), "--nohazelcast", "--disablephonehome", "--port", String.valueOf(port),
                "--rootdir", scanned.getParent().toString(), "--domainconfig", domain().toString(), "--deploy", Servers.RAR.normalize().toString()));
        process = new ExternalProcess("Payara Micro",
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(directory.resolve("console.log").toFile()).start());
    }

    /** With AUTO_SERVER, the default database would listen on all addresses. */
    private Path domain() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(JAR)) {
            return Files.writeString(directory.resolve("domain.xml"), Files.readString(jar.getPath("MICRO-INF/domain/domain.xml"))
                    .replace("<network-listener ", "<network-listener address=\"127.0.0.1\" ").replace("0.0.0.0", "127.0.0.1")
                    .replace(";AUTO_SERVER=TRUE", ""));
        }
    }

    public void deploy(Archive<?> archive) throws IOException {
        await("the start", () -> log().stream().anyMatch(line -> line.contains(" ready in ")));
        String name = archive.getName();
        archive.as(ZipExporter.class).exportTo(directory.resolve(name).toFile());
        Files.move(directory.resolve(name), scanned.resolve(name));
        await("the deployment of " + name, () -> hasMarker(name + "_deployed") || hasMarker(name + "_deployFailed"));
        if (!hasMarker(name + "_deployed")) {
            throw new AssertionError(name + " was not deployed: see " + directory);
        }
    }

    public void undeploy(String name) throws IOException {
        Files.delete(scanned.resolve(name));
        await("the undeployment of " + name, () -> hasMarker(name + "_undeployed") && !hasMarker(name + "_deployed"));
    }

    private boolean hasMarker(String name) {
        return Files.exists(scanned.resolve(name));
    }

    private void await(String what, Callable<Boolean> condition) {
        Wait.until(what, ExternalProcess.PATIENCE, () -> {
            if (!process.isAlive()) {
                throw new AssertionError("Payara Micro exited before " + what + ": see " + directory);
            }
            return condition.call();
        }, () -> "see " + directory);
    }

    /** Returns the body of the response. */
    public String get(String path) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).timeout(ExternalProcess.PATIENCE).build(),
                HttpResponse.BodyHandlers.ofString()).body();
    }

    public List<String> log() throws IOException {
        return Files.readAllLines(directory.resolve("console.log"));
    }

    @Override
    public void close() {
        process.close();
    }
}
