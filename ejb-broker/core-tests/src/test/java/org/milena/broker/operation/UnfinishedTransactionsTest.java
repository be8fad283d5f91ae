package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.HeldPartition;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.transaction.BranchId;
import org.milena.testing.Wait;

/** Tests the list in which an operator finds the transactions that block {@code read_committed} consumers. */
class UnfinishedTransactionsTest extends OperationsFixture {

    private Page<UnfinishedTransaction> unfinished(String search, int from, int size) throws Exception {
        return get(operations().transactions().unfinished(ANNA, new ListQuery(search, from, size)));
    }

    private List<UnfinishedTransaction> unfinished() throws Exception {
        return unfinished("", 0, 100).entries();
    }

    private KafkaProducer<String, String> beginTransaction(String id) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", id), new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private void awaitUnfinished(String... transactionalIds) throws Exception {
        Wait.until("only these are unfinished: " + List.of(transactionalIds), () ->
                unfinished().stream().map(UnfinishedTransaction::transactionalId).toList().equals(List.of(transactionalIds)));
    }

    @Test
    void eachTransactionShowsHowManyRecordsItBlocks() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 2, (short) 1))).all().get(30, TimeUnit.SECONDS);
        assertThat(unfinished()).isEmpty();
        try (KafkaProducer<String, String> plain = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer());
             KafkaProducer<String, String> first = beginTransaction("first"); KafkaProducer<String, String> second = beginTransaction("second")) {
            plain.send(new ProducerRecord<>("orders", 0, null, "read")).get(30, TimeUnit.SECONDS);
            first.send(new ProducerRecord<>("orders", 0, null, "a")).get(30, TimeUnit.SECONDS);
            second.send(new ProducerRecord<>("orders", 0, null, "b")).get(30, TimeUnit.SECONDS);
            second.send(new ProducerRecord<>("orders", 1, null, "c")).get(30, TimeUnit.SECONDS);
            plain.send(new ProducerRecord<>("orders", 0, null, "waits")).get(30, TimeUnit.SECONDS);
            List<UnfinishedTransaction> open = unfinished();
            assertThat(open).extracting(UnfinishedTransaction::transactionalId).containsExactly("first", "second");
            assertThat(open).extracting(UnfinishedTransaction::since).isSorted();
            assertThat(open).allSatisfy(each -> {
                assertThat(each.state()).isEqualTo(State.OPEN);
                assertThat(each.timeout()).as("Kafka's default").isEqualTo(Duration.ofMinutes(1));
                assertThat(each.branch()).isNull();
            });
            assertThat(open.get(0).held()).containsExactly(new HeldPartition("orders", 0, 3));
            assertThat(open.get(1).held()).containsExactly(new HeldPartition("orders", 0, 2), new HeldPartition("orders", 1, 1));
            first.commitTransaction();
            awaitUnfinished("second"); // the commit returns before its markers are written
        }
        awaitUnfinished(); // closing the producer aborts its transaction
    }

    @Test
    void aBranchIsListedOnceAndRemainsAfterAHeuristicDecision() throws Exception {
        PreparedBranches.prepare(broker, "crm-topic", 2, "crm-1", new BranchId(7, new byte[] {1}, "crm".getBytes()), "crm");
        WaitingBranch branch = get(operations().transactions().waitingBranches(ANNA)).get(0);
        UnfinishedTransaction inDoubt = unfinished().get(0);
        assertThat(inDoubt).isEqualTo(new UnfinishedTransaction("crm-1", branch.producerId(), branch.producerEpoch(), State.IN_DOUBT,
                branch.preparedAt(), null, branch, List.of(new HeldPartition("crm-topic", 0, 1), new HeldPartition("crm-topic", 1, 1))));
        assertThat(unfinished("7:01:63", 0, 10).total()).as("found by its Xid").isOne();
        assertThat(unfinished("erp", 0, 10)).isEqualTo(new Page<>(List.of(), 0));
        assertThat(unfinished("", 1, 10)).as("beyond the last page").isEqualTo(new Page<>(List.of(), 1));
        get(operations().transactions().completeBranch(ANNA, branch, true));
        assertThat(PreparedBranches.committed(broker, "crm-topic")).containsExactly("v0");
        assertThat(unfinished()).hasSize(1).allSatisfy(decided -> {
            assertThat(decided.state()).isEqualTo(State.DECIDED);
            assertThat(decided.branch().state()).isEqualTo(WaitingBranch.State.COMMITTED);
        });
    }
}
