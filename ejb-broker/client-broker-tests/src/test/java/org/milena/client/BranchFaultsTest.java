package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.connector.OutboundRecord;
import org.milena.protocol.PrivateApiKey;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Brokers that go and come within a branch, and transaction managers that end one while it is used. */
@Timeout(120)
@SecondTier
class BranchFaultsTest {

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final ResourceManager manager = new ResourceManager(new ServerProcess("rm", "p"), "i");

    private EmbeddedBroker start(int port) {
        return EmbeddedBroker.start(dir, store, Map.of("listeners", "PLAINTEXT://127.0.0.1:" + port));
    }

    private static void assertRefused(int code, org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(XAException.class, e -> assertThat(e.errorCode).as(e.getMessage()).isEqualTo(code));
    }

    /** Whatever the broker can't be asked is to be asked again, and what was promised holds. */
    @ParameterizedTest
    @EnumSource
    void aBrokerThatIsAwayIsAskedAgain(Way way) throws Exception {
        EmbeddedBroker first = start(0);
        int port = first.port();
        AtomicReference<EmbeddedBroker> running = new AtomicReference<>(first);
        Dialer dialer = way == Way.SOCKET ? way.to(first) : new InVm(() -> running.get().broker().inVmAccess(), Way.NO_SOCKETS);
        try (Cluster cluster = new Cluster(dialer, ClientConfig.DEFAULT);
                Cluster hasty = new Cluster(dialer, new ClientConfig("c", 30_000, 400, 10, 300_000, 1_000_000))) {
            Xid prepared = ResourceManagerTest.xid();
            Xid open = ResourceManagerTest.xid();
            Xid dropped = ResourceManagerTest.xid();
            Xid unsure = ResourceManagerTest.xid();
            for (Xid xid : List.of(prepared, open, dropped, unsure)) {
                manager.begin(cluster, xid, 60_000).send(List.of(OutboundRecord.to("t").partition(0).value("v")));
            }
            assertThat(manager.prepare(cluster, prepared)).isEqualTo(XAResource.XA_OK);
            first.close();
            assertRefused(XAException.XAER_RMFAIL, () -> manager.commit(hasty, prepared, false));
            assertRefused(XAException.XAER_RMFAIL, () -> manager.prepare(hasty, open));
            assertRefused(XAException.XA_HEURHAZ, () -> manager.commit(hasty, unsure, true));
            assertRefused(XAException.XAER_RMFAIL, () -> manager.recover(hasty));
            assertRefused(XAException.XAER_RMFAIL, () -> manager.rollback(hasty, ResourceManagerTest.xid()));
            manager.rollback(hasty, dropped); // nobody can commit it
            try (EmbeddedBroker second = start(port)) {
                running.set(second);
                untilTheCoordinatorIsThere(cluster);
                assertThat(manager.recover(cluster)).as("committed, as was decided").isEmpty();
                manager.commit(cluster, prepared, false); // some transaction managers ask again
                manager.rollback(cluster, open);
                assertThat(manager.recover(cluster)).isEmpty();
                new Producer(cluster).send(List.of(OutboundRecord.to("t").partition(0).value("after")));
                cluster.close();
                try (Cluster successors = new Cluster(dialer, ClientConfig.DEFAULT)) {
                    assertThat(new ResourceManager(new ServerProcess("rm", "p2"), "i").recover(successors)).isEmpty(); // and ends what was dropped
                }
                assertThat(ProducerTest.read(second, "t", 2, "isolation.level", "read_committed").stream().map(ConsumerRecord::value).toList())
                        .containsExactly("v", "after");
            }
        }
    }

    private void untilTheCoordinatorIsThere(Cluster cluster) {
        Wait.until("the transaction coordinator", () -> {
            try {
                manager.recover(cluster);
                return true;
            } catch (XAException unavailable) {
                return false;
            }
        });
    }

