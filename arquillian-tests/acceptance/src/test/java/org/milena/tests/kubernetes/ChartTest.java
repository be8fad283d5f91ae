package org.milena.tests.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.alerts.Promtool;
import org.milena.testing.process.ExternalProcess;

/** What Helm renders from the chart, and what it refuses. */
class ChartTest {

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String AWKWARD = "a: \"b\" #c\n{{ .Release.Name }} $(POD_NAME) $$ \\n ü";

    @TempDir
    private Path directory;

    @Test
    void thePackagedChartPassesLintAndHasTheMonitoringFiles() throws Exception {
        Commands.run("helm", "package", Commands.CHART, "--destination", directory.toString()).ok();
        String chart = directory.resolve("milena-" + System.getProperty("milena.test.version") + ".tgz").toString();
        Path values = Files.writeString(directory.resolve("values.yaml"), Manual.block("zones:") + Manual.block("external:")
                + Manual.block("connect:") + Manual.block("tieredStorage:") + Manual.block("monitoring:"));
        Commands.run("helm", "lint", "--strict", chart, "--values", values.toString()).ok();
        Map<String, JsonNode> objects = objects(Commands.run("helm", "template", "milena", chart, "-n", "kafka", "--values", values.toString()));

        assertThat(Commands.parse(objects.get("ConfigMap/milena-dashboard").at("/data/milena.json").asText()))
                .isEqualTo(Commands.parse(monitoringFile("grafana-dashboard.json")));
        String job = objects.get("PodMonitor/milena-broker").at("/spec/podMetricsEndpoints/0/relabelings/0/replacement").asText();
        List<JsonNode> groups = new ArrayList<>();
        for (String file : List.of("alerts.yaml", "connect-alerts.yaml", "sql-alerts.yaml")) {
            for (JsonNode group : YAML.readTree(monitoringFile(file)).get("groups")) {
                groups.add(Commands.parse(group.toString().replace("job=~\\\"milena.*\\\"", "job=\\\"" + job + "\\\"")));
            }
        }
        JsonNode rules = objects.get("PrometheusRule/milena").get("spec");
        assertThat(rules.get("groups")).containsExactlyElementsOf(groups);
        assertThat(rules.toString()).contains("{{ $labels.instance }}", "milena/kafka/milena").doesNotContain("job=~");
        new Promtool(Files.writeString(directory.resolve("rules.json"), rules.toString())).run("check", "rules", "rules.json");
        assertThat(objects.get("Service/milena-external-2").at("/metadata/annotations").elements().next().asText()).isEqualTo("kafka-2.example.com");
        assertThat(objects.values()).noneMatch(object -> object.get("kind").asText().equals("Secret"));
    }

    @Test
    void valuesStayText() throws Exception {
        Map<String, Object> config = Map.of("super.users", AWKWARD, "log.retention.ms", 604_800_000_000L, "log.cleaner.min.cleanable.ratio", 0.25,
                "auto.create.topics.enable", false, "min.insync.replicas", 1);
        JsonNode pod = objects(template(Commands.JSON.writeValueAsString(Map.of("podAnnotations", Map.of("note", AWKWARD),
                "brokers", Map.of("javaOptions", AWKWARD, "config", config))))).get("StatefulSet/milena").at("/spec/template");

        Properties properties = new Properties();
        properties.load(new StringReader(pod.at("/metadata/annotations").get("milena.org/properties").asText()));
        config.forEach((key, value) -> assertThat(properties).containsEntry(key, value.toString()));
        assertThat(pod.at("/metadata/annotations/note").asText()).isEqualTo(AWKWARD);
        String options = Commands.named(pod.at("/spec/containers/0/env"), "JAVA_OPTS").get("value").asText();
        assertThat(PodInputs.expand(options, Map.of("POD_NAME", "milena-0"))).isEqualTo(AWKWARD);
    }

