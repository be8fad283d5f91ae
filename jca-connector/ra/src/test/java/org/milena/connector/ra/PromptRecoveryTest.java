package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.resource.spi.ActivationSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.BranchXid;
import org.milena.client.ClientConfig;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.security.SecurityConfig;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordListener;
import org.milena.testing.Wait;

/** Tests the recovery of XA branches that a previous run of an application server left in doubt: when passes are triggered, and what is logged. */
@Timeout(120)
class PromptRecoveryTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("org.milena.connector.ra");
    private final Handler handler = new Handler() {

        @Override
        public void publish(LogRecord record) {
            if (record.getLevel().intValue() >= Level.INFO.intValue()) {
                log.add(new SimpleFormatter().formatMessage(record));
            }
        }

        @Override
        public void flush() {
        }

        @Override
        public void close() {
        }
    };
    private final OwnThreads threads = new OwnThreads();

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void captureLog() {
        logger.addHandler(handler);
    }

    @AfterEach
    void close() {
        logger.removeHandler(handler);
        threads.close();
    }

    private static Clients.Lease client(Clients clients) {
        return clients.acquire(new ClientSettings(broker.bootstrap(), ClientConfig.DEFAULT));
    }

    /** Prepares the branches and abandons them, as if their process had crashed. */
    private void leaveInDoubt(String server, Xid... xids) throws Exception {
        try (Clients clients = new Clients(threads, null, new AutomaticRecovery(null, threads))) {
            Cluster cluster = client(clients).cluster();
            ResourceManager manager = new ResourceManager(new ServerProcess(server, "first"), "i");
            for (Xid xid : xids) {
                manager.begin(cluster, xid, 60_000).send(List.of(OutboundRecord.to("left").value("by " + server)));
                assertThat(manager.prepare(cluster, xid)).isEqualTo(XAResource.XA_OK);
            }
        }
    }

    /** Rolls back the branches that it found in the previous recovery pass, as WildFly's transaction manager does. */
    private static final class FakeTransactionManager implements PromptRecovery.RecoveryTrigger {

        private final ResourceManager manager;
        private final Cluster cluster;
        private final CountDownLatch rolledBack = new CountDownLatch(1);
        private final AtomicInteger passes = new AtomicInteger();
        private List<Xid> foundInLastPass = List.of();

        private FakeTransactionManager(ResourceManager manager, Cluster cluster) {
            this.manager = manager;
            this.cluster = cluster;
        }

        @Override
        public Future<?> startPass() {
            passes.incrementAndGet();
            try {
                for (Xid each : foundInLastPass) {
                    manager.rollback(cluster, each);
                    rolledBack.countDown();
                }
                foundInLastPass = List.of(manager.recover(cluster));
                return CompletableFuture.completedFuture(null);
            } catch (XAException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public long pauseMs() {
            return 1;
        }
    }

    @Test
    void recoveryPassesRunOnlyUntilNoBranchIsInDoubt() throws Exception {
        leaveInDoubt("asked", new FakeEndpoints.FakeXid(1));
        try (Clients clients = new Clients(threads, null, new AutomaticRecovery(null, threads))) {
            Cluster cluster = client(clients).cluster();
            ResourceManager manager = new ResourceManager(new ServerProcess("asked", "second"), "i");
            Xid own = new FakeEndpoints.FakeXid(2);
            manager.begin(cluster, own, 60_000).send(List.of(OutboundRecord.to("left").value("own")));
            manager.prepare(cluster, own);
            assertThat(manager.leftInDoubt(cluster)).as("the branch of the current run does not count").hasSize(1);
            manager.commit(cluster, own, false);
            FakeTransactionManager txManager = new FakeTransactionManager(manager, cluster);
            try (PromptRecovery recovery = new PromptRecovery(txManager, threads)) {
                recovery.recoverInBackground(manager, cluster);
                recovery.recoverInBackground(manager, cluster);
                txManager.rolledBack.await();
                Wait.until("the end of recovery is logged", () -> log.contains("No XA branch of asked is in doubt any longer"));
            }
            assertThat(txManager.passes).hasValue(2);
            assertThat(log).anySatisfy(line -> assertThat(line).contains("left 1 XA branch(es) of asked in doubt", "Recovery has been requested"));
        }
    }

    @Test
    void theLoginOfARedeployedBeanReplacesARefusedOne() throws Exception {
        leaveInDoubt("corrected", new FakeEndpoints.FakeXid(6));
        SecurityConfig refused = SecurityConfig.of(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN",
                "sasl.username", "app", "sasl.password", "wrong"));
        try (Clients clients = new Clients(threads, null, new AutomaticRecovery(null, threads))) {
            Cluster cluster = client(clients).cluster();
            ResourceManager manager = new ResourceManager(new ServerProcess("corrected", "second"), "i");
            FakeTransactionManager txManager = new FakeTransactionManager(manager, cluster);
            try (PromptRecovery recovery = new PromptRecovery(txManager, threads)) {
                recovery.recoverInBackground(manager, clients.acquire(new ClientSettings(broker.bootstrap(), ClientConfig.DEFAULT, refused))
                        .cluster());
                recovery.recoverInBackground(manager, cluster);
                Wait.until("the end of recovery is logged", () -> log.contains("No XA branch of corrected is in doubt any longer"));
            }
            assertThat(manager.leftInDoubt(cluster)).isEmpty();
        }
    }

    /** H2 completes one branch per pass. Two passes complete Milena's branches and H2's first one, and two more complete H2's other two. */
    @Test
    void eachFurtherTransactionGetsAPassForItsDatabase() throws Exception {
        leaveInDoubt("several", new FakeEndpoints.FakeXid(3), new FakeEndpoints.FakeXid(4), new FakeEndpoints.FakeXid(5));
        assertThat(passesAfterRestart("several")).isEqualTo(4);
    }

    @Test
    void noPassRunsIfNoBranchIsInDoubt() throws Exception {
        assertThat(passesAfterRestart("clean")).isZero();
        assertThat(log).isEmpty();
    }

    private int passesAfterRestart(String server) throws Exception {
        try (Clients clients = new Clients(threads, null, new AutomaticRecovery(null, threads))) {
            Cluster cluster = client(clients).cluster();
            ResourceManager manager = new ResourceManager(new ServerProcess(server, "second"), "i");
            FakeTransactionManager txManager = new FakeTransactionManager(manager, cluster);
            CountDownLatch ended = new CountDownLatch(1);
            try (PromptRecovery recovery = new PromptRecovery(txManager, task -> threads.execute(() -> {
                task.run();
                ended.countDown();
            }))) {
                recovery.recoverInBackground(manager, cluster);
                ended.await();
            }
            return txManager.passes.get();
        }
    }

    /** Each of two partitions is blocked by its own branch, from an application server that never restarts. */
    @Test
    void eachBlockedPartitionIsLoggedOnceWithItsBranch() throws Exception {
        InboundFixture.topic(broker, "waits", 2);
        InboundFixture.send(broker, "waits", 0, "zero");
        InboundFixture.send(broker, "waits", 1, "one");
        ThreadLocal<Integer> partition = new ThreadLocal<>();
        Map<Integer, FakeEndpoints.FakeXid> prepared = new ConcurrentHashMap<>();
        FakeEndpoints endpoints = new FakeEndpoints((RecordListener<String, String>) record -> partition.set(record.partition()), true);
        endpoints.betweenPhases = () -> {
            prepared.put(partition.get(), endpoints.transaction());
            throw new IllegalStateException("the transaction manager is gone");
        };
        RecordActivationSpec crashedSpec = new RecordActivationSpec();
        try (InboundFixture crashing = new InboundFixture(broker, crashedSpec, "waits")) {
            crashedSpec.setResourceManager("other-server");
            crashing.deploy(endpoints);
            Wait.until("two prepared branches", () -> prepared.size() == 2);
            crashing.crash();
        }
        List<String> seen = new CopyOnWriteArrayList<>();
        try (InboundFixture server = new InboundFixture(broker, new RecordActivationSpec(), "waits")) {
            server.deploy((RecordListener<String, String>) record -> seen.add(record.value()), true);
            Wait.until("both partitions are logged", () -> !lines(0).isEmpty() && !lines(1).isEmpty());
            prepared.forEach((number, xid) -> assertThat(lines(number)).singleElement().satisfies(line -> assertThat(line).contains("group g-waits",
                    "XA branch " + BranchXid.of(xid) + " of other-server, prepared at ", "transactional id other-server#",
                    "The branch belongs to another application server", "milena-transactions.jar")));
            XAResource recovery = server.adapter.getXAResources(new ActivationSpec[] {crashedSpec})[0];
            for (Xid xid : recovery.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)) {
                recovery.rollback(xid);
            }
            Wait.until("two deliveries", () -> seen.size() == 2);
            assertThat(seen).containsExactlyInAnyOrder("zero", "one");
            assertThat(lines(0)).hasSize(1);
            assertThat(lines(1)).hasSize(1);
        }
    }

    private List<String> lines(int partition) {
        return log.stream().filter(line -> line.startsWith("Delivery of partition waits-" + partition + " to group ")).toList();
    }
}
