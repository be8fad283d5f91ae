package org.milena.tools.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** The distribution's {@code bin/milena}, with a script in place of the JVM. That script ends when its base is deleted. */
class LauncherTest {

    private static final Path SOURCES = Path.of("../../deploy/distribution/src/main/dist");

    /** Without this option, a start leaves a recording of classes behind, which writes to the base. */
    private static final String NO_RECORDING = "-Xshare:auto";

    private final Map<String, String> environment = new HashMap<>();
    private Path directory;
    private Path base;
    private Path home;

    @BeforeEach
    void prepare(@TempDir Path temporary) throws IOException {
        directory = temporary.toRealPath();
        base = directory.resolve("my $base");
        Path java = write(directory.resolve("a jre/bin/java"), Files.readString(Path.of("src/test/resources/launcher/java")));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        environment.putAll(Map.of("MILENA_BASE", base.toString(), "JAVA_HOME", directory.resolve("a jre").toString(), "JAVA_OPTS", NO_RECORDING));
        install("old version");
    }

    /** A recording would race with the deletion of the directory, and fail the test only now and then. */
    @AfterEach
    void noRecordingOutlivesTheTest() {
        if (Files.exists(base.resolve("milena.pid"))) {
            assertThat(base.resolve("wildfly/tmp/recording")).doesNotExist();
        }
    }

    @Test
    void anUpgradeKeepsTheNodeIdAndTheConfigurationAndNeedsTheAddOn() throws IOException {
        write(home.resolve("archives/milena-sql.war"), "");
        milena(0, "start");
        String nodeId = Files.readString(base.resolve("wildfly/tx-node-id")).strip();
        assertThat(milena(0, "start")).contains("already running");
        assertThat(milena(1, "run")).contains("Stop it first");
        Path configuration = write(base.resolve("wildfly/configuration/standalone.xml"), "a data source");

        install("new version");
        milena(0, "stop");
        assertThat(milena(1, "start")).contains("milena-sql.war", "add-on");
        environment.put("MILENA_SERVICES", "none");
        milena(0, "start");
        assertThat(base.resolve("deployments/milena.ear").toRealPath()).startsWith(home);
        assertThat(base.resolve("deployments/milena-sql.war")).doesNotExist();
        assertThat(configuration).hasContent("a data source");
        assertThat(recorded("arguments")).contains("-Djboss.tx.node.id=" + nodeId, "-Dmilena.data.dir=" + base, "-Djboss.bind.address=127.0.0.1");

        milena(0, "stop");
        Files.delete(base.resolve("wildfly/tx-node-id"));
        assertThat(milena(1, "start")).contains("tx-node-id is missing");
    }

    @Test
    void theJmsProviderIsDeployedOnlyWhileTheBasesConfigurationNamesIt() throws IOException {
        milena(0, "init");
        install("new version");
        Path archive = write(home.resolve("archives/milena-jms.rar"), "");
        write(home.resolve("wildfly/standalone/configuration/standalone.xml"), "<archive>milena-jms.rar</archive>");
        Path link = Files.createSymbolicLink(base.resolve("deployments/milena-jms.rar"), archive);
        milena(0, "start");
        assertThat(link).doesNotExist();

        base = directory.resolve("new base");
        environment.put("MILENA_BASE", base.toString());
        milena(0, "start");
        assertThat(base.resolve("deployments/milena-jms.rar").toRealPath()).isEqualTo(archive);
    }

    @Test
    void aRehearsalDeploysNoServices() throws IOException {
        write(home.resolve("archives/milena-connect.war"), "");
        write(base.resolve("rehearsal"), "");
        environment.put("MILENA_SERVICES", "connect");
        assertThat(milena(0, "start")).contains("Connect and SQL do not start");
        assertThat(base.resolve("deployments/milena-connect.war")).doesNotExist();
        assertThat(milena(1, "restore")).contains("Stop it first");
    }

    @Test
    void theBrokersRefusalIsPrintedWithoutWildFlysErrors() {
        environment.putAll(Map.of("OUTCOME", "failed", "LOGGED", "[org.milena.broker] (pool) Milena does not start: Repeat milena restore\n"
                + "2026-01-01 00:00:00,000 ERROR MSC000001: Failed to start service"));
        assertThat(milena(1, "start")).contains("Milena does not start: Repeat milena restore").doesNotContain("MSC000001");
    }

