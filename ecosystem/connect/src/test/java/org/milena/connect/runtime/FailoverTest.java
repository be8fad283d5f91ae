package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.testing.PluginJar;
import org.milena.connect.testing.TestWorker;
import org.milena.testing.CheapJvm;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** Two workers form a cluster: one forwards to the other, they share the tasks, and the survivor takes over when the leader is killed. */
@SecondTier
class FailoverTest {
    private static final Map<String, String> SETTINGS = Map.of("worker.session.timeout.ms", "6000", "worker.heartbeat.interval.ms", "500",
        "worker.scheduled.rebalance.max.delay.ms", "0");
    private static final int TASKS = 4;

    @TempDir
    private Path directory;

    @Test
    void theSurvivorContinuesEachTaskExactlyOnce() throws IOException {
        PluginJar.installNumberSource(directory);
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory.resolve("broker"), new InMemoryMetadataStore(),
                 Map.of("group.initial.rebalance.delay.ms", "0"));
             ExternalProcess leader = ExternalProcess.start(CheapJvm.command("-cp", System.getProperty("java.class.path"),
                 Leader.class.getName(), broker.bootstrap(), directory.toString()), Map.of())) {
            leader.await("the first worker", Wait.TIMEOUT, lines -> lines.contains("running"));
            try (TestWorker follower = TestWorker.on(broker.bootstrap(), directory, SETTINGS).awaitRunning();
                 Numbers numbers = new Numbers(broker.bootstrap(), "numbers")) {
                // Only the leader writes configs and fences producers, so the follower forwards both.
                follower.put("numbers", PluginJar.numbers("numbers", TASKS));
                Wait.until("tasks on both workers", () -> workers(follower).size() == 2);
                numbers.awaitProgress(TASKS);
                Wait.untilAsserted("the figures of both workers", () -> assertThat(
                    follower.get("/milena/figures").json().at("/connectors/numbers/tasks").findValues("records"))
                    .hasSize(TASKS).allMatch(records -> records.asLong() > 0));

                ProcessHandle.of(leader.pid()).orElseThrow().destroyForcibly();
                Wait.until("all tasks on the survivor", () -> workers(follower).equals(Set.of(follower.url().getAuthority())));
                numbers.awaitProgress(TASKS);
                numbers.awaitProgress(TASKS);
            }
        }
    }

    private static Set<String> workers(TestWorker worker) {
        List<String> ids = worker.awaitTasks("numbers", "RUNNING", "RUNNING", "RUNNING", "RUNNING").path("tasks").findValuesAsText("worker_id");
        return Set.copyOf(ids);
    }

    /** A worker in a JVM of its own, which ends with its standard input. */
    static final class Leader {
        private Leader() {
        }

        public static void main(String[] arguments) throws IOException {
            try (TestWorker worker = TestWorker.on(arguments[0], Path.of(arguments[1]), SETTINGS).awaitRunning()) {
                System.out.println("running");
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }
}
