package org.milena.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/**
 * Plays the kubelets of all nodes, and DNS, for one namespace. It also records each stop of a broker, in the order of the API server's events.
 * A service's name resolves to its endpoints, so its ports must be those of the pods. Thread-safe.
 */
final class Kubelet implements AutoCloseable {

    /** A server's start takes minutes on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int SYNC_INTERVAL_MS = 200;
    private static final int PROBE_INTERVAL_MS = 2000;

    private final ControlPlane kubernetes;
    private final Containers containers;
    private final SimulatedBrokers simulation;
    private final String namespace;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(10);
    private final List<ExternalProcess> watches = new ArrayList<>();
    /** By name. */
    private final Map<String, JsonNode> pods = new ConcurrentSkipListMap<>();
    private final Map<String, JsonNode> endpointSlices = new HashMap<>();
    /** The names of pods and their workers, also of deleted pods, oldest first. */
    private final List<Map.Entry<String, PodWorker>> workers = new CopyOnWriteArrayList<>();
    private final List<String> stops = new CopyOnWriteArrayList<>();
    private volatile Throwable failure;

    /** @param simulation null to run real brokers */
    Kubelet(ControlPlane kubernetes, Containers containers, SimulatedBrokers simulation, String namespace) {
        this.kubernetes = kubernetes;
        this.containers = containers;
        this.simulation = simulation;
        this.namespace = namespace;
        follow("/api/v1/namespaces/" + namespace + "/pods", this::onPod);
        follow("/apis/discovery.k8s.io/v1/namespaces/" + namespace + "/endpointslices", this::onEndpointSlice);
    }

    private void follow(String path, BiConsumer<JsonNode, Boolean> listener) {
        ExternalProcess watch = kubernetes.watch(path);
        watches.add(watch);
        AtomicInteger seen = new AtomicInteger();
        repeat(SYNC_INTERVAL_MS / 4, () -> {
            for (List<String> lines = watch.out(); seen.get() < lines.size(); seen.incrementAndGet()) {
                JsonNode event = Commands.parse(lines.get(seen.get()));
                assertThat(event.path("type").asText()).as("%s", event).isNotEqualTo("ERROR");
                listener.accept(event.required("object"), event.get("type").asText().equals("DELETED"));
            }
        });
    }

    private void repeat(int intervalMs, Wait.Assertion task) {
        threads.scheduleWithFixedDelay(() -> {
            try {
                task.check();
            } catch (Exception | AssertionError e) {
                failure = e;
            }
        }, 0, intervalMs, TimeUnit.MILLISECONDS);
    }

    private void onPod(JsonNode pod, boolean deleted) {
        String name = pod.at("/metadata/name").asText();
        JsonNode before = deleted ? pods.remove(name) : pods.put(name, pod);
        if (isBroker(name) && before != null && !isStopping(before) && (deleted || isStopping(pod))) {
            recordStop(name, before);
        }
        boolean wasScheduled = before != null && before.get("spec").has("nodeName");
        if (!deleted && !wasScheduled && pod.get("spec").has("nodeName")) {
            startWorker(name, pod);
        }
    }

    private void startWorker(String name, JsonNode pod) {
        SimulatedBrokers simulated = isBroker(name) ? simulation : null;
        PodWorker worker = new PodWorker(kubernetes, containers, simulated, pod);
        workers.add(Map.entry(name, worker));
        boolean probed = simulated == null && pod.at("/spec/containers/0").has("readinessProbe");
        repeat(probed ? PROBE_INTERVAL_MS : SYNC_INTERVAL_MS, () -> {
            JsonNode current = pod(name);
            if (current.at("/metadata/uid").equals(pod.at("/metadata/uid"))) {
                worker.sync(current);
            }
        });
    }

    private void recordStop(String name, JsonNode pod) {
        List<String> down = IntStream.range(0, 3).mapToObj(id -> "milena-" + id).filter(other -> !other.equals(name) && !isReady(other)).toList();
        if (!pod.at("/status/containerStatuses/0/started").asBoolean()) {
            stops.add(name + " before its start");
        } else {
            stops.add(down.isEmpty() ? name : name + " without " + String.join(" and ", down));
        }
    }

