package org.milena.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.milena.testing.process.ExternalProcess;

/** The kubelet's work for one pod. One thread calls {@link #sync}, and any other may read the log. A container that ends is not restarted. */
final class PodWorker implements AutoCloseable {

    private final ControlPlane kubernetes;
    private final Containers containers;
    /** Null if the pod's container really runs. */
    private final SimulatedBrokers simulation;
    private final String path;
    private final List<ExternalProcess> processes = new CopyOnWriteArrayList<>();
    private ExternalProcess container;
    private int initialized;
    private boolean started;
    private boolean finished;
    private String reported = "";

    PodWorker(ControlPlane kubernetes, Containers containers, SimulatedBrokers simulation, JsonNode pod) {
        this.kubernetes = kubernetes;
        this.containers = containers;
        this.simulation = simulation;
        path = "/api/v1/namespaces/" + pod.at("/metadata/namespace").asText() + "/pods/" + pod.at("/metadata/name").asText();
    }

    void sync(JsonNode pod) throws IOException {
        if (pod.get("metadata").has("deletionTimestamp")) {
            delete(pod);
        } else if (!finished) {
            try {
                run(pod);
            } catch (PodInputs.MissingSecretException e) {
                report(pod, "Pending", Health.NOT_STARTED);
            }
        }
    }

    private void delete(JsonNode pod) {
        processes.stream().filter(ExternalProcess::isAlive).forEach(Containers::stop);
        kubernetes.request("DELETE", path, "{\"gracePeriodSeconds\": 0, \"preconditions\": {\"uid\": " + pod.at("/metadata/uid") + "}}");
    }

    private void run(JsonNode pod) throws IOException {
        for (JsonNode initContainers = pod.at("/spec/initContainers"); initialized < initContainers.size(); initialized++) {
            if (start(pod, initContainers.get(initialized)).awaitExit(ExternalProcess.PATIENCE) != 0) {
                finished = true;
                report(pod, "Pending", Health.NOT_STARTED);
                return;
            }
        }
        if (simulation != null) {
            report(pod, "Running", simulation.play(pod));
            return;
        }
        if (container == null) {
            container = start(pod, pod.at("/spec/containers/0"));
        }
        if (container.isAlive()) {
            report(pod, "Running", probe(pod));
        } else if (pod.at("/spec/restartPolicy").asText().equals("Never")) {
            finished = true;
            report(pod, container.awaitExit(ExternalProcess.PATIENCE) == 0 ? "Succeeded" : "Failed", Health.NOT_STARTED);
        } else {
            throw new AssertionError(container.describe("has ended"));
        }
    }

    private ExternalProcess start(JsonNode pod, JsonNode spec) throws IOException {
        ExternalProcess process = containers.start(pod, spec);
        processes.add(process);
        return process;
    }

    private Health probe(JsonNode pod) {
        started = started || passes(kubernetes, pod, "startupProbe");
        if (!started) {
            return Health.NOT_STARTED;
        }
        return passes(kubernetes, pod, "readinessProbe") ? Health.READY : Health.NOT_READY;
    }

    /** Also true if the pod has no such probe. */
    static boolean passes(ControlPlane kubernetes, JsonNode pod, String probe) {
        JsonNode spec = pod.at("/spec/containers/0");
        if (!spec.has(probe)) {
            return true;
        }
        if (spec.get(probe).has("exec")) {
            return hasFile(kubernetes, pod, Commands.items(spec.get(probe).at("/exec/command")).map(JsonNode::asText).toList());
        }
        JsonNode request = spec.get(probe).required("httpGet");
        int port = Commands.named(spec.get("ports"), request.get("port").asText()).get("containerPort").asInt();
        String url = request.get("scheme").asText() + "://" + address(kubernetes, pod) + ":" + port + request.get("path").asText();
        return kubernetes.run("curl", "--silent", "--fail", "--insecure", "--max-time", "30", url).code() == 0;
    }

    /** The only command that a probe of the chart has is a test for a file in /tmp. */
    private static boolean hasFile(ControlPlane kubernetes, JsonNode pod, List<String> command) {
        assertThat(command).startsWith("test", "-e");
        Path tmp = kubernetes.directory().resolve("volumes").resolve(pod.at("/metadata/uid").asText()).resolve("tmp");
        return Files.exists(tmp.resolve(Path.of("/tmp").relativize(Path.of(command.get(2)))));
    }

    private static String address(ControlPlane kubernetes, JsonNode pod) {
        return kubernetes.network().pod(pod.at("/metadata/name").asText()).address();
    }

    /** The time of the last transition is long ago, so that minReadySeconds does not slow the test down. */
    private void report(JsonNode pod, String phase, Health health) {
        String status = """
                {"metadata": {"uid": %s},
                 "status": {"phase": "%s", "podIP": "%s", "podIPs": [{"ip": "%3$s"}],
                  "conditions": [{"type": "PodScheduled", "status": "True"},
                                 {"type": "Ready", "status": "%s", "lastTransitionTime": "2020-01-01T00:00:00Z"}],
                  "containerStatuses": [{"name": %s, "image": "", "imageID": "", "restartCount": 0, "started": %s, "ready": %s}]}}
                """.formatted(pod.at("/metadata/uid"), phase, address(kubernetes, pod), health.isReportedReady() ? "True" : "False",
                pod.at("/spec/containers/0/name"), health != Health.NOT_STARTED, health.isReportedReady());
        // This fails if the pod has just been deleted.
        if (!status.equals(reported) && kubernetes.request("PATCH", path + "/status", status).code() == 0) {
            reported = status;
        }
    }

    List<String> log() {
        return processes.stream().flatMap(process -> process.out().stream()).toList();
    }

    @Override
    public void close() {
        processes.forEach(ExternalProcess::close);
    }
}
