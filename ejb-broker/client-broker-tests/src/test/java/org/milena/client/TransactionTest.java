package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connector.OutboundRecord;

/** Transactions of the client against a real broker, seen by Kafka's consumer. */
@Timeout(120)
class TransactionTest {

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start() {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("num.partitions", "3"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Cluster cluster(Way way) {
        return new Cluster(way.to(broker), ClientConfig.DEFAULT);
    }

    private static Transaction transaction(Cluster cluster, TransactionalId id) {
        return new Transaction(cluster, id, 60_000);
    }

    private static Transaction transaction(Cluster cluster, String id) {
        return transaction(cluster, new TransactionalId(id));
    }

    private static List<String> committed(String topic, int count) {
        return ProducerTest.read(broker, topic, count, "isolation.level", "read_committed").stream().map(ConsumerRecord::value).toList();
    }

    private static OutboundRecord record(String topic, int partition, String value) {
        return OutboundRecord.to(topic).partition(partition).value(value);
    }

    @ParameterizedTest
    @EnumSource
    void committedTransactionsAreReadAndRolledBackOnesAreNot(Way way) throws Exception {
        String topic = "both-" + way;
        try (Cluster cluster = cluster(way)) {
            TransactionalId id = new TransactionalId("both-" + way);
            for (int i = 0; i < 6; i++) {
                Transaction transaction = transaction(cluster, id);
                transaction.send(List.of(record(topic, 0, "a" + i), record(topic, 1, "b" + i)));
                transaction.send(List.of(record(topic, 0, "c" + i)));
                if (i % 2 == 0) {
                    transaction.commit();
                } else {
                    transaction.rollback();
                }
            }
            assertThat(committed(topic, 9)).containsExactlyInAnyOrder("a0", "b0", "c0", "a2", "b2", "c2", "a4", "b4", "c4");
            ProducerTest.read(broker, topic, 18);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anOpenTransactionIsNotReadUntilItCommits(Way way) throws Exception {
        String topic = "open-" + way;
        try (Cluster cluster = cluster(way)) {
            Transaction transaction = transaction(cluster, "open-" + way);
            transaction.send(List.of(record(topic, 0, "v")));
            assertThat(committed(topic, 0)).isEmpty();
            transaction.commit();
            assertThat(committed(topic, 1)).containsExactly("v");
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedThreadCommitsAsAnyOther(Way way) throws Exception {
        String topic = "interrupted-" + way;
        try (Cluster cluster = cluster(way)) {
            Transaction transaction = transaction(cluster, "interrupted-" + way);
            transaction.send(List.of(record(topic, 0, "v")));
            Thread.currentThread().interrupt();
            try {
                transaction.commit();
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            assertThat(committed(topic, 1)).containsExactly("v");
        }
    }

    @ParameterizedTest
    @EnumSource
    void whereNothingWasSentNothingIsAsked(Way way) throws Exception {
        try (Cluster cluster = cluster(way)) {
            transaction(cluster, "nothing-" + way).commit();
            transaction(cluster, "nothing-" + way).rollback();
        }
        try (Admin admin = Admin.create(broker.properties())) {
            assertThat(admin.listTransactions().all().get()).noneMatch(t -> t.transactionalId().equals("nothing-" + way));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFailedSendDoomsTheTransactionAndTheNextOneWorks(Way way) throws Exception {
        String topic = "doomed-" + way;
        try (Cluster cluster = cluster(way)) {
            TransactionalId id = new TransactionalId("doomed-" + way);
            Transaction transaction = transaction(cluster, id);
            transaction.send(List.of(record(topic, 0, "with")));
            assertThatThrownBy(() -> transaction.send(List.of(record(topic, 0, "x".repeat(2_000_000)))))
                    .isInstanceOfSatisfying(ClientException.class, e -> assertThat(e.error()).isEqualTo(Errors.MESSAGE_TOO_LARGE));
            assertThatThrownBy(() -> transaction.send(List.of(record(topic, 0, "after")))).hasMessageContaining("can only be rolled back, since a send failed");
            assertThatThrownBy(transaction::commit).isInstanceOfSatisfying(ClientException.class, e -> assertThat(e.outcomeUnknown()).isFalse())
                    .hasMessageStartingWith("Rolled back, since a send failed: ");
            Transaction next = transaction(cluster, id);
            next.send(List.of(record(topic, 0, "next")));
            next.commit();
            assertThat(committed(topic, 1)).containsExactly("next");
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneThatTheBrokerHasEndedCantCommitAndTheNextOneWorks(Way way) throws Exception {
        String topic = "fenced-" + way;
        try (Cluster cluster = cluster(way); Admin admin = Admin.create(broker.properties())) {
            TransactionalId id = new TransactionalId("fenced-" + way);
            Transaction transaction = transaction(cluster, id);
            transaction.send(List.of(record(topic, 0, "lost")));
            admin.fenceProducers(List.of("fenced-" + way), new FenceProducersOptions().timeoutMs(20_000)).all().get();
            assertThatThrownBy(transaction::commit).isInstanceOfSatisfying(ClientException.class, e -> assertThat(e.outcomeUnknown()).isFalse())
                    .hasMessageContaining("The commit was refused with ");
            Transaction next = transaction(cluster, id);
            next.send(List.of(record(topic, 0, "next")));
            next.commit();
            assertThat(committed(topic, 1)).containsExactly("next");
        }
    }

    /** Every second answer to Produce or EndTxn is lost, and the connection with it. */
    @ParameterizedTest
    @EnumSource
    void lostAnswersChangeNothing(Way way) throws Exception {
        String topic = "lost-" + way;
        AtomicInteger asked = new AtomicInteger();
        try (Cluster cluster = new Cluster(new Losing(way.to(broker), Set.of(ApiKeys.PRODUCE.id, ApiKeys.END_TXN.id), asked), ClientConfig.DEFAULT)) {
            TransactionalId id = new TransactionalId("lost-" + way);
            for (int i = 0; i < 10; i++) {
                Transaction transaction = transaction(cluster, id);
                transaction.send(List.of(record(topic, 0, "v" + i)));
                if (i % 3 == 1) {
                    transaction.rollback();
                } else {
                    transaction.commit();
                }
            }
            assertThat(committed(topic, 7)).containsExactly("v0", "v2", "v3", "v5", "v6", "v8", "v9");
            assertThat(asked.get()).isGreaterThan(30);
        }
    }

    @ParameterizedTest
    @EnumSource
    void twoTransactionalIdsDontDisturbEachOther(Way way) throws Exception {
        String topic = "two-" + way;
        try (Cluster cluster = cluster(way)) {
            Transaction one = transaction(cluster, "two-1-" + way);
            Transaction two = transaction(cluster, "two-2-" + way);
            one.send(List.of(record(topic, 0, "one")));
            two.send(List.of(record(topic, 0, "two")));
            two.commit();
            one.rollback();
            assertThat(committed(topic, 1)).containsExactly("two");
        }
    }

    /** As a server does it on a thread of its own when the time is over. What is left of the send must not begin a transaction that nobody ends. */
    @ParameterizedTest
    @EnumSource
    void oneThatIsRolledBackWhileItSends(Way way) throws Exception {
        String topic = "reaped-" + way;
        Holding holding = new Holding(way.to(broker), true);
        try (Cluster cluster = new Cluster(holding, new ClientConfig("one by one", 30_000, 30_000, 10, 300_000, 100))) {
            TransactionalId id = new TransactionalId("reaped-" + way);
            Transaction transaction = transaction(cluster, id);
            cluster.partitions(topic);
            holding.hold = true;
            CompletableFuture<?> sending = CompletableFuture.supplyAsync(() -> {
                try {
                    return transaction.send(List.of(record(topic, 0, "first"), record(topic, 0, "second")));
                } catch (ClientException e) {
                    throw new IllegalStateException(e);
                }
            });
            holding.held.await();
            transaction.rollback();
            holding.release.countDown();
            assertThatThrownBy(sending::get).hasStackTraceContaining("The transaction has ended");
            Transaction next = transaction(cluster, id);
            next.send(List.of(record(topic, 0, "next")));
            next.commit();
            assertThat(committed(topic, 1)).containsExactly("next");
        }
    }
}