    @Test
    void podsGetTheUsersLabelsPlacementKeysAndVolumes() throws Exception {
        Map<String, JsonNode> objects = objects(template("""
                podLabels: {team: payments}
                priorityClassName: high
                secretKeys: {database-password: password, ca.crt: root.pem, services: token}
                connect: {enabled: true, affinity: {nodeAffinity: {}}}
                brokers:
                  javaOptions: -Xmx8g -Xmx3g
                  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}}
                  extraVolumes: [{name: kerberos, configMap: {name: krb5}}]
                  extraVolumeMounts: [{name: kerberos, mountPath: /etc/krb5}]
                """));

        assertThat(objects.values().stream().map(object -> object.at("/spec/template")).filter(pod -> !pod.isMissingNode())).hasSizeGreaterThan(2)
                .allMatch(pod -> pod.at("/metadata/labels/team").asText().equals("payments"))
                .allMatch(pod -> pod.at("/spec/priorityClassName").asText().equals("high"));
        JsonNode broker = objects.get("StatefulSet/milena").at("/spec/template/spec");
        assertThat(broker.get("affinity").findValuesAsText("topologyKey")).containsExactly("rack", "kubernetes.io/hostname");
        assertThat(Commands.named(broker.at("/containers/0/env"), "MILENA_DATASOURCE_PASSWORD").findValuesAsText("key")).containsExactly("password");
        assertThat(Commands.named(broker.get("volumes"), "tls").findValuesAsText("key")).containsExactly("tls.crt", "tls.key", "root.pem");
        assertThat(Commands.named(broker.get("volumes"), "kerberos").has("configMap")).isTrue();
        assertThat(Commands.named(broker.at("/containers/0/volumeMounts"), "kerberos").get("mountPath").asText()).isEqualTo("/etc/krb5");
        JsonNode connect = objects.get("StatefulSet/milena-connect").at("/spec/template/spec");
        assertThat(connect.get("affinity").has("nodeAffinity")).isTrue();
        assertThat(Commands.named(connect.at("/containers/0/env"), "MILENA_CONNECT_MILENA_TOKEN").findValuesAsText("key")).containsExactly("token");
    }

    /** The entry script runs with a stand-in for WildFly, which prints the last XA name among its arguments, and its deployments. */
    @Test
    void aServicesPodHasNoApplicationAndItsOwnXaName() throws Exception {
        JsonNode container = objects(template("{tls: {enabled: false}, connect: {enabled: true}}")).get("StatefulSet/milena-connect")
                .at("/spec/template/spec/containers/0");
        Map<String, String> variables = new HashMap<>();
        container.get("env").forEach(variable -> variables.put(variable.get("name").asText(), variable.path("value").asText()));
        variables.putAll(Map.of("POD_INDEX", "1", "JBOSS_HOME", directory.toString(), "MILENA_DATA_DIR", directory.toString()));
        Files.createFile(Files.createDirectories(directory.resolve("standalone/configuration")).resolve("standalone.xml"));
        Path deployments = Files.createDirectories(directory.resolve("standalone/deployments"));
        for (String archive : List.of("milena.ear", "milena-connect.war", "orders.war", "beans.jar")) {
            Files.createFile(deployments.resolve(archive));
        }
        Files.writeString(deployments.resolve("driver.jar"), "META-INF/services/java.sql.Driver");
        Path wildFly = Files.writeString(Files.createDirectories(directory.resolve("bin")).resolve("standalone.sh"),
                "printf '%s\\n' \"$@\" | grep tx.node.id | tail -1; ls \"$JBOSS_HOME/base/deployments\"");
        assertThat(wildFly.toFile().setExecutable(true)).isTrue();
        String script = Files.readString(Commands.CHECKOUT.resolve("deploy/entrypoint.sh")).replace("/tmp/wildfly", "$JBOSS_HOME/base");

        try (ExternalProcess shell = ExternalProcess.start(List.of("sh", "-c", script, "entrypoint.sh",
                PodInputs.expand(container.at("/args/0").asText(), variables)), variables)) {
            assertThat(shell.awaitSuccess(ExternalProcess.PATIENCE))
                    .containsExactly("-Djboss.tx.node.id=milena-connect-1", "driver.jar", "milena-connect.war");
        }
    }

    @Test
    void onOpenShiftNoPodNamesAUserOrAGroup() throws Exception {
        String values = "{zones: {enabled: true}, connect: {enabled: true}, sql: {enabled: true}}";
        assertThat(template(values).ok()).contains("fsGroup: 185").doesNotContain("runAsUser");
        assertThat(template(values, "--api-versions", "security.openshift.io/v1").ok()).doesNotContain("fsGroup:", "runAsUser", "runAsGroup");
    }