    /** The transaction manager is told that nobody knows, and asks no more; the log tells later, and the transactional id is used again. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOutcomeOfACommitInOnePhaseIsFoundOut(boolean committed) throws Exception {
        try (EmbeddedBroker broker = start(0); Logged log = new Logged(ResourceManager.class.getName())) {
            Unheard unheard = new Unheard(Way.IN_VM.to(broker), committed);
            try (Cluster cluster = new Cluster(unheard, ClientConfig.DEFAULT);
                    Cluster hasty = new Cluster(unheard, new ClientConfig("c", 30_000, 400, 10, 300_000, 1_000_000))) {
                Xid unsure = ResourceManagerTest.xid();
                Branch branch = manager.begin(cluster, unsure, 60_000);
                branch.send(List.of(OutboundRecord.to("t").partition(0).value("unsure")));
                String id = branch.name().transactionalId();
                unheard.now = true;
                assertRefused(XAException.XA_HEURHAZ, () -> manager.commit(hasty, unsure, true));
                manager.forget(cluster, unsure);
                unheard.now = false;
                AtomicInteger next = new AtomicInteger();
                Wait.until("the transactional id is used again", () -> {
                    Xid xid = ResourceManagerTest.xid();
                    Branch later = manager.begin(cluster, xid, 60_000);
                    later.send(List.of(OutboundRecord.to("t").partition(0).value("next")));
                    boolean again = later.name().transactionalId().equals(id);
                    manager.commit(cluster, xid, true);
                    next.incrementAndGet();
                    return again;
                });
                assertThat(log.messages()).containsExactly("Branch " + unsure + " of rm, whose outcome was unknown, "
                        + (committed ? "was committed" : "was not committed, and is rolled back"));
                List<String> values = ProducerTest.read(broker, "t", next.get() + (committed ? 1 : 0), "isolation.level", "read_committed")
                        .stream().map(ConsumerRecord::value).toList();
                assertThat(values.contains("unsure")).isEqualTo(committed);
            }
        }
    }

    /** Payara takes a rollback that fails for done; WildFly asks again, which must not disturb. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedBranchWhoseRollbackWasNotHeardIsRolledBackWithTheNextOne(boolean askedAgain) throws Exception {
        try (EmbeddedBroker broker = start(0); Logged log = new Logged(ResourceManager.class.getName())) {
            Unheard unheard = new Unheard(Way.IN_VM.to(broker), false);
            try (Cluster cluster = new Cluster(unheard, ClientConfig.DEFAULT);
                    Cluster hasty = new Cluster(unheard, new ClientConfig("c", 30_000, 400, 10, 300_000, 1_000_000))) {
                Xid xid = ResourceManagerTest.xid();
                manager.begin(cluster, xid, 60_000).send(List.of(OutboundRecord.to("t").partition(0).value("never")));
                assertThat(manager.prepare(cluster, xid)).isEqualTo(XAResource.XA_OK);
                unheard.now = true;
                assertRefused(XAException.XAER_RMFAIL, () -> manager.rollback(hasty, xid));
                unheard.now = false;
                if (askedAgain) {
                    manager.rollback(cluster, xid);
                }
                AtomicInteger next = new AtomicInteger();
                Wait.until("the outcome is logged", () -> {
                    if (!log.messages().isEmpty()) {
                        return true;
                    }
                    Xid another = ResourceManagerTest.xid();
                    manager.begin(cluster, another, 60_000).send(List.of(OutboundRecord.to("t").partition(0).value("next")));
                    manager.commit(cluster, another, true);
                    next.incrementAndGet();
                    return false;
                });
                assertThat(log.messages()).containsExactly("Branch " + xid
                        + " of rm, whose outcome was unknown, was not committed, and is rolled back");
                assertThat(manager.recover(cluster)).isEmpty();
                assertThat(ProducerTest.read(broker, "t", next.get(), "isolation.level", "read_committed")).extracting(ConsumerRecord::value)
                        .containsOnly("next");
            }
        }
    }

    /** Whichever of the two is asked first. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aBranchWhoseCoordinatorIsSilentKeepsNoOtherInDoubt(int silent) throws Exception {
        try (EmbeddedBroker broker = start(0); Logged log = new Logged(ResourceManager.class.getName())) {
            Unheard unheard = new Unheard(Way.IN_VM.to(broker), false);
            try (Cluster cluster = new Cluster(unheard, ClientConfig.DEFAULT);
                    Cluster hasty = new Cluster(unheard, new ClientConfig("c", 30_000, 400, 10, 300_000, 1_000_000))) {
                List<Xid> xids = List.of(ResourceManagerTest.xid(), ResourceManagerTest.xid());
                List<String> ids = new ArrayList<>();
                for (Xid xid : xids) {
                    Branch branch = manager.begin(cluster, xid, 60_000);
                    branch.send(List.of(OutboundRecord.to("t").partition(0).value("v")));
                    ids.add(branch.name().transactionalId());
                }
                for (Xid xid : xids) {
                    manager.prepare(cluster, xid);
                }
                unheard.now = true;
                for (Xid xid : xids) {
                    assertRefused(XAException.XAER_RMFAIL, () -> manager.commit(hasty, xid, false));
                }
                unheard.onlyOf = ids.get(silent);
                Wait.until("the other branch is committed", () -> {
                    manager.settle(cluster);
                    return !log.messages().isEmpty();
                });
                assertThat(log.messages()).containsExactly("Branch " + xids.get(1 - silent) + " of rm, whose outcome was unknown, was committed");
            }
        }
    }

    @Test
    void aDuplicateNameIsReportedEvenIfTheLastAttemptTimesOut() throws Exception {
        try (EmbeddedBroker broker = start(0); Cluster cluster = new Cluster(Way.IN_VM.to(broker), ClientConfig.DEFAULT)) {
            manager.begin(cluster, ResourceManagerTest.xid(), 60_000).send(List.of(OutboundRecord.to("t").value("open")));
            AtomicInteger responses = new AtomicInteger();
            Dialer stalling = new Tampering(Way.IN_VM.to(broker)) {
                @Override
                CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport to) {
                    boolean stalls = key(frame) == PrivateApiKey.XA_BRANCHES.id() && responses.decrementAndGet() < 0;
                    return stalls ? new CompletableFuture<>() : to.send(frame);
                }
            };
            Wait.untilAsserted("a refusal within the short timeout", () -> {
                responses.set(2); // to the listing, and to the first attempt to take the name
                try (Cluster hasty = new Cluster(stalling, new ClientConfig("c", 30_000, 400, 10, 300_000, 1_000_000))) {
                    assertThatThrownBy(() -> new ResourceManager(new ServerProcess("rm", "p2"), "i").recover(hasty))
                            .hasMessageContaining("uses the resource manager name rm");
                }
            });
        }
    }

    /** Gives no answers about branches, once it is told to. */
    private static final class Unheard extends Tampering {