    @Test
    void aStalePidFileNeitherStopsAnotherProcessNorPreventsAStart() throws IOException {
        try (ExternalProcess other = ExternalProcess.start(List.of("cat"), Map.of())) {
            write(base.resolve("milena.pid"), other.pid() + "\n");
            milena(3, "status");
            milena(0, "stop");
            assertThat(other.isAlive()).isTrue();
            assertThat(milena(0, "start")).contains("is running as process");
        }
    }

    @Test
    void aStartFailsWithTheCauseUnlessOnlyAnApplicationHasFailed() {
        environment.put("OUTCOME", "exit");
        assertThat(milena(1, "start")).contains("Invalid maximum heap size");
        environment.putAll(Map.of("OUTCOME", "failed", "LOGGED", "an unknown key"));
        assertThat(milena(1, "start")).contains("an unknown key");
        milena(3, "status");
        environment.putAll(Map.of("OUTCOME", "deployed", "LOGGED", "MSC000001: Failed to start service org.wildfly.undertow.listener.default"));
        assertThat(milena(1, "run")).contains("undertow.listener").doesNotContain("an unknown key");
        environment.put("LOGGED", "MSC000001: Failed to start service jboss.deployment.unit.shop.war");
        assertThat(milena(0, "start")).contains("shop.war");
    }

    @Test
    void aStartIsStoppedOnlyWithoutProgress() throws IOException {
        environment.putAll(Map.of("MILENA_TIMEOUT", "2", "PROGRESS", "stuck"));
        assertThat(milena(1, "start")).contains("Loaded 0 logs", "no progress for 2 seconds");

        environment.put("PROGRESS", "changing");
        Path configuration = write(base.resolve("wildfly/configuration/standalone.xml"), "<deployment-scanner path=\"deployments\"/>");
        try (ExternalProcess start = launch("start")) {
            start.await("more reports than the timeout has seconds", Wait.TIMEOUT, lines -> lines.size() > 3);
            write(base.resolve("recovered"), "");
            start.awaitSuccess(Wait.TIMEOUT);
        }
        assertThat(configuration).hasContent("<deployment-scanner deployment-timeout=\"1000000\" path=\"deployments\"/>");
        assertThat(recorded("arguments")).contains("-Djboss.as.management.blocking.timeout=1000000");
    }

    @Test
    void aStopAsksTheServerAndOnlyOneThatWaitsObeys() {
        environment.putAll(Map.of("LISTENS", "0.0.0.0:8443", "STOP_CHECK", "1"));
        milena(0, "start");
        assertThat(milena(1, "stop", "--wait", "--accept", "a,b")).contains("StopCheckCommand https://0.0.0.0:8443/milena/ ,a,b wait");
        milena(0, "status");
        assertThat(milena(2, "stop", "--force")).contains("--wait");
        assertThat(milena(0, "stop")).contains("warn", "has stopped");
    }

    @Test
    void aStopThatWaitsAsksAStartingServerOnceItHasStarted() throws IOException {
        environment.putAll(Map.of("LISTENS", "0.0.0.0:8443", "STOP_CHECK", "1", "PROGRESS", "changing"));
        try (ExternalProcess start = launch("start")) {
            start.await("a report", Wait.TIMEOUT, lines -> lines.toString().contains("Loaded"));
            try (ExternalProcess stop = launch("stop", "--wait")) {
                stop.await("the notice", Wait.TIMEOUT, lines -> lines.contains("Waiting until the broker has started."));
                write(base.resolve("recovered"), "");
                assertThat(stop.awaitExit(Wait.TIMEOUT)).isOne();
                assertThat(stop.err().toString()).contains("StopCheckCommand https://0.0.0.0:8443/milena/");
            }
            start.awaitSuccess(Wait.TIMEOUT);
        }
    }

    @Test
    void runTakesVariablesLiterallyAndEndsOnSigterm() throws IOException {
        write(base.resolve("server.env"), "SECRET=old\nSECRET=$(id) 'a\\b=\r\nMILENA_PORT_OFFSET=1\nJAVA_OPTS=-Xmx2g -Xshare:auto *");
        environment.putAll(Map.of("MILENA_PORT_OFFSET", "100", "JAVA_OPTS", ""));
        try (ExternalProcess run = launch("run")) {
            Wait.until("the boot", () -> Files.exists(base.resolve("wildfly/tmp/startup-marker")) && Files.exists(base.resolve("milena.pid")));
            run.terminate();
            run.awaitSuccess(Wait.TIMEOUT);
        }
        milena(3, "status");
        assertThat(recorded("environment")).contains("SECRET=$(id) 'a\\b=").noneMatch(line -> line.startsWith("MILENA_BASE="));
        assertThat(recorded("arguments")).contains("-Xmx2g", "*", "-Djboss.socket.binding.port-offset=100");
        assertThat(recorded("milena.properties")).contains("listeners=PLAINTEXT://127.0.0.1:9192");
    }

