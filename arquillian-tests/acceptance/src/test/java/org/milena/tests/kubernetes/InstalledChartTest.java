package org.milena.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.CheapJvm;
import org.milena.testing.LongRun;
import org.milena.testing.process.S3Server;
import org.milena.tests.acceptance.cluster.Installation;

/**
 * Follows the manual's page with real servers: three secured brokers, a Connect worker and SQL, each with the variables, files and command of its
 * pod. The methods are the phases of one scenario.
 */
@LongRun
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InstalledChartTest {

    private static final String[] BROKERS = {"milena-0", "milena-1", "milena-2"};
    private static final String PASSWORD = "$(POD_NAME) $$ ${a} #b";
    private static final String INSIDE = "milena.kafka.svc:9092";
    private static final String OUTSIDE = "kafka-1.example.test:9094";
    private static final String CONSOLE = "https://milena.kafka.svc:8443/milena";
    private static final String CHEAP_JVM = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    private static ControlPlane kubernetes;
    private static Kubelet kubelet;
    private static Backends backends;
    private static Path directory;

    @BeforeAll
    static void install(@TempDir Path temporary) throws Exception {
        directory = temporary;
        kubernetes = new ControlPlane(directory);
        kubernetes.start(true);
        kubernetes.useNewNamespace("kafka");
        Containers containers = new Containers(kubernetes);
        Path plugin = Files.createDirectories(containers.addServers().resolve("plugins/file")).resolve("connect-file.jar");
        Files.copy(Installation.jarOf("org.apache.kafka.connect.file.FileStreamSourceConnector"), plugin);
        kubelet = new Kubelet(kubernetes, containers, null, "kafka");
        createSecrets();
        backends = new Backends(kubernetes);
        backends.startDatabase(directory.resolve("database-password"));
        backends.startBucket();

        write("values.yaml", Manual.block("zones:") + Manual.block("connect:") + Manual.block("tieredStorage:"));
        write("test.yaml", """
                openShift: true
                zones: {source: pod}
                external: {enabled: true, host: "kafka-{id}.example.test", tlsSecret: outside}
                tieredStorage: {endpoint: "%1$s"}
                brokers:
                  javaOptions: -Xmx512m %2$s
                  secretVariables: [variables]
                  config: {remote.log.manager.task.interval.ms: 1000, log.retention.check.interval.ms: 1000, milena.log.dir.min.free: 0}
                connect: {replicas: 1, javaOptions: -Xmx512m %2$s, secretFiles: [lines]}
                sql:
                  javaOptions: -Xmx512m %2$s
                  config: {milena.sql.engine.jvm.options: %2$s}
                """.formatted(Backends.S3_ENDPOINT, CHEAP_JVM));
        Files.createSymbolicLink(directory.resolve("deploy"), Commands.CHECKOUT.resolve("deploy"));
        shell(Manual.block("helm install").strip() + " --values test.yaml");
        kubelet.awaitReady(BROKERS);
        kubelet.await("the bootstrap service", () -> https(CONSOLE + "/health/ready").code() == 0);
        shell(Manual.block("milena-tokens").replace("--connect-to ::127.0.0.1:", ""));
    }

    private static void createSecrets() throws Exception {
        write("database-url", Backends.DATABASE_URL);
        write("database-user", Backends.DATABASE_USER);
        write("database-password", PASSWORD);
        write("admin-password", PASSWORD);
        shell(Manual.block("--from-file=database-url"));
        for (String authority : List.of("ca", "outside-ca")) {
            createCertificate(authority);
        }
        issueCertificate();
        putTlsSecret("outside", "outside-ca", Stream.of("*.example.test"));
        putSecret("milena-s3", Map.of("access-key-id", S3Server.ACCESS_KEY_ID, "secret-access-key", S3Server.SECRET_ACCESS_KEY));
        putSecret("variables", Map.of("MILENA_AUTO_CREATE_TOPICS_ENABLE", "false"));
        putSecret("lines", Map.of("orders", "first\nsecond\n"));
    }

    /** Does cert-manager's work for the manual's Certificate, and returns the new certificate. */
    private static String issueCertificate() throws Exception {
        JsonNode request = new YAMLMapper().readTree(Manual.block("kind: Certificate")).get("spec");
        return putTlsSecret(request.get("secretName").asText(), "ca", Commands.items(request.get("dnsNames")).map(JsonNode::asText));
    }

    private static String putTlsSecret(String name, String authority, Stream<String> hosts) throws IOException {
        createCertificate(name, "-CA", authority + ".crt", "-CAkey", authority + ".key", "-addext", "basicConstraints=CA:FALSE",
                "-addext", hosts.collect(Collectors.joining(",DNS:", "subjectAltName=DNS:", "")));
        putSecret(name, Map.of("tls.crt", read(name + ".crt"), "tls.key", read(name + ".key"), "ca.crt", read(authority + ".crt")));
        return read(name + ".crt").strip();
    }

    /** CertificateAuthority cannot issue wildcards. */
    private static void createCertificate(String name, String... options) {
        kubernetes.run(Commands.concat(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-days", "90", "-subj", "/CN=" + name,
                "-keyout", name + ".key", "-out", name + ".crt"), options), "").ok();
    }

    private static String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    @AfterAll
    static void stop() throws Exception {
        if (kubelet != null) {
            kubelet.close();
        }
        kubernetes.close();
    }

    @Test
    @Order(1)
    void theProbesPassAndTheBrokersIgnoreNoVariable() {
        for (String broker : BROKERS) {
            assertThat(List.of("startupProbe", "readinessProbe", "livenessProbe"))
                    .allMatch(probe -> PodWorker.passes(kubernetes, kubelet.pod(broker), probe));
            assertThat(kubelet.log(broker).stream().filter(line -> line.contains(PASSWORD))).isEmpty();
            assertThat(kubelet.log(broker).stream().filter(line -> line.contains("[org.milena.config]") || line.contains("Ignoring")))
                    .as("warnings other than those about the test's awkward password").allMatch(line -> line.matches(".*password has quotes.*"));
        }
    }

    @Test
    @Order(2)
    void recordsPassThroughBothListeners() throws Exception {
        createTopic("greetings", "{}");
        kcat(INSIDE, "from inside", "-P", "-t", "greetings", "-p", "0").ok();
        kcat(OUTSIDE, "from outside", "-P", "-t", "greetings", "-p", "0").ok();
        assertThat(consume(INSIDE, "greetings")).containsExactly("from inside", "from outside");
        assertThat(consume(OUTSIDE, "greetings")).containsExactly("from inside", "from outside");

        assertThat(kcat(INSIDE, "", "-L").ok()).contains("broker 2 at milena-2.milena-pods.kafka.svc:9092");
        JsonNode metadata = kcat(OUTSIDE, "", "-L", "-J", "-t", "greetings").json();
        assertThat(metadata.get("brokers").findValuesAsText("name"))
                .containsExactlyInAnyOrder("kafka-0.example.test:9094", "kafka-1.example.test:9094", "kafka-2.example.test:9094");
        assertThat(metadata.at("/topics/0/partitions")).hasSize(6).allMatch(partition -> partition.get("replicas").size() == 3);
    }

    @Test
    @Order(3)
    void eachBrokerHasTheRackOfItsNode() throws Exception {
        Path properties = write("admin.properties", """
                security.protocol=SASL_SSL
                sasl.mechanism=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="%s";
                ssl.truststore.type=PEM
                ssl.truststore.location=ca.crt
                bootstrap.servers=%s
                """.formatted(PASSWORD, INSIDE));
        String racks = kubernetes.run(CheapJvm.command("-cp", System.getProperty("java.class.path"), PrintRacks.class.getName(),
                properties.toString()), "").ok();
        assertThat(racks.lines()).containsExactlyInAnyOrderElementsOf(IntStream.range(0, BROKERS.length)
                .mapToObj(id -> id + " " + ControlPlane.zoneOf(kubelet.pod(BROKERS[id]))).toList());
    }

    @Test
    @Order(4)
    void aUserWithoutAnAclIsRefused() throws Exception {
        String password = admin(CONSOLE + "/api/v1/users", "--json", "{\"name\": \"billing\"}").json().get("password").asText();
        assertThat(kcatAs("billing", password, OUTSIDE, "refused", "-P", "-t", "greetings").err()).contains("authorization failed");
        assertThat(https(CONSOLE + "/metrics").err()).contains("401");
    }

    @Test
    @Order(5)
    void aTieredTopicReachesTheBucket() throws Exception {
        createTopic("history", "{\"remote.storage.enable\": \"true\", \"local.retention.ms\": \"1000\"}");
        kcat(INSIDE, "for the bucket", "-P", "-t", "history", "-p", "0").ok();
        kubelet.await("the upload", () -> backends.bucketContains("for the bucket"));
    }

    @Test
    @Order(6)
    void connectCopiesAFileInItsOwnPod() throws Exception {
        awaitService("connect");
        createTopic("orders", "{}");
        String connectors = "https://milena-connect.kafka.svc:8443/milena-connect/connectors";
        admin(connectors, "--json", """
                {"name": "orders", "config": {"connector.class": "FileStreamSource", "file": "/etc/milena/secrets/lines/orders", "topic": "orders",
                 "value.converter": "org.apache.kafka.connect.storage.StringConverter"}}""").ok();
        kubelet.await("the file's lines", () -> consume(INSIDE, "orders").size() == 2);
        assertThat(consume(INSIDE, "orders")).containsExactlyInAnyOrder("first", "second");
        String worker = admin(connectors + "/orders/status").json().at("/connector/worker_id").asText();
        assertThat(worker).startsWith("milena-connect-0.milena-pods.kafka.svc:8443");
        https("https://milena-connect-0.milena-pods.kafka.svc:8443/milena-connect/health").ok();
    }

    @Test
    @Order(7)
    void sqlRunsAQueryInItsOwnPod() throws Exception {
        awaitService("sql");
        assertThat(https("https://milena-sql.kafka.svc:8443/milena-sql/api/v1/status").err()).contains("401");
        admin("https://milena-sql.kafka.svc:8443/milena-sql/api/v1/statements", "--json",
                "{\"sql\": \"CREATE TABLE loud WITH ('value.format' = 'json-schema') AS SELECT UPPER(_value) AS greeting FROM greetings\"}").ok();
        kubelet.await("the query's results", () -> consume(INSIDE, "loud").toString().contains("FROM OUTSIDE"));
        assertThat(Stream.of(BROKERS).flatMap(broker -> kubelet.log(broker).stream())).noneMatch(line -> line.contains("milena-sql.war"));
    }

    private void awaitService(String service) {
        kubelet.awaitReady("milena-" + service + "-0");
        kubelet.await("the service's name", () -> https("https://milena-%s.kafka.svc:8443/milena-%1$s/health".formatted(service)).code() == 0);
        assertThat(kubelet.log("milena-" + service)).noneMatch(line -> line.contains("milena.ear"));
    }

    /** Sends the requests that the PodMonitors describe. */
    @Test
    @Order(8)
    void prometheusCouldScrapeEveryPod() throws Exception {
        String rendered = kubernetes.run("helm", "template", "milena", Commands.CHART, "-f", "values.yaml", "--set", "monitoring.prometheus=true")
                .ok();
        Map<String, String> metrics = new HashMap<>();
        for (JsonNode monitor : new YAMLMapper().readerFor(JsonNode.class).<JsonNode>readValues(rendered).readAll()) {
            if (monitor.path("kind").asText().equals("PodMonitor")) {
                String selector = monitor.at("/spec/selector/matchLabels").properties().stream()
                        .map(label -> label.getKey() + "=" + label.getValue().asText()).collect(Collectors.joining(","));
                kubernetes.get("/api/v1/namespaces/kafka/pods?labelSelector=" + selector).get("items")
                        .forEach(pod -> metrics.put(pod.at("/metadata/name").asText(), scrape(pod, monitor.at("/spec/podMetricsEndpoints/0"))));
            }
        }
        assertThat(metrics).hasSize(5);
        assertThat(BROKERS).allMatch(broker -> metrics.get(broker).contains("kafka_server_replicamanager_underreplicatedpartitions"));
        assertThat(metrics.get("milena-connect-0")).contains("milena_connect_worker_running 1");
        assertThat(metrics.get("milena-sql-0")).contains("milena_sql_up 1");
    }

    private String scrape(JsonNode pod, JsonNode endpoint) {
        JsonNode credentials = endpoint.at("/authorization/credentials");
        JsonNode secret = kubernetes.get("/api/v1/namespaces/kafka/secrets/" + credentials.get("name").asText()).get("data");
        String token = new String(Base64.getDecoder().decode(secret.get(credentials.get("key").asText()).asText()), StandardCharsets.UTF_8);
        String port = Commands.named(pod.at("/spec/containers/0/ports"), endpoint.get("port").asText()).get("containerPort").asText();
        String host = endpoint.at("/tlsConfig/serverName").asText();
        String url = endpoint.get("scheme").asText() + "://" + host + ":" + port + endpoint.get("path").asText();
        return httpsWith("Bearer " + token, url, "--connect-to", "::" + pod.at("/status/podIP").asText() + ":").ok();
    }

    @Test
    @Order(9)
    void aRenewedCertificateNeedsNoRestart() throws Exception {
        String renewed = issueCertificate();
        JsonNode pod = kubelet.pod("milena-0");
        new PodInputs(kubernetes, pod).writeVolume(Commands.named(pod.at("/spec/volumes"), "tls"));
        for (String port : List.of("9092", "8443")) {
            kubelet.await("the new certificate on " + port,
                    () -> kubernetes.run("openssl", "s_client", "-connect", "milena-0:" + port).out().contains(renewed));
        }
        assertThat(kubelet.takeStops()).isEmpty();
    }

    @Test
    @Order(10)
    void aBrokerWithReplicasIsNotRemoved() {
        assertThat(upgrade("--skip-schema-validation", "--set", "brokers.replicas=2").code()).isNotZero();
        assertThat(kubelet.log("milena-check")).anyMatch(line -> line.matches("The number of brokers stays at 3. Broker 2 has \\d+ replicas.*"));
        assertThat(kubelet.takeStops()).isEmpty();
    }

    @Test
    @Order(11)
    void aRolloutChangesAConfigAndKeepsTheRecords() throws Exception {
        upgrade("--set", "brokers.config.num\\.partitions=2").ok();
        kubelet.awaitRollout();
        assertThat(kubelet.takeStops()).containsExactly("milena-2", "milena-1", "milena-0");
        assertThat(consume(OUTSIDE, "greetings")).containsExactly("from inside", "from outside");
        createTopic("later", "{}");
        assertThat(kcat(INSIDE, "", "-L", "-J", "-t", "later").json().at("/topics/0/partitions")).hasSize(2);
    }

    private static Commands.Result upgrade(String... options) {
        List<String> upgrade = List.of("helm", "upgrade", "milena", Commands.CHART, "-f", "values.yaml", "-f", "test.yaml");
        return kubernetes.run(Commands.concat(upgrade, options), "");
    }

    private static void createTopic(String name, String configs) throws IOException {
        admin(CONSOLE + "/api/v1/topics", "--json", "{\"name\": \"" + name + "\", \"settings\": " + configs + "}").ok();
        for (String bootstrap : List.of(INSIDE, OUTSIDE)) {
            kubelet.await("the topic " + name, () -> kcat(bootstrap, "", "-L", "-t", name).out().contains("partition 0, leader"));
        }
    }

    private static List<String> consume(String bootstrap, String topic) throws IOException {
        return kcat(bootstrap, "", "-C", "-e", "-q", "-t", topic).out().lines().toList();
    }

    private static Commands.Result kcat(String bootstrap, String input, String... arguments) throws IOException {
        return kcatAs("admin", PASSWORD, bootstrap, input, arguments);
    }

    private static Commands.Result kcatAs(String user, String password, String bootstrap, String input, String... arguments) throws IOException {
        write("kcat.conf", "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nssl.endpoint.identification.algorithm=https\n"
                + "sasl.username=" + user + "\nsasl.password=" + password + "\n"
                + "ssl.ca.location=" + (bootstrap.equals(INSIDE) ? "ca.crt" : "outside-ca.crt") + "\n");
        return kubernetes.run(Commands.concat(List.of("kcat", "-F", "kcat.conf", "-m", "120", "-b", bootstrap), arguments), input);
    }

    private static Commands.Result admin(String... arguments) {
        return httpsWith("Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(StandardCharsets.UTF_8)), arguments);
    }

    private static Commands.Result https(String url) {
        return httpsWith("", url);
    }

    private static Commands.Result httpsWith(String authorization, String... arguments) {
        return kubernetes.run(Commands.concat(List.of("curl", "-sS", "--fail-with-body", "--cacert", "ca.crt", "--header", "@-"), arguments),
                "Authorization: " + authorization);
    }

    private static void putSecret(String name, Map<String, String> keys) throws IOException {
        kubernetes.run(List.of("kubectl", "apply", "-f", "-"), Commands.JSON.writeValueAsString(
                Map.of("apiVersion", "v1", "kind", "Secret", "metadata", Map.of("name", name), "stringData", keys))).ok();
    }

    private static void shell(String script) {
        kubernetes.run("sh", "-ec", script).ok();
    }

    private static Path write(String file, String text) throws IOException {
        return Files.writeString(directory.resolve(file), text);
    }
}
