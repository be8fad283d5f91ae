package org.milena.tests.zones;

import static org.milena.tests.acceptance.cluster.Installation.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Installation;

/**
 * A zone's server of the distribution, with its broker and the {@link LoadBean}. The broker's id is the machine's number.
 *
 * @param shared has the installation, the bundles and the application
 */
record ApplicationServer(Machine machine, Path shared) {

    static final String USER = "nobody";
    static final String APPLICATION = "orders.war";

    private static final int START_ATTEMPTS = 3;

    /** Starts the script that fills an empty base. It is not started as a server. */
    ExternalProcess install(boolean keepsLogInDatabase) throws IOException {
        run("install", "-d", "-o", USER, ledger(), base());
        return launch("bin/milena init --bundle " + bundle() + "\n"
                + fromManual("postgresql.md", "data-source orders", "")
                + (keepsLogInDatabase ? fromManual("transactions.md", "milena stop", "") : "")
                + "cp " + shared.resolve(APPLICATION) + " \"$MILENA_BASE/deployments\"");
    }

    /** Deletes the base, and runs the manual's commands for a replacement. Returns their output. */
    List<String> replace() throws IOException {
        String name = xaName();
        run("rm", "-r", base());
        run("install", "-d", "-o", USER, base());
        try (ExternalProcess commands = launch(fromManual("transactions.md", "init --bundle", name))) {
            return commands.awaitSuccess(Cluster.TIMEOUT);
        }
    }

    private String fromManual(String page, String marker, String xaName) throws IOException {
        return Manual.block(page, marker, Map.of("10.0.0.", Machine.SUBNET, "/etc/milena", shared.toString(), "BUNDLE", bundle().toString(),
                "LOST_NAME", xaName, APPLICATION, shared.resolve(APPLICATION).toString()));
    }

    /** A step of a rolling restart, which takes the latest bundle and these further configs. */
    ExternalProcess restart(List<String> configs) throws IOException {
        Files.write(base().resolve("milena.properties"), configs, StandardOpenOption.APPEND);
        return launch("bin/milena stop --wait && bin/milena start --bundle " + bundle());
    }

    /** Repeats a start that fails, as a supervisor would. */
    ExternalProcess start() {
        return launch("for attempt in $(seq " + START_ATTEMPTS + "); do bin/milena start && exit; done; exit 1");
    }

    private ExternalProcess launch(String script) {
        String options = Cluster.jvmOptions() + " -Xms768m -Xmx768m -Dzones.ledger=" + ledger() + " -Dzones.number=" + machine.number();
        return machine.start(USER, Map.of("JAVA_HOME", System.getProperty("java.home"), "MILENA_BASE", base().toString(), "JAVA_OPTS", options),
                "cd " + home(shared) + "\n" + script);
    }

    static Path home(Path shared) {
        return shared.resolve("milena-" + Installation.VERSION);
    }

    Optional<ProcessHandle> jvm() {
        try {
            return ProcessHandle.of(Long.parseLong(Files.readString(base().resolve("milena.pid")).strip()))
                    .filter(process -> process.info().commandLine().orElse("").contains(base().toString()));
        } catch (IOException neverStarted) {
            return Optional.empty();
        }
    }

    void signal(String name) {
        run("sh", "-c", "kill -" + name + " " + jvm().orElseThrow().pid());
    }

    void kill() {
        signal("KILL");
        Wait.until("the end of server " + machine.number(), () -> jvm().isEmpty());
    }

    String xaName() throws IOException {
        return Files.readString(base().resolve("wildfly/tx-node-id")).strip();
    }

    void startLoad() throws IOException {
        Files.writeString(ledger().resolve(LoadBean.SWITCH), "");
    }

    void stopLoad() throws IOException {
        Files.deleteIfExists(ledger().resolve(LoadBean.SWITCH));
    }

    /** The transactions for one partition that this zone's servers have ever seen committed. */
    List<Write> commits(int partition) throws IOException {
        Path file = ledger().resolve(String.valueOf(partition));
        String text = Files.exists(file) ? Files.readString(file) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(line -> line.split(" "))
                .map(fields -> new Write(fields[0], Long.parseLong(fields[1]), Long.parseLong(fields[2]))).toList();
    }

    Path log() {
        return base().resolve("wildfly/log/server.log");
    }

    private Path bundle() {
        return shared.resolve("cluster").resolve(machine.address() + ".zip");
    }

    private Path base() {
        return machine.directory().resolve("base");
    }

    private Path ledger() {
        return machine.directory().resolve("ledger");
    }
}