    @Test
    void readsFilesAsWindowsSavesThemAndRepeatsWarnings() throws IOException {
        write(base.resolve("wildfly/tx-node-id"), "\ufeffone\r\n");
        Files.writeString(base.resolve("server.env"), "\ufeffNAME=a\r\nNAME=Köln\r\nSECRET='hidden'\r\n", StandardCharsets.UTF_16LE);
        environment.put("WARNED", "a repeated key");

        assertThat(milena(0, "start")).doesNotContain("hidden")
                .contains("server.env:2: NAME overrides", "server.env:3: SECRET has quotes", "milena: a repeated key");
        assertThat(recorded("environment")).contains("NAME=Köln");
        assertThat(recorded("arguments")).contains("-Djboss.tx.node.id=one");

        milena(0, "stop");
        write(base.resolve("wildfly/tx-node-id"), "\ufeffone\n");
        assertThat(milena(0, "start")).contains("part of the name");
        assertThat(recorded("arguments")).contains("-Djboss.tx.node.id=\ufeffone");
    }

    @Test
    void aBaseWithShellSyntaxMustExist() throws IOException {
        base = directory.resolve("$HOME/base");
        environment.put("MILENA_BASE", base.toString());
        assertThat(milena(1, "init")).contains("MILENA_BASE has a variable");
        assertThat(base.getParent()).doesNotExist();

        Files.createDirectories(base);
        assertThat(milena(0, "start")).contains("MILENA_BASE has a variable", "is running");
    }

    @Test
    void optimizeRecordsClassesWithoutTheCallersConfigsAndOnlyTheSameJavaUsesThem() throws IOException {
        environment.putAll(Map.of("MILENA_DATASOURCE_URL", "jdbc:postgresql://production/milena", "JAVA_OPTS", "", "MEMORY_LIMIT", "1.00G"));
        milena(0, "optimize");
        assertThat(base).doesNotExist();
        milena(0, "start");
        // In place of classes, the script writes its environment.
        assertThat(classArchive().orElseThrow()).startsWith(home).content().contains("MILENA_LISTENERS=SASL_PLAINTEXT://127.0.0.1:0")
                .doesNotContain("production");

        milena(0, "stop");
        environment.put("VERSION", "17.0.2");
        milena(0, "start");
        assertThat(classArchive()).isEmpty();
        assertThat(awaitRecording()).contains("under a memory limit");
    }

    @Test
    void aStartRecordsClassesForTheNextOneUnlessTheyAreCurrent() throws Exception {
        environment.put("JAVA_OPTS", "");
        milena(0, "start");
        assertThat(classArchive()).isEmpty();
        Assumptions.assumeFalse(awaitRecording().contains("less than 2 GiB"), "SKIPPED: the machine has no room for a recording");
        milena(0, "stop");
        milena(0, "start");
        Path first = classArchive().orElseThrow();
        assertThat(first).startsWith(base);

        milena(0, "stop");
        write(home.resolve("VERSION"), "unpacked over the old one");
        milena(0, "start");
        assertThat(classArchive()).isEmpty();
        assertThat(awaitRecording()).contains("now start with");
        assertThat(first).doesNotExist();

        milena(0, "stop");
        milena(0, "start");
        Path second = classArchive().orElseThrow();
        milena(0, "stop");
        Files.delete(second);
        write(second, "damaged");
        milena(0, "start");
        assertThat(classArchive()).isEmpty();
        assertThat(awaitRecording()).contains("now start with");

        milena(0, "stop");
        environment.put("OUTCOME", "exit");
        milena(1, "start");
        assertThat(classArchive().orElseThrow()).as("it may have ended the JVM").doesNotExist();
    }

