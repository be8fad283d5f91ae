package org.milena.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.LongRun;

/** Installs, upgrades and scales the chart against the real control plane. The chart's scripts really run, and the brokers are simulated. */
@LongRun
class RolloutTest {

    private static final String PREVIOUS_RELEASE = "4dcd599ed";
    private static final String MANIFEST = "deploy/kubernetes/milena.yaml";
    private static final String[] BROKERS = {"milena-0", "milena-1", "milena-2"};
    private static final String ROLLOUT = "milena-rollout";

    private static ControlPlane kubernetes;
    private static Containers containers;
    private static int namespaces;

    private SimulatedBrokers brokers;
    private Kubelet kubelet;
    private int changes;

    @BeforeAll
    static void startControlPlane(@TempDir Path directory) throws Exception {
        kubernetes = new ControlPlane(directory);
        kubernetes.start(false);
        containers = new Containers(kubernetes);
    }

    @AfterAll
    static void stopControlPlane() {
        kubernetes.close();
    }

    @BeforeEach
    void createNamespace() {
        String namespace = "rollout-" + namespaces++;
        kubernetes.useNewNamespace(namespace);
        brokers = new SimulatedBrokers(kubernetes);
        kubelet = new Kubelet(kubernetes, containers, brokers, namespace);
    }

    @AfterEach
    void stopPods() throws Exception {
        kubelet.close();
        brokers.close();
    }

    @Test
    void thePlainManifestUpdatesItsReleasedFormButStopsABrokerWhileAnotherIsDown() throws Exception {
        apply(Commands.run("git", "-C", Commands.CHECKOUT.toString(), "show", PREVIOUS_RELEASE + ":" + MANIFEST).ok());
        kubelet.awaitReady(BROKERS);
        takeDown("milena-0");
        kubernetes.run("kubectl", "rollout", "restart", "statefulset/milena").ok();
        String revision = kubelet.revision();
        kubelet.await("the trap", () -> kubelet.hasRevision("milena-0", revision));
        assertThat(kubelet.takeStops()).startsWith("milena-2 without milena-0", "milena-1 without milena-0");

        brokers.set("milena-0", Health.READY);
        kubelet.awaitReady(BROKERS);
        apply(Files.readString(Commands.CHECKOUT.resolve(MANIFEST)));
        kubernetes.run("kubectl", "rollout", "status", "statefulset/milena").ok();
        kubelet.awaitRollout();
        assertThat(kubelet.takeStops()).containsExactly("milena-2", "milena-1", "milena-0");
        assertThat(kubelet.pod("milena-0").at("/spec/containers/0/image").asText()).isEqualTo("milena:" + System.getProperty("milena.test.version"));
    }

    @Test
    void thePlainManifestWaitsWithTheFeatureGate() throws Exception {
        kubernetes.startControllers(true);
        try {
            apply(Files.readString(Commands.CHECKOUT.resolve(MANIFEST)));
            kubelet.awaitReady(BROKERS);
            takeDown("milena-0");
            kubernetes.run("kubectl", "rollout", "restart", "statefulset/milena").ok();
            kubelet.revision(); // the controller has now made its first decision
            brokers.set("milena-0", Health.READY);
            kubelet.awaitRollout();
            assertThat(kubelet.takeStops()).containsExactlyInAnyOrder(BROKERS);
        } finally {
            kubernetes.startControllers(false);
        }
    }

    @Test
    void drainsAndRolloutsWaitWhileReadyBrokersMustNotStop() {
        install();
        awaitAllowedDisruptions(1);
        brokers.objectToStops("failover: The database is down.\n");
        kubelet.awaitLog(ROLLOUT, "No node with a broker is drained: milena-0 cannot be stopped now. failover: The database is down.");
        awaitAllowedDisruptions(0);
        assertThat(evict("milena-1").out()).contains("disruption budget", "429");

        changeConfig();
        kubelet.awaitLog(ROLLOUT, "Revision " + kubelet.revision() + ": milena-0 cannot be stopped now.");
        assertThat(kubelet.takeStops()).isEmpty();

        brokers.objectToStops("");
        kubelet.awaitRollout();
        assertThat(kubelet.takeStops()).containsExactly("milena-2", "milena-1", "milena-0");
        awaitAllowedDisruptions(1);
        evict("milena-1").ok();
    }