    @Test
    void aBrokerAdvertisesItsNodePort() throws Exception {
        Map<String, JsonNode> objects = objects(template("external: {enabled: true, type: NodePort, host: nodes.example.com, port: 30090}"));
        JsonNode container = objects.get("StatefulSet/milena").at("/spec/template/spec/containers/0");
        Map<String, String> variables = new HashMap<>();
        container.get("env").forEach(variable -> variables.put(variable.get("name").asText(), variable.path("value").asText()));
        variables.put("MILENA_NODE_ID", "2");
        String script = PodInputs.expand(container.at("/command/2").asText(), variables)
                .replace("/usr/local/bin/entrypoint.sh", "printenv MILENA_ADVERTISED_LISTENERS");
        try (ExternalProcess shell = ExternalProcess.start(List.of("sh", "-c", script), variables)) {
            assertThat(shell.awaitSuccess(ExternalProcess.PATIENCE)).singleElement().asString().endsWith(",EXTERNAL://nodes.example.com:30092");
        }
        assertThat(objects.get("Service/milena-external-2").at("/spec/ports/0/nodePort").asInt()).isEqualTo(30092);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {replica: 3, brokers: {replicas: 2, storage: {class: a}}, tls: {enabled: "no"}} | replica,/brokers/replicas,class,/tls/enabled
            {external: {host: "$(POD_NAME)"}, tieredStorage: {url: "s3://key:secret@b"}}    | /external/host,/tieredStorage/url
            brokers: {config: {log.retention.ms: 9223372036854775807}}                      | log.retention.ms
            sql: {config: {num.partitions: 1}}                                              | num.partitions
            image: ""                                                                       | Set image
            brokers: {config: {milena.login.oidc.client.secret: a}}                         | MILENA_LOGIN_OIDC_CLIENT_SECRET
            brokers: {config: {milena.listeners: a}}                                        | the chart sets milena.listeners
            brokers: {config: {broker.rack: a}}                                             | the chart sets broker.rack
            external: {enabled: true, host: kafka.example.com}                              | external.host needs {id}
            {external: {enabled: true, host: "{id}.example.com"}, tls: {enabled: false}}    | needs tls.enabled
            external: {enabled: true, host: "kafka-{id}.example.com."}                      | Remove the dot
            external: {enabled: true, host: nodes.example.com, type: NodePort}              | range of node ports
            brokers: {config: {default.replication.factor: 5}}                              | larger than brokers.replicas
            brokers: {javaOptions: -Xmx1g -Xmx6G}                                           | brokers.javaOptions,4Gi
            brokers: {javaOptions: -Xms2g, resources: {limits: {memory: 2.1G}}}             | brokers.javaOptions,2.1G
            sql: {enabled: true, javaOptions: "-XX:MaxHeapSize=4000000000"}                 | sql.javaOptions,3Gi
            podLabels: {app.kubernetes.io/component: mine}                                  | Remove the label
            brokers: {javaOptions: "-XX:MaxRAMPercentage=100"}                              | brokers.javaOptions
            brokers: {extraVolumes: [{name: data}]}                                         | a volume named data
            secretKeys: {password: a}                                                       | password
            brokers: {acceptedDowntime: ["a&b"]}                                            | acceptedDowntime
            tieredStorage: {secret: s3}                                                     | Set tieredStorage.url
            """)
    void badValuesAreRefusedByName(String values, String causes) throws Exception {
        Commands.Result refusal = template(values);
        assertThat(refusal.code()).isNotZero();
        assertThat(refusal.err()).contains(causes.split(","));
    }

    private Commands.Result template(String values, String... options) throws IOException {
        Path image = Files.writeString(directory.resolve("image.yaml"), "image: milena:test");
        Path file = Files.writeString(directory.resolve("values.yaml"), values);
        return Commands.run(Commands.concat(List.of("helm", "template", "milena", Commands.CHART, "-f", image.toString(), "-f", file.toString()),
                options), "");
    }

    /** By kind and name. */
    static Map<String, JsonNode> objects(Commands.Result rendered) throws IOException {
        return YAML.readerFor(JsonNode.class).<JsonNode>readValues(rendered.ok()).readAll().stream().filter(object -> object.has("kind"))
                .collect(Collectors.toMap(object -> object.get("kind").asText() + "/" + object.at("/metadata/name").asText(), object -> object));
    }

    private static String monitoringFile(String name) throws IOException {
        return Files.readString(Commands.CHECKOUT.resolve("deploy/monitoring").resolve(name));
    }
}
