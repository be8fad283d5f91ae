package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.container.ContainerRequestFilter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.monitor.ConnectStatus;
import org.milena.connect.runtime.WorkerState.Phase;
import org.milena.connect.testing.PluginJar;
import org.milena.connect.testing.TestWorker;
import org.milena.service.ServiceKind;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.milena.service.ServiceStatus;
import org.milena.testing.Ports;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/** The worker fails only itself, says why, recovers when the cause is gone and leaves no threads behind. */
@SecondTier
class SupervisionTest {
    private final InMemoryMetadataStore metadata = new InMemoryMetadataStore();
    private final FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
    private final Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
    @TempDir
    private Path directory;

    private EmbeddedBroker startBroker(int port) {
        return EmbeddedBroker.startWithUsers(directory.resolve("broker"), metadata,
            Map.of("listeners", "PLAINTEXT://127.0.0.1:" + port, "group.initial.rebalance.delay.ms", "0"), users);
    }

    /** The stores start in this order, so each leaves another part of the worker half started. */
    @ParameterizedTest
    @ValueSource(strings = {"workers-offsets", "workers-configs"})
    void recoversFromAnInternalTopicThatIsNotCompacted(String topic) throws Exception {
        try (EmbeddedBroker broker = startBroker(0); Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            try (TestWorker worker = TestWorker.on(broker.bootstrap(), directory, Map.of()).await(Phase.FAILED)) {
                assertThat(worker.get("/connectors").status()).isEqualTo(503);
                assertThat(worker.get("/health").json().path("status").asText()).isIn("unhealthy", "starting");
                Wait.untilAsserted("the cause", () -> assertThat(worker.get("/connectors").text()).contains(topic, "cleanup.policy=compact"));
                Wait.until("the status", () -> new ConnectStatus(worker.supervisor()).get().state() == ServiceStatus.State.FAILED);

                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic),
                    List.of(new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET)))).all().get();
                worker.awaitRunning();
                assertThat(worker.supervisor().failures()).isPositive();
            }
        }
        assertNoThreadsLeft();
    }

    @Test
    void aSuspendedWorkerHasLeftItsGroupAndCanResume() throws Exception {
        try (EmbeddedBroker broker = startBroker(0); Admin admin = Admin.create(broker.properties());
             TestWorker worker = TestWorker.on(broker.bootstrap(), directory, Map.of()).awaitRunning()) {
            worker.supervisor().suspend();
            assertThat(worker.supervisor().state()).isEqualTo(WorkerState.SUSPENDED);
            Wait.until("the empty group", () -> admin.describeClassicGroups(List.of("workers")).all().get().get("workers").members().isEmpty());
            worker.supervisor().resume();
            assertThat(worker.awaitRunning().supervisor().failures()).isZero();
        }
        assertNoThreadsLeft();
    }

    @Test
    void namesAnInvalidWorkerConfig() {
        try (EmbeddedBroker broker = startBroker(0);
             TestWorker worker = TestWorker.beside(broker, directory, Map.of("worker.offset.flush.interval.ms", "soon")).await(Phase.FAILED)) {
            assertThat(worker.supervisor().state().message()).contains("offset.flush.interval.ms", "soon");
        }
        assertNoThreadsLeft();
    }

    @Test
    void leavesOutBrokenPluginsAndFindsNewOnesAtARestart() throws Exception {
        Path missing = PluginJar.write(directory, "missing.jar", Map.of(PluginJar.SOURCE_MANIFEST, "com.example.Missing"));
        Path corrupt = PluginJar.write(directory, "corrupt.jar", Map.of(PluginJar.SOURCE_MANIFEST, "com.example.Bad", "com/example/Bad.class", "?"));
        Path truncated = Files.writeString(missing.resolveSibling("truncated.jar"), "PK");
        try (EmbeddedBroker broker = startBroker(0); TestWorker worker = TestWorker.beside(broker, directory, Map.of()).awaitRunning()) {
            assertThat(worker.get("/milena/worker").json().path("pluginProblems").toString())
                .contains("missing.jar", "com.example.Missing", "corrupt.jar", "truncated.jar");
            assertThat(new ConnectStatus(worker.supervisor()).get().flagged()).containsExactly(new ServiceStatus.Failure("", -1, "plugins"));
            for (Path plugin : List.of(missing, corrupt, truncated)) {
                Files.delete(plugin);
            }
            PluginJar.installNumberSource(directory);
            assertThat(worker.send("POST", "/milena/worker/restart", null).status()).isEqualTo(202);
            Wait.until("the new plugin", () -> worker.get("/connector-plugins").text().contains("NumberSource"));
            assertThat(worker.supervisor().pluginProblems()).isEmpty();
        }
        assertNoThreadsLeft();
    }

    @Test
    void waitsForTheBrokerFollowsItToAnotherPortAndStopsWithoutIt() throws Exception {
        PluginJar.installNumberSource(directory);
        AtomicReference<EmbeddedBroker> current = new AtomicReference<>();
        try (TestWorker worker = TestWorker.beside(() -> {
            EmbeddedBroker broker = current.get();
            return broker == null ? null : broker.services();
        }, directory, Map.of()).await(Phase.WAITING)) {
            List<Integer> ports = List.of(Ports.reserve(), Ports.reserve());
            for (int port : ports) {
                try (EmbeddedBroker broker = startBroker(port); Numbers numbers = new Numbers(broker.bootstrap(), "numbers")) {
                    current.set(broker);
                    worker.as(TestWorker.newAdministratorLogin(broker));
                    Wait.until("the worker on port " + port, () -> worker.supervisor().running()
                        .filter(running -> running.setup().cluster().bootstrapServers().endsWith(":" + port)).isPresent());
                    worker.put("numbers", PluginJar.numbers("numbers", 1));
                    Wait.until("the resumption", () -> worker.send("PUT", "/connectors/numbers/resume", null).status() == 202);
                    numbers.awaitProgress(1);
                    if (port == ports.get(0)) {
                        // A transaction that stayed open on the offsets topic would delay the next start until its timeout.
                        Wait.until("the pause", () -> worker.send("PUT", "/connectors/numbers/pause", null).status() == 202);
                        worker.awaitTasks("numbers", "PAUSED");
                    }
                    current.set(null);
                }
            }
        }
        if (Seeds.isLongRun()) { // a request that was under way keeps an admin client's thread until its timeout of 90 s
            assertNoThreadsLeft();
        }
    }

    /** A worker that counts as waiting for its broker is interrupted a second after it is told to stop. */
    @Test
    void stopsWaitingAsSoonAsTheBrokerResponds() throws Exception {
        AtomicReference<EmbeddedBroker> current = new AtomicReference<>();
        AtomicReference<WorkerSupervisor> supervisor = new AtomicReference<>();
        CompletableFuture<Phase> phase = new CompletableFuture<>();
        WorkerExtension extension = new WorkerExtension() {
            @Override
            public void starting(RunningWorker worker) {
                phase.complete(supervisor.get().state().phase());
            }
        };
        ServiceSettings settings = ServiceSettings.of(ServiceKind.CONNECT, Map.of(), directory);
        ServiceOperations operations = ServiceOperations.of(settings, () -> current.get() == null ? null : current.get().services());
        try (EmbeddedBroker broker = startBroker(0);
             TestWorker worker = new TestWorker(settings, operations, List.of(extension)).await(Phase.WAITING)) {
            supervisor.set(worker.supervisor());
            current.set(broker);
            Wait.until("the worker's start", phase::isDone);
            assertThat(phase).isCompletedWithValue(Phase.STARTING);
        }
    }

    @Test
    void refusesRequestsBeyondTheLimitWhileOthersAreStuck() throws Exception {
        Semaphore entered = new Semaphore(0);
        CompletableFuture<Void> released = new CompletableFuture<>();
        ServiceSettings settings = ServiceSettings.of(ServiceKind.CONNECT, Map.of("max.concurrent.requests", "2", "admin.password", "secret",
            "bootstrap.servers", "127.0.0.1:" + Ports.reserve()), directory);
        ContainerRequestFilter stuck = request -> {
            entered.release();
            released.join();
        };
        WorkerExtension extension = new WorkerExtension() {
            @Override
            public Set<Object> restSingletons(WorkerSupervisor supervisor) {
                return Set.of(stuck);
            }
        };
        try (TestWorker worker = new TestWorker(settings, ServiceOperations.of(settings), List.of(extension))) {
            worker.as(TestWorker.basic("admin", "secret"));
            try {
                Stream.generate(() -> new Thread(() -> worker.get("/milena/worker"))).limit(2).forEach(Thread::start);
                Wait.until("two stuck requests", () -> entered.availablePermits() == 2);
                assertThat(worker.get("/milena/worker").text()).contains("503", "busy with 2 other requests");
            } finally {
                released.complete(null);
            }
            Wait.until("a served request", () -> worker.get("/milena/worker").status() == 200);
        }
    }

    private void assertNoThreadsLeft() {
        Wait.forValue("the end of the worker's threads", () -> Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> !threadsBefore.contains(thread)).map(Thread::getName)
            .filter(name -> name.matches("milena-connect.*|kafka-.*|.*Herder.*|StartAndStop.*|(task|connector)-thread.*|KafkaBasedLog.*|pool-.*"))
            .toList(), List::isEmpty);
    }
}