    @Test
    void theReleasedChartIsUpgradedOnceItsBrokersReachTheDatabase(@TempDir Path released) {
        Commands.run("sh", "-c", "git -C \"$0\" archive " + PREVIOUS_RELEASE + " deploy/helm deploy/monitoring | tar -x -C \"$1\"",
                Commands.CHECKOUT.toString(), released.toString()).ok();
        kubernetes.run("helm", "install", "milena", released + "/deploy/helm/milena", "--set", "image=milena:test,tls.enabled=false").ok();
        brokers.runRelease05("{\"checks\":[{\"name\":\"metadata\",\"status\":\"UP\",\"data\":{\"warning\":\"Connection refused\"}}]}");
        kubelet.awaitReady(BROKERS);
        kubernetes.run("kubectl", "scale", "deployment/" + ROLLOUT, "--replicas=0", "--timeout=1m").ok();
        kubernetes.run("kubectl", "wait", "--for=delete", "pods", "--selector=app.kubernetes.io/component=rollout", "--timeout=2m").ok();

        kubernetes.run("helm", "upgrade", "milena", Commands.CHART, "--reuse-values", "--force-conflicts").ok();
        kubelet.awaitLog(ROLLOUT, "The metadata database may be unavailable");
        assertThat(kubelet.takeStops()).isEmpty();

        brokers.runRelease05("{}");
        kubelet.awaitRollout();
        assertThat(kubelet.takeStops()).containsExactly("milena-2", "milena-1", "milena-0");
    }

    private void awaitAllowedDisruptions(int count) {
        String path = "/apis/policy/v1/namespaces/" + kubelet.pod("milena-0").at("/metadata/namespace").asText() + "/poddisruptionbudgets/milena";
        kubelet.await(count + " allowed disruptions", () -> kubernetes.get(path).at("/status/disruptionsAllowed").asInt() == count);
    }

    @Test
    void aRolloutWaitsForABrokerThatIsDownBeforeIt() {
        install();
        for (String down : BROKERS) {
            takeDown(down);
            changeConfig();
            awaitWaitingFor(down + " (not-ready)");
            assertThat(kubelet.takeStops()).containsExactly(down);
            brokers.set(down, Health.READY);
            kubelet.awaitRollout();
            assertThat(kubelet.takeStops()).hasSize(2).isSubsetOf(BROKERS).doesNotContain(down);
        }
    }

    @Test
    void aRolloutWaitsForABrokerThatGoesDownDuringIt() {
        install();
        for (String down : BROKERS) {
            // The broker fails while its predecessor in the rollout is catching up.
            String replaced = down.equals("milena-2") ? "milena-1" : "milena-2";
            brokers.setWhenReplaced(replaced, Health.NOT_READY);
            changeConfig();
            awaitWaitingFor(replaced + " (not-ready)");
            takeDown(down);
            brokers.set(replaced, Health.READY);
            awaitWaitingFor(down + " (not-ready)");
            assertThat(kubelet.takeStops()).containsExactlyInAnyOrder(replaced, down);
            brokers.set(down, Health.READY);
            kubelet.awaitRollout();
            assertThat(kubelet.takeStops()).hasSize(1).isSubsetOf(BROKERS);
        }
    }

    @Test
    void aRolloutWaitsForALostNodeThatKubernetesHasNotNoticed() throws Exception {
        install();
        brokers.set("milena-0", Health.LOST);
        kubelet.await("the loss", () -> !PodWorker.passes(kubernetes, kubelet.pod("milena-0"), "readinessProbe"));
        kubernetes.run("kubectl", "rollout", "restart", "statefulset/milena").ok();
        awaitWaitingFor("milena-0 (not-responding)");
        assertThat(kubelet.takeStops()).isEmpty();
        brokers.set("milena-0", Health.READY);
        kubernetes.run(List.of("sh", "-e"), Manual.block("updatedReplicas")).ok();
        kubelet.awaitRollout();
        assertThat(kubelet.takeStops()).containsExactly("milena-2", "milena-1", "milena-0");
    }