    /** The load balancer of the service milena-external-ID has the name kafka-ID.example.test. */
    private void onEndpointSlice(JsonNode changed, boolean deleted) {
        endpointSlices.put(changed.at("/metadata/name").asText(), deleted ? MissingNode.getInstance() : changed);
        List<String> records = new ArrayList<>();
        for (JsonNode slice : endpointSlices.values()) {
            String service = slice.at("/metadata/labels").path("kubernetes.io/service-name").asText();
            String host = service + "." + namespace + ".svc";
            Commands.items(slice.path("endpoints")).filter(endpoint -> endpoint.at("/conditions/ready").asBoolean()).forEach(endpoint -> {
                String address = endpoint.at("/addresses/0").asText();
                records.add(address + " " + host + " " + service.replaceFirst("^milena-external-(.*)", "kafka-$1.example.test"));
                if (endpoint.has("hostname")) {
                    records.add(address + " " + endpoint.get("hostname").asText() + "." + host);
                }
            });
        }
        kubernetes.network().resolve(records);
    }

    private static boolean isBroker(String name) {
        return name.matches("milena-\\d+");
    }

    private static boolean isStopping(JsonNode pod) {
        return pod.path("metadata").has("deletionTimestamp");
    }

    /** A missing node if the pod does not exist. */
    JsonNode pod(String name) {
        return pods.getOrDefault(name, MissingNode.getInstance());
    }

    boolean isReady(String name) {
        return !isStopping(pod(name)) && pod(name).at("/status/containerStatuses/0/ready").asBoolean();
    }

    /** Returns and forgets the stops of brokers, such as "milena-2", "milena-2 without milena-0" or "milena-2 before its start". */
    List<String> takeStops() {
        List<String> taken = List.copyOf(stops);
        stops.subList(0, taken.size()).clear();
        return taken;
    }

    /** The output of all pods whose names have begun with the prefix. */
    List<String> log(String prefix) {
        return workers.stream().filter(worker -> worker.getKey().startsWith(prefix)).flatMap(worker -> worker.getValue().log().stream()).toList();
    }

    /** Gives up at once if a container has ended that should run. */
    void await(String what, Callable<Boolean> condition) {
        Wait.until(what, simulation == null ? TIMEOUT : Wait.TIMEOUT, () -> {
            if (failure != null) {
                throw new AssertionError("The kubelet has failed while waiting for " + what, failure);
            }
            return condition.call();
        }, () -> kubernetes.run("kubectl", "get", "pods,events").out() + "\n" + String.join("\n", log("milena-rollout")));
    }

    void awaitLog(String prefix, String text) {
        await("\"" + text + "\" from " + prefix, () -> log(prefix).stream().anyMatch(line -> line.contains(text)));
    }

    void awaitReady(String... names) {
        await(List.of(names) + " to be ready", () -> Stream.of(names).allMatch(this::isReady));
    }

    /** The revision that the brokers' StatefulSet is to have. */
    String revision() {
        String path = "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/milena";
        return Wait.forValue("the StatefulSet controller", () -> kubernetes.get(path),
                set -> set.at("/status/observedGeneration").equals(set.at("/metadata/generation"))).at("/status/updateRevision").asText();
    }

    boolean hasRevision(String name, String revision) {
        return pod(name).at("/metadata/labels/controller-revision-hash").asText().equals(revision);
    }

    /** Waits until three brokers are ready with the StatefulSet's revision. */
    void awaitRollout() {
        String revision = revision();
        await("the end of the rollout", () -> Stream.of("milena-0", "milena-1", "milena-2")
                .allMatch(name -> hasRevision(name, revision) && isReady(name)));
    }

    /** Keeps the pods' output in target/kubernetes. */
    @Override
    public void close() throws IOException, InterruptedException {
        threads.shutdownNow();
        threads.awaitTermination(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        watches.forEach(ExternalProcess::close);
        workers.forEach(worker -> worker.getValue().close());
        Path logs = Files.createDirectories(Path.of("target", "kubernetes", namespace));
        for (Map.Entry<String, PodWorker> worker : workers) {
            Files.write(logs.resolve(worker.getKey() + ".log"), log(worker.getKey()));
        }
    }
}
