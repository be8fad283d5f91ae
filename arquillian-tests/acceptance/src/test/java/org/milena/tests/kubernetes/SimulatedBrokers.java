package org.milena.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.testing.process.ExternalProcess;

/** Brokers whose health the test decides. Each is an HTTP server of files, for the requests of the chart's scripts. Thread-safe. */
final class SimulatedBrokers implements AutoCloseable {

    /** A config with which a broker does not start. */
    static final String FAILS_TO_START = "fails.to.start";
    /** A config with which a broker starts, but does not become ready. */
    static final String NEVER_READY = "never.ready";

    /** Serves the file health/stoppable with status 503 unless it is empty. */
    private static final String SERVER = """
            import functools, http.server, os, sys
            class Handler(http.server.SimpleHTTPRequestHandler):
                def send_response(self, code, message=None):
                    objects = code == 200 and "stoppable" in self.path and os.path.getsize(self.translate_path(self.path))
                    super().send_response(503 if objects else code, message)
            server = http.server.ThreadingHTTPServer((sys.argv[1], 8080), functools.partial(Handler, directory=sys.argv[2]))
            print("listening")
            server.serve_forever()
            """;

    private final ControlPlane kubernetes;
    private final Map<String, ExternalProcess> servers = new HashMap<>();
    private final Map<String, Health> health = new HashMap<>();
    private final Map<String, Health> healthOfReplacement = new HashMap<>();
    private final Map<String, String> lastUids = new HashMap<>();
    private String readiness = "";
    /** Null for release 0.5, which has no such check. */
    private String objection = "";

    SimulatedBrokers(ControlPlane kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** Applies to the broker's pod, and to those that replace it. */
    synchronized void set(String pod, Health next) {
        health.put(pod, next);
    }

    /** Applies once the broker's pod has been replaced. */
    synchronized void setWhenReplaced(String pod, Health next) {
        healthOfReplacement.put(pod, next);
    }

    /** Why no broker can be stopped; empty if all can. */
    synchronized void objectToStops(String reason) {
        objection = reason;
    }

    synchronized void runRelease05(String readinessJson) {
        objection = null;
        readiness = readinessJson;
    }

    /** The response of every broker to GET /members. */
    void listMembers(String json) throws IOException {
        for (String pod : List.of("milena-0", "milena-1", "milena-2", "milena-3")) {
            Files.writeString(Files.createDirectories(root(pod).resolve("milena/api/v1")).resolve("members"), json);
        }
    }

    /** Returns the pod's health, and makes its server respond accordingly. */
    synchronized Health play(JsonNode pod) throws IOException {
        String name = pod.at("/metadata/name").asText();
        String uid = pod.at("/metadata/uid").asText();
        if (!uid.equals(lastUids.put(name, uid)) && healthOfReplacement.containsKey(name)) {
            health.put(name, healthOfReplacement.remove(name));
        }
        Health current = healthOf(name, pod.at("/metadata/annotations").toString());
        Path ready = Files.createDirectories(root(name).resolve("milena/health")).resolve("ready");
        if (current == Health.READY) {
            replace(ready, readiness);
        } else {
            Files.deleteIfExists(ready);
        }
        if (objection == null) {
            Files.deleteIfExists(ready.resolveSibling("stoppable"));
        } else {
            replace(ready.resolveSibling("stoppable"), objection);
        }
        servers.computeIfAbsent(name, this::startServer);
        return current;
    }

    private static void replace(Path file, String content) throws IOException {
        Files.move(Files.writeString(file.resolveSibling("next"), content), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Health healthOf(String name, String annotations) {
        if (annotations.contains(FAILS_TO_START)) {
            return Health.NOT_STARTED;
        }
        return annotations.contains(NEVER_READY) ? Health.NOT_READY : health.getOrDefault(name, Health.READY);
    }

    private ExternalProcess startServer(String pod) {
        Network.Host host = kubernetes.network().pod(pod);
        ExternalProcess server = host.start("python3", "-u", "-c", SERVER, host.address(), root(pod).toString());
        server.await("the server of " + pod, ExternalProcess.PATIENCE, lines -> !lines.isEmpty());
        return server;
    }

    private Path root(String pod) {
        return kubernetes.directory().resolve("simulated").resolve(pod);
    }

    @Override
    public synchronized void close() {
        servers.values().forEach(ExternalProcess::close);
    }
}