    @Test
    void aRecordingEndsWithItsServer() throws Exception {
        environment.put("JAVA_OPTS", "");
        write(directory.resolve("a jre/bin/slow"), "");
        milena(0, "start");
        Path recording = base.resolve("wildfly/tmp/recording");
        Wait.until("the temporary server", () -> Files.exists(recording.resolve("environment")) || Files.notExists(recording));
        Assumptions.assumeTrue(Files.exists(recording), "SKIPPED: the machine has no room for a recording");
        Wait.until("its process id", () -> Files.exists(recording.resolve("milena.pid")) && Files.size(recording.resolve("milena.pid")) > 0);
        ProcessHandle temporary = ProcessHandle.of(Long.parseLong(recorded("wildfly/tmp/recording/milena.pid").get(0))).orElseThrow();

        milena(0, "stop");
        assertThat(awaitRecording()).contains("ends with the server");
        assertThat(temporary.isAlive()).isFalse();
        assertThat(base.resolve("wildfly/tmp")).isDirectoryNotContaining("glob:**/classes-*");
    }

    /** The one that the last start was given. */
    private Optional<Path> classArchive() throws IOException {
        String option = "-XX:SharedArchiveFile=";
        return recorded("arguments").stream().filter(each -> each.startsWith(option)).findAny().map(each -> Path.of(each.substring(option.length())));
    }

    /** Returns its log. */
    private String awaitRecording() throws IOException {
        Wait.until("the end of the recording", () -> Files.notExists(base.resolve("wildfly/tmp/recording")));
        return Files.readString(base.resolve("wildfly/log/classes.log"));
    }

    @Test
    void kafkasToolsNeedTheAddOnAndLearnWhetherTheServerRuns() throws IOException {
        assertThat(milena(1, "kafka", "topics")).contains("Unpack the add-on milena-kafka-tools");

        write(home.resolve("lib/kafka/milena-kafka-tools.jar"), "");
        write(base.resolve("milena.pid"), ProcessHandle.current().pid() + "\n");
        environment.putAll(Map.of("KAFKA_OPTS", "-Da=1 *", "JAVA_OPTS", "-Dfor.the.server " + NO_RECORDING));
        assertThat(milena(7, "kafka", "topics", "--topic", "a b", "")).doesNotContain("for.the.server")
                .contains("<-Da=1><*>", "KafkaCommand><" + base + "><><topics><--topic><a b><>");

        milena(0, "start");
        assertThat(milena(7, "kafka", "topics")).contains("<" + recorded("milena.pid").get(0) + "><topics>");
    }

    @Test
    void invalidSettingsAreNamed() {
        assertRefused("MILENA_BASE", home.resolve("new/data").toString(), "inside the installation");
        assertRefused("MILENA_DATA_DIR", directory.toString(), "Set MILENA_BASE instead");
        assertRefused("MILENA_PORT_OFFSET", "ten", "must be a number");
        assertRefused("MILENA_SERVICES", "connect,sql", "must be connect");
        assertRefused("JAVA_HOME", directory.toString(), "was not found");
        assertRefused("VERSION", "1.8.0", "older than Java 17");
    }

    private void assertRefused(String variable, String value, String message) {
        String before = environment.put(variable, value);
        assertThat(milena(1, "start")).contains(message);
        environment.compute(variable, (name, refused) -> before);
    }

    private void install(String name) throws IOException {
        home = directory.resolve(name);
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(SOURCES.relativize(file)));
            }
        }
        for (String file : List.of("VERSION", "archives/milena.ear", "archives/milena-connector.rar",
                "wildfly/standalone/configuration/standalone.xml")) {
            write(home.resolve(file), "");
        }
        write(home.resolve("wildfly/bin/common.sh"), "setDefaultModularJvmOptions() { :; }");
        Files.deleteIfExists(directory.resolve("milena"));
        Files.createSymbolicLink(directory.resolve("milena"), Path.of(name, "bin", "milena"));
    }

    private ExternalProcess launch(String... command) {
        Stream<String> launcher = Stream.of("sh", directory.resolve("milena").toString());
        return ExternalProcess.start(Stream.concat(launcher, Stream.of(command)).toList(), environment);
    }

    private String milena(int expectedStatus, String... command) {
        try (ExternalProcess process = launch(command)) {
            int status = process.awaitExit(Wait.TIMEOUT);
            String output = process.out() + " " + process.err();
            assertThat(status).as(output).isEqualTo(expectedStatus);
            return output;
        }
    }

    private List<String> recorded(String file) throws IOException {
        return Files.readAllLines(base.resolve(file));
    }

    private static Path write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }
}
