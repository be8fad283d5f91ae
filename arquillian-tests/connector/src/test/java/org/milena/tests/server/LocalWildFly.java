package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** WildFly's {@code standalone.xml}, with a container for message-driven beans; its recovery manager looks more often. */
final class LocalWildFly extends LocalServer {

    private final Path deployments;
    private final Path configuration;
    private final String options;
    private List<String> recovery = List.of("-Dcom.arjuna.ats.arjuna.recovery.periodicRecoveryPeriod=2",
            "-Dcom.arjuna.ats.arjuna.recovery.recoveryBackoffPeriod=1", "-Dcom.arjuna.ats.jta.orphanSafetyInterval=2000");
    private Process script;

    LocalWildFly(Path directory, String toolOptions, List<String> options) throws IOException {
        super(directory, toolOptions);
        this.options = String.join(" ", options);
        this.deployments = Files.createDirectories(this.directory.resolve("deployments"));
        Path all = Files.createDirectories(this.directory.resolve("configuration"));
        try (Stream<Path> files = Files.list(HOME.resolve("standalone/configuration"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, all.resolve(file.getFileName()));
            }
        }
        this.configuration = all.resolve("standalone.xml");
        if (!Files.readString(configuration).contains("<mdb>")) {
            configure("<pools>", """
                <mdb><resource-adapter-ref resource-adapter-name="milena-connector.rar"/><bean-instance-pool-ref pool-name="mdb-strict-max-pool"/></mdb>
                <pools>""");
        }
        writeSettings(this.directory.resolve("data/milena"));
    }

    private void configure(String element, String replacement) throws IOException {
        String before = Files.readString(configuration);
        assertThat(before).as("standalone.xml").contains(element);
        Files.writeString(configuration, before.replaceFirst(element, replacement));
    }

    @Override
    public void addDriver(Path jar) throws IOException {
        copyAtomically(jar, deployments, "postgresql.jar");
    }

    @Override
    public void install(String accounts, List<Path> archives) throws Exception {
        if (accounts != null) {
            configure("<drivers>", """
                <xa-datasource jndi-name="java:jboss/datasources/accounts" pool-name="accounts">
                    <xa-datasource-property name="URL">%s</xa-datasource-property>
                    <driver>h2</driver>
                    <security user-name="sa" password="sa"/>
                </xa-datasource>
                <drivers>""".formatted(accounts));
        }
        for (Path archive : archives) {
            copyAtomically(archive, deployments, archive.getFileName().toString());
        }
        launch();
        await("the server", () -> endOfLog().contains("WFLYSRV0025"));
    }

    @Override
    public void launch() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                HOME.resolve("bin/standalone.sh").toString(), "-c", "standalone.xml", "-Djboss.server.base.dir=" + directory,
                "-Djboss.http.port=" + (PORTS + 80), "-Djboss.https.port=" + (PORTS + 43), "-Djboss.management.http.port=" + (PORTS + 90),
                "-Djboss.management.https.port=" + (PORTS + 93)));
        command.addAll(recovery);
        script = run(logFile(), Map.of("LAUNCH_JBOSS_IN_BACKGROUND", "true", "PREPEND_JAVA_OPTS", options), command);
    }

    @Override
    public void recoverAsForUsers() {
        recovery = List.of();
    }

    @Override
    public void administer(Path file) throws Exception {
        administer(HOME.resolve("bin/jboss-cli.sh").toString(), "--connect", "--controller=127.0.0.1:" + (PORTS + 90), "--file=" + file);
    }

    @Override
    public void deploy(Path archive) throws Exception {
        String name = archive.getFileName().toString();
        Files.deleteIfExists(deployments.resolve(name + ".undeployed"));
        copyAtomically(archive, deployments, name);
        await(name, () -> Files.exists(deployments.resolve(name + ".deployed")));
    }

    @Override
    public void undeploy(String archive) throws Exception {
        Files.delete(deployments.resolve(archive + ".deployed"));
        await("the end of " + archive, () -> Files.exists(deployments.resolve(archive + ".undeployed")));
    }

    @Override
    boolean failed() throws IOException {
        try (Stream<Path> markers = Files.list(deployments)) {
            return markers.anyMatch(each -> each.toString().endsWith(".failed"));
        }
    }

    @Override
    public ProcessHandle process() {
        return script.descendants().filter(child -> child.info().command().orElse("").endsWith("/java")).findFirst()
                .orElseThrow(() -> new AssertionError("WildFly does not run"));
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        assertThat(script.waitFor(60, TimeUnit.SECONDS)).as("WildFly has ended").isTrue();
    }

    @Override
    public List<Path> decisions() throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve("data/tx-object-store"))) {
            // A crash between making a file and writing it leaves it empty for good. Narayana takes that for no decision.
            return all.filter(path -> path.getParent().endsWith("AtomicAction") && Files.isRegularFile(path) && path.toFile().length() > 0).toList();
        } catch (UncheckedIOException e) {
            return decisions(); // one has just been forgotten
        }
    }

    @Override
    Path logFile() {
        return directory.resolve("console.log");
    }

    @Override
    public void close() throws Exception {
        if (script != null && script.isAlive()) {
            script.destroy();
            if (!script.waitFor(60, TimeUnit.SECONDS)) {
                script.descendants().forEach(ProcessHandle::destroyForcibly);
                script.destroyForcibly();
            }
        }
    }
}
