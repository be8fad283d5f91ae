package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.apache.kafka.common.protocol.Errors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.connector.OutboundRecord;

/** Records are appended with the prepare, and become visible after the commits of the transaction's databases. */
class SendOnCommitTest {

    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_MESSAGE_BYTES = 200_000;

    private static EmbeddedBroker broker;
    private static Cluster cluster;

    private final ResourceManager manager = new ResourceManager(new ServerProcess("deferred", "p"), "i" + System.nanoTime());

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("message.max.bytes", String.valueOf(MAX_MESSAGE_BYTES)));
        cluster = new Cluster(Way.IN_VM.to(broker), ClientConfig.DEFAULT);
    }

    @AfterAll
    static void stop() {
        cluster.close();
        broker.close();
    }

    private static List<OutboundRecord> record(String topic, String value) {
        return List.of(OutboundRecord.to(topic).value(value));
    }

    private static List<String> committed(String topic) {
        return TopicContents.committed(broker, topic).values();
    }

    private static List<String> appended(String topic) {
        return TopicContents.of(broker.properties(), topic).values();
    }

    private static void assertRefused(int code, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(XAException.class, e -> assertThat(e.errorCode).as(e.getMessage()).isEqualTo(code));
    }

    private static Branch begin(ResourceManager of) throws XAException {
        return of.begin(cluster, ResourceManagerTest.xid(), TIMEOUT_MS);
    }

    @Test
    void aSlowTransactionHoldsUpNoConsumerAndAppendsLast() throws Exception {
        Branch slow = begin(manager);
        Branch fast = begin(manager);
        slow.sendOnCommit(cluster, record("slow", "slow"));
        fast.sendOnCommit(cluster, record("slow", "fast"));

        manager.prepare(cluster, fast.xid());
        manager.commit(cluster, fast.xid(), false);
        assertThat(committed("slow")).containsExactly("fast");

        manager.commit(cluster, slow.xid(), true);
        assertThat(committed("slow")).containsExactly("fast", "slow");
    }

    @Test
    void laterChangesOfARecordAreNotSent() throws Exception {
        Branch branch = begin(manager);
        byte[] buffer = "a".getBytes(StandardCharsets.UTF_8);
        OutboundRecord reused = OutboundRecord.to("copied").value(buffer);
        branch.sendOnCommit(cluster, List.of(reused));
        buffer[0] = 'b';
        branch.sendOnCommit(cluster, List.of(reused));
        reused.value("c");

        manager.commit(cluster, branch.xid(), true);

        assertThat(committed("copied")).containsExactly("a", "b");
    }

    @Test
    void sendDoesNotOvertakeTheDeferredRecordsOfItsTopic() throws Exception {
        Branch branch = begin(manager);
        branch.sendOnCommit(cluster, record("mixed", "first"));
        branch.sendOnCommit(cluster, record("unmixed", "waits"));
        branch.send(record("mixed", "second"));
        branch.sendOnCommit(cluster, record("mixed", "third"));
        assertThat(appended("unmixed")).isEmpty();

        manager.commit(cluster, branch.xid(), true);

        assertThat(committed("mixed")).containsExactly("first", "second", "third");
        assertThat(committed("unmixed")).containsExactly("waits");
    }

    @Test
    void aRollbackLeavesNothingInTheLog() throws Exception {
        Branch branch = begin(manager);
        branch.sendOnCommit(cluster, record("undone", "never"));

        manager.rollback(cluster, branch.xid());

        assertThat(appended("undone")).isEmpty();
    }

    @Test
    void theLimitRefusesAndRollsBack() throws Exception {
        Branch branch = begin(manager);
        List<OutboundRecord> mebibyte = Collections.nCopies(8, OutboundRecord.to("limited").value(new byte[(128 << 10) - 200]));
        for (int i = 0; i < DeferredRecords.MAX_MEBIBYTES; i++) {
            branch.sendOnCommit(cluster, mebibyte);
        }

        assertThatThrownBy(() -> branch.sendOnCommit(cluster, mebibyte)).hasMessageContaining("exceed 32 MiB");

        assertRefused(XAException.XA_RBROLLBACK, () -> manager.prepare(cluster, branch.xid()));
        assertThat(appended("limited")).isEmpty();
    }

    @Test
    void aMissingPartitionIsRefusedAtTheSend() throws Exception {
        Branch branch = begin(manager);

        assertThatThrownBy(() -> branch.sendOnCommit(cluster, List.of(OutboundRecord.to("narrow").partition(7))))
                .hasMessageContaining("there is no partition 7");
    }

    @Test
    void aRecordThatTheBrokerRefusesRollsAllBack() throws Exception {
        Branch branch = begin(manager);
        branch.sendOnCommit(cluster, record("beside", "good"));
        branch.sendOnCommit(cluster, List.of(OutboundRecord.to("refused").value(new byte[MAX_MESSAGE_BYTES + 1])));

        assertRefused(XAException.XA_RBROLLBACK, () -> manager.prepare(cluster, branch.xid()));

        assertThat(branch.doomed().error()).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(branch.doomed().isAboutRecords()).isTrue();
        new Producer(cluster).send(record("beside", "later"));
        assertThat(committed("beside")).containsExactly("later");
    }

    @Test
    void aKafkaTransactionAppendsAtItsCommit() throws Exception {
        Transaction transaction = new Transaction(cluster, new TransactionalId("local"), TIMEOUT_MS);
        transaction.sendOnCommit(record("local", "first"));
        assertThat(appended("local")).isEmpty();
        transaction.send(record("local", "second"));
        transaction.sendOnCommit(record("local", "third"));

        transaction.commit();

        assertThat(committed("local")).containsExactly("first", "second", "third");
    }

    private static ResourceManager waitingFor(CompletableFuture<Void> database, String server) {
        return new ResourceManager(new ServerProcess(server, "p"), "i", System::nanoTime,
                (xid, recovered) -> new DatabaseCommits(() -> database, 0));
    }

    @Test
    void aBranchStaysPreparedUntilItsDatabaseHasCommitted() throws Exception {
        CompletableFuture<Void> database = new CompletableFuture<>();
        ResourceManager waiting = waitingFor(database, "pending");
        Branch branch = begin(waiting);
        branch.sendOnCommit(cluster, record("pending", "after its row"));
        waiting.prepare(cluster, branch.xid());

        assertRefused(XAException.XAER_RMFAIL, () -> waiting.commit(cluster, branch.xid(), false));
        assertThat(waiting.recover(cluster)).containsExactly(branch.xid());
        assertRefused(XAException.XAER_RMFAIL, () -> waiting.commit(cluster, branch.xid(), false));
        assertThat(committed("pending")).isEmpty();

        database.complete(null);

        assertThat(TopicContents.committed(broker, "pending").exactly(1)).hasSize(1);
        waiting.commit(cluster, branch.xid(), false);
    }

    @Test
    void aRecoveredBranchWaitsLikewise() throws Exception {
        CompletableFuture<Void> database = new CompletableFuture<>();
        ResourceManager crashed = waitingFor(database, "recovered");
        Branch branch = begin(crashed);
        branch.sendOnCommit(cluster, record("recovered", "after its row"));
        crashed.prepare(cluster, branch.xid());
        ResourceManager restarted = waitingFor(database, "recovered");
        Xid found = restarted.recover(cluster)[0];

        assertRefused(XAException.XAER_RMFAIL, () -> restarted.commit(cluster, found, false));
        assertThat(committed("recovered")).isEmpty();

        database.complete(null);

        assertThat(TopicContents.committed(broker, "recovered").exactly(1)).hasSize(1);
    }
}