    @ParameterizedTest
    @CsvSource({SimulatedBrokers.FAILS_TO_START + ", not-started", SimulatedBrokers.NEVER_READY + ", not-ready"})
    void aBadRevisionStopsOneBrokerUntilItIsRolledBack(String config, String state) {
        install();
        upgrade(config(config)).ok();
        awaitWaitingFor("milena-2 (" + state + ")");
        assertThat(kubelet.takeStops()).containsExactly("milena-2");
        assertThat(evict("milena-1").out()).as("a drain of its node").contains("disruption budget");

        brokers.set("milena-0", Health.NOT_STARTED); // its container restarts, and must keep the revision that works
        awaitWaitingFor("milena-0 (not-started), milena-2 (" + state + ")");
        brokers.set("milena-0", Health.READY);
        kubelet.awaitReady("milena-0");
        kubernetes.run("helm", "rollback", "milena").ok();
        kubelet.awaitRollout();
        assertThat(kubelet.takeStops()).singleElement().isIn("milena-2", "milena-2 before its start");
    }

    @Test
    void runningBrokersThatAreAllUnreadyGetACorrectionOnlyByHand() {
        helm("install", config(SimulatedBrokers.NEVER_READY)).ok();
        kubelet.await("three pods", () -> Stream.of(BROKERS).allMatch(broker -> kubelet.pod(broker).path("status").has("podIP")));
        changeConfig();
        awaitWaitingFor("milena-0 (not-ready), milena-1 (not-ready), milena-2 (not-ready)");
        assertThat(kubelet.takeStops()).isEmpty();
        kubernetes.run("kubectl", "delete", "pods", "milena-0", "milena-1", "milena-2").ok();
        kubelet.awaitRollout();
    }

    @Test
    void aCorrectionReachesBrokersThatAllFailToStartAndNeedEachOther() {
        List.of(BROKERS).forEach(broker -> brokers.set(broker, Health.NOT_READY));
        helm("install", config(SimulatedBrokers.FAILS_TO_START)).ok();
        kubelet.await("three pods", () -> Stream.of(BROKERS).allMatch(broker -> kubelet.pod(broker).path("status").has("podIP")));
        upgrade("tls.enabled=false").ok();
        String revision = kubelet.revision();
        kubelet.await("three corrected pods", () -> Stream.of(BROKERS).allMatch(broker -> kubelet.hasRevision(broker, revision)));
        assertThat(kubelet.takeStops()).hasSize(3).allMatch(stop -> stop.endsWith("before its start"));
    }

    @Test
    void allBrokersComeBackTogetherAfterAnOutage() {
        install();
        List.of(BROKERS).forEach(broker -> brokers.setWhenReplaced(broker, Health.NOT_READY));
        kubernetes.run("kubectl", "delete", "pods", "--selector=app.kubernetes.io/component=broker").ok();
        kubelet.await("three started brokers, none of which is ready", () -> Stream.of(BROKERS).map(kubelet::pod)
                .map(pod -> pod.at("/status/containerStatuses/0"))
                .allMatch(container -> container.path("started").asBoolean() && !container.path("ready").asBoolean()));
    }

    @Test
    void aBrokerIsAddedWithoutARestartAndRemovedOnlyWithoutReplicas() throws Exception {
        install();
        upgrade("brokers.replicas=4").ok();
        kubelet.awaitReady("milena-3");

        assertThat(upgrade("brokers.replicas=3").code()).isNotZero();
        kubelet.awaitLog("milena-check", "The number of brokers stays at 4. To check that the others have no replicas, the secret milena-tokens");
        kubernetes.run("kubectl", "create", "secret", "generic", "milena-tokens", "--from-literal=viewer=simulated").ok();
        brokers.listMembers("<html>Not Milena</html>");
        assertThat(upgrade("brokers.replicas=3").code()).isNotZero();
        kubelet.awaitLog("milena-check", "cannot be read");
        brokers.listMembers(members(7));
        assertThat(kubernetes.run("helm", "rollback", "milena", "1").code()).isNotZero();
        kubelet.awaitLog("milena-check", "Broker 3 has 7 replicas. Drain it first");
        // Helm leaves a refused rollback pending. If this assertion fails, Helm no longer does, and the manual's remedy can go.
        assertThat(upgrade("brokers.replicas=4").err()).contains("another operation");
        kubernetes.run("helm", "rollback", "milena", "2").ok();
        assertThat(kubelet.takeStops()).isEmpty();

        brokers.listMembers(members(0));
        upgrade("brokers.replicas=3").ok();
        kubelet.await("the removal", () -> kubelet.pod("milena-3").isMissingNode());
        assertThat(kubelet.takeStops()).containsExactly("milena-3");
        kubernetes.run("kubectl", "get", "persistentvolumeclaim", "data-milena-3").ok();
    }

