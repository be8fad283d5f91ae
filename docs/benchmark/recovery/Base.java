import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.milena.testing.process.ExternalProcess;

/** The base directory of one node of the distribution, with the ports that arquillian-tests/cluster/nodes gives to that node. */
record Base(Path home, Path directory, int id, String javaOptions) {

    static final Duration PATIENCE = Duration.ofMinutes(10);

    static String address(int id) {
        return "127.0.0.1:" + (19_090 + id);
    }

    Base configure(Path bucket, String... more) throws IOException {
        List<String> lines = new ArrayList<>(List.of("node.id=" + id, "listeners=PLAINTEXT://" + address(id), "milena.remote.url=file:" + bucket,
                "milena.backup.interval.ms=" + Recovery.INTERVAL_MS));
        lines.addAll(List.of(more));
        Files.write(Files.createDirectories(directory).resolve("milena.properties"), lines);
        return this;
    }

    /** Starts a shell script in the distribution's directory. */
    ExternalProcess launch(String script) {
        return ExternalProcess.start(List.of("env", "-C", home.toString(), "sh", "-ec", script), Map.of("MILENA_BASE", directory.toString(),
                "MILENA_PORT_OFFSET", String.valueOf(10_000 + 100 * id), "JAVA_OPTS", javaOptions));
    }

    void run(String script) {
        try (ExternalProcess process = launch(script)) {
            process.awaitSuccess(PATIENCE);
        }
    }

    /** Sends SIGKILL to the server, if it runs. */
    void kill() {
        try {
            ProcessHandle.of(Long.parseLong(Files.readString(directory.resolve("milena.pid")).strip()))
                    .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
                    .ifPresent(ProcessHandle::destroyForcibly);
        } catch (IOException notRunning) {
            // There is no such file.
        }
    }
}
