package org.milena.tests.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.process.ExternalProcess;

/** etcd, the API server with RBAC, the scheduler and the controllers that the chart relies on. The nodes and volumes exist only as objects. */
final class ControlPlane implements AutoCloseable {

    /** The first zone has most nodes, so the brokers reach all three only by their spread constraint. */
    private static final List<String> ZONES = List.of("zone-a", "zone-a", "zone-a", "zone-a", "zone-b", "zone-c");
    private static final int VOLUMES = 50;
    private static final String SERVER = "https://kubernetes.default.svc";
    private static final String CONTROLLERS = "statefulset,deployment,replicaset,job,disruption,serviceaccount,root-ca-cert-publisher,"
            + "endpointslice,persistentvolume-binder";

    private final Path directory;
    private final Network network;
    private final Deque<ExternalProcess> processes = new ArrayDeque<>();
    private ExternalProcess controllers;

    ControlPlane(Path directory) throws IOException {
        this.directory = directory;
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        network = new Network(directory);
    }

    /** @param copiesZones whether a pod gets the zone label of its node, as by default from Kubernetes 1.35 on */
    void start(boolean copiesZones) throws Exception {
        writeCredentials();
        start("etcd", "--data-dir", file("etcd"), "--unsafe-no-fsync", "--log-level=error");
        ExternalProcess server = start("kube-apiserver", "--etcd-servers=http://127.0.0.1:2379", "--bind-address=" + Network.GATEWAY,
                "--advertise-address=" + Network.GATEWAY, "--secure-port=443", "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.75.0.0/16", "--tls-cert-file=" + file("api.crt"), "--tls-private-key-file=" + file("api.key"),
                "--service-account-key-file=" + file("api.crt"), "--service-account-signing-key-file=" + file("api.key"),
                "--service-account-issuer=" + SERVER, "--token-auth-file=" + file("tokens.csv"), "--authorization-mode=RBAC",
                "--disable-admission-plugins=TaintNodesByCondition", "--feature-gates=PodTopologyLabelsAdmission=" + copiesZones);
        server.await("the API server", ExternalProcess.PATIENCE, lines -> request("GET", "/readyz", "").code() == 0);
        startControllers(false);
        start("kube-scheduler", "--kubeconfig=" + file("kubeconfig"), "--secure-port=0", "--leader-elect=false");
        createNodesAndVolumes();
    }

    private void writeCredentials() throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        X509Bundle certificate = authority.issue("CN=api", builder -> builder.addSanDnsName("kubernetes.default.svc"));
        authority.writePemTruststore(directory.resolve("api-ca.crt"));
        Files.writeString(directory.resolve("api.crt"), certificate.getCertificatePEM());
        Files.writeString(directory.resolve("api.key"), certificate.getPrivateKeyPEM());
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens.csv"), token + ",test,test,system:masters\n");
        Files.writeString(directory.resolve("authorization"), "Authorization: Bearer " + token + "\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "%s", certificate-authority: api-ca.crt}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(SERVER, token));
    }

    /** Starts the controllers, or restarts them with another value of the feature gate MaxUnavailableStatefulSet. */
    void startControllers(boolean maxUnavailable) {
        if (controllers != null) {
            controllers.close();
        }
        controllers = start("kube-controller-manager", "--kubeconfig=" + file("kubeconfig"), "--secure-port=0", "--leader-elect=false",
                "--controllers=" + CONTROLLERS, "--root-ca-file=" + file("api-ca.crt"), "--pvclaimbinder-sync-period=2s",
                "--flex-volume-plugin-dir=" + file("flex-volumes"), "--feature-gates=MaxUnavailableStatefulSet=" + maxUnavailable);
    }

    private void createNodesAndVolumes() {
        for (int node = 0; node < ZONES.size(); node++) {
            request("POST", "/api/v1/nodes", """
                    {"metadata": {"name": "node-%d", "labels": {"kubernetes.io/hostname": "node-%1$d", "topology.kubernetes.io/zone": "%s"}},
                     "status": {"allocatable": {"cpu": "256", "memory": "1Ti", "pods": "200"}, "conditions": [{"type": "Ready", "status": "True"}]}}
                    """.formatted(node, ZONES.get(node))).ok();
        }
        for (int volume = 0; volume < VOLUMES; volume++) {
            request("POST", "/api/v1/persistentvolumes", """
                    {"metadata": {"name": "volume-%d"},
                     "spec": {"capacity": {"storage": "100Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/never-mounted"}}}
                    """.formatted(volume)).ok();
        }
    }

    static String zoneOf(JsonNode pod) {
        return ZONES.get(Integer.parseInt(pod.at("/spec/nodeName").asText().substring("node-".length())));
    }

    /** Creates a namespace that enforces the restricted pod security standard, and makes it the default of kubectl and Helm. */
    void useNewNamespace(String name) {
        request("POST", "/api/v1/namespaces", """
                {"metadata": {"name": "%s",
                  "labels": {"pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted"}}}
                """.formatted(name)).ok();
        run("kubectl", "config", "set-context", "--current", "--namespace", name).ok();
        controllers.await("the CA of " + name, ExternalProcess.PATIENCE,
                lines -> request("GET", "/api/v1/namespaces/" + name + "/configmaps/kube-root-ca.crt", "").code() == 0);
    }

    /** Starts a program outside the pods, until the control plane is closed. */
    ExternalProcess start(String... command) {
        processes.push(ExternalProcess.start(inside(command), Map.of()));
        return processes.peek();
    }

    /** Runs a program outside the pods. kubectl and Helm act as an administrator. */
    Commands.Result run(String... command) {
        return run(List.of(command), "");
    }

    Commands.Result run(List<String> command, String input) {
        return Commands.run(inside(command.toArray(String[]::new)), input);
    }

    /** Without the test's environment, which may name a proxy or another cluster. */
    private List<String> inside(String... command) {
        return Commands.concat(network.gateway().command("env", "--ignore-environment", "--chdir", directory.toString(),
                "PATH=" + System.getenv("PATH"), "HOME=" + directory, "KUBECONFIG=" + file("kubeconfig")), command);
    }

    Commands.Result request(String method, String path, String body) {
        String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
        List<String> command = Commands.concat(curl(path), "--request", method, "--header", "Content-Type: " + type);
        return Commands.run(body.isEmpty() ? command : Commands.concat(command, "--data-binary", "@-"), body);
    }

    JsonNode get(String path) {
        return request("GET", path, "").json();
    }

    /** Prints a line for each change of the resources. */
    ExternalProcess watch(String path) {
        return ExternalProcess.start(Commands.concat(curl(path + "?watch=true&resourceVersion=0"), "--no-buffer"), Map.of());
    }

    private List<String> curl(String path) {
        return inside("curl", "-sS", "--fail-with-body", "--cacert", file("api-ca.crt"), "--header", "@" + file("authorization"), SERVER + path);
    }

    Network network() {
        return network;
    }

    Path directory() {
        return directory;
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    @Override
    public void close() {
        processes.forEach(ExternalProcess::close);
        network.close();
    }
}