    private static String members(int replicasOfLast) {
        return """
                {"items":[{"cache":{"bytes":0},"id":2,"leaders":4,"replicas":12,"state":"LIVE"},{"id":3,"leaders":0,"replicas":%d}],"total":2}
                """.formatted(replicasOfLast);
    }

    @Test
    void brokersAreSpreadOverTheZonesAndDoNotStartWithoutKnowingTheirs() throws Exception {
        helm("install", "zones.enabled=true,zones.source=pod").ok();
        for (String broker : BROKERS) {
            kubelet.awaitLog(broker, "The zone is unknown. Kubernetes has not copied the label");
            assertThat(kubelet.isReady(broker)).isFalse();
        }
        upgrade("zones.enabled=true,zones.source=node").ok();
        kubelet.awaitRollout();
        List<String> racks = new ArrayList<>();
        for (String broker : BROKERS) {
            JsonNode pod = kubelet.pod(broker);
            Path tmp = new PodInputs(kubernetes, pod).writeVolume(Commands.named(pod.at("/spec/volumes"), "tmp"));
            racks.add(Files.readString(tmp.resolve("zone")).strip());
            assertThat(racks).last().isEqualTo(ControlPlane.zoneOf(pod));
        }
        assertThat(racks).containsExactlyInAnyOrder("zone-a", "zone-b", "zone-c");
    }

    private void install() {
        assertThat(helm("install", "tls.enabled=false")).satisfies(Commands.Result::ok)
                .extracting(Commands.Result::err).asString().doesNotContainIgnoringCase("warning");
        kubelet.awaitReady(BROKERS);
    }

    private void changeConfig() {
        upgrade("brokers.config.num\\.partitions=" + ++changes).ok();
    }

    private static String config(String key) {
        return "brokers.config." + key.replace(".", "\\.") + "=true";
    }

    private static Commands.Result upgrade(String values) {
        return helm("upgrade", values);
    }

    private static Commands.Result helm(String action, String values) {
        return kubernetes.run("helm", action, "milena", Commands.CHART, "--set", "image=milena:test,tls.enabled=false", "--set", values);
    }

    private static void apply(String manifest) {
        kubernetes.run(List.of("kubectl", "apply", "--warnings-as-errors", "-f", "-"), manifest).ok();
    }

    private Commands.Result evict(String pod) {
        String path = "/api/v1/namespaces/" + kubelet.pod(pod).at("/metadata/namespace").asText() + "/pods/" + pod + "/eviction";
        return kubernetes.request("POST", path, "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod + "\"}}");
    }

    /** Returns when the StatefulSet controller knows. */
    private void takeDown(String broker) {
        brokers.set(broker, Health.NOT_READY);
        kubelet.await(broker + " to be down", () -> !kubelet.isReady(broker));
        String path = "/apis/apps/v1/namespaces/" + kubelet.pod(broker).at("/metadata/namespace").asText() + "/statefulsets/milena";
        kubelet.await("the StatefulSet's status", () -> kubernetes.get(path).at("/status/readyReplicas").asInt() < BROKERS.length);
    }

    /** The log shows that the rollout has looked at the brokers and decided to stop none. */
    private void awaitWaitingFor(String states) {
        kubelet.awaitLog(ROLLOUT, "Revision " + kubelet.revision() + ": waiting for " + states + ".");
    }
}