        private final boolean delivered;
        private volatile boolean now;
        /** This transactional id; all if empty. */
        private volatile String onlyOf = "";

        /** @param delivered the broker hears the requests all the same */
        private Unheard(Dialer dialer, boolean delivered) {
            super(dialer);
            this.delivered = delivered;
        }

        @Override
        CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport broker) {
            if (!now || key(frame) != PrivateApiKey.XA_BRANCHES.id() || !StandardCharsets.ISO_8859_1.decode(frame.duplicate()).toString().contains(onlyOf)) {
                return broker.send(frame);
            }
            if (delivered) {
                broker.send(frame);
            }
            return new CompletableFuture<>();
        }
    }

    /** As a transaction manager's reaper does: the send must not reach into whatever comes after, nor be taken for done. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchThatIsRolledBackWhileItSends(boolean acknowledged) throws Exception {
        try (EmbeddedBroker broker = start(0)) {
            Holding holding = new Holding(new InVm(broker.broker()::inVmAccess, Way.NO_SOCKETS), acknowledged);
            try (Cluster slow = new Cluster(holding, ClientConfig.DEFAULT); Cluster cluster = new Cluster(Way.IN_VM.to(broker), ClientConfig.DEFAULT)) {
                Xid xid = ResourceManagerTest.xid();
                Branch branch = manager.begin(slow, xid, 60_000);
                branch.send(List.of(OutboundRecord.to("t").partition(0).value("first")));
                holding.hold = true;
                CompletableFuture<?> sending = CompletableFuture.supplyAsync(() -> {
                    try {
                        return branch.send(List.of(OutboundRecord.to("t").partition(0).value("late")));
                    } catch (ClientException e) {
                        throw new IllegalStateException(e);
                    }
                });
                holding.held.await();
                manager.rollback(cluster, xid);
                broker.awaitMarkers();
                holding.release.countDown();
                assertThatThrownBy(sending::get).isInstanceOf(ExecutionException.class)
                        .hasStackTraceContaining(acknowledged ? "The transaction has ended" : "The broker refused ");
                Xid next = ResourceManagerTest.xid();
                manager.begin(cluster, next, 60_000).send(List.of(OutboundRecord.to("t").partition(0).value("next")));
                manager.commit(cluster, next, true);
                assertThat(ProducerTest.read(broker, "t", 1, "isolation.level", "read_committed").stream().map(ConsumerRecord::value).toList())
                        .containsExactly("next");
            }
        }
    }

    /** A broker that does not know who is calling serves what Apache Kafka serves, and no branches. */
    private static Dialer asToKafkasClients(Dialer dialer) {
        return new Tampering(dialer) {
            @Override
            CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport broker) {
                if (key(frame) != ApiKeys.API_VERSIONS.id) {
                    return broker.send(frame);
                }
                byte[] bytes = new byte[frame.remaining()];
                frame.get(bytes);
                String text = new String(bytes, StandardCharsets.ISO_8859_1);
                assertThat(text).contains("milena-connector");
                return broker.send(ByteBuffer.wrap(text.replace("milena-connector", "another-software").getBytes(StandardCharsets.ISO_8859_1)));
            }
        };
    }

    /** Nobody was there to be asked when the connection was made: the first send is told, and leaves nothing open behind it. */
    @Test
    void apacheKafkaIsRefusedBeforeAnythingIsSent() throws Exception {
        try (EmbeddedBroker kafka = start(0); Cluster cluster = new Cluster(asToKafkasClients(Way.SOCKET.to(kafka)), ClientConfig.DEFAULT);
             Admin admin = Admin.create(kafka.properties())) {
            Xid xid = ResourceManagerTest.xid();
            Branch branch = manager.begin(cluster, xid, 60_000);
            assertThatThrownBy(() -> branch.send(List.of(OutboundRecord.to("refused").value("v")))).isInstanceOf(ClientException.class)
                    .hasMessageContaining("does not support XA transactions")
                    .hasMessageContaining("With Apache Kafka, use LocalTransaction or NoTransaction");
            assertRefused(XAException.XA_RBROLLBACK, () -> manager.prepare(cluster, xid));
            assertThat(admin.listTransactions().all().get()).isEmpty();
        }
    }
}
