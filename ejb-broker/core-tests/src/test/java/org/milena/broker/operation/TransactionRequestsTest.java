package org.milena.broker.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.TransactionCoordination.BranchAnswer;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.TransactionOperations.Transaction;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.broker.operation.transaction.TransactionRequests;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.testing.Wait;

/** Tests the console's operations on transactions and in-doubt XA branches against a running broker. */
class TransactionRequestsTest extends OperationsFixture {

    private TransactionOperations transactions() {
        return operations().transactions();
    }

    private List<WaitingBranch> waitingBranches() throws Exception {
        return get(transactions().waitingBranches(ANNA));
    }

    private BranchRequest prepareBranch(String manager, int partitions) throws Exception {
        return PreparedBranches.prepare(broker, manager + "-topic", partitions, manager + "-1",
                new BranchId(7, new byte[] {1}, manager.getBytes()), manager);
    }

    /** Retries the operation while it fails with a retriable error, which it does until the transaction markers are written. */
    private static BranchAnswer withRetries(Callable<BranchAnswer> operation) throws Exception {
        return Wait.forValue("the markers are written", () -> {
            try {
                return operation.call();
            } catch (ExecutionException e) {
                if (((OperationException) e.getCause()).retriable()) {
                    return null;
                }
                throw e;
            }
        }, answer -> answer != null);
    }

    @Test
    void anOpenTransactionIsAborted() throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", "shop"), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "v")).get(30, TimeUnit.SECONDS);
            TransactionDescription adminView = admin.describeTransactions(List.of("shop")).description("shop").get(30, TimeUnit.SECONDS);
            assertThat(get(transactions().list(ANNA, new ListQuery("SHO", 0, 10))))
                    .isEqualTo(new Page<>(List.of(new Transaction("shop", adminView.producerId(), "Ongoing")), 1));
            assertThat(get(transactions().describe(ANNA, "shop"))).isEqualTo(new TransactionOperations.TransactionDescription("shop",
                    adminView.producerId(), adminView.producerEpoch(), "Ongoing", adminView.transactionTimeoutMs(),
                    Instant.ofEpochMilli(adminView.transactionStartTimeMs().getAsLong()), List.of("orders-0")));
            get(transactions().abort(ANNA, "shop"));
            assertThatThrownBy(producer::commitTransaction).as("the producer is fenced").isInstanceOf(KafkaException.class);
        }
        assertThat(PreparedBranches.committed(broker, "orders")).isEmpty();
        assertThat(audit.messages()).last().asString().startsWith("InitProducerId" + BY_ANNA).endsWith(" \"shop\"");
        OperationException notFound = assertFails(transactions().describe(ANNA, "nobody's"), "TRANSACTIONAL_ID_NOT_FOUND",
                "Transactional id nobody's can't be described: " + Errors.TRANSACTIONAL_ID_NOT_FOUND.message());
        assertThat(notFound.retriable()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAbortFailsIfTheProducerCommitsFirst(boolean beginsAnother) throws Exception {
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", "shop"), new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "first")).get(30, TimeUnit.SECONDS);
            CompletableFuture<Void> described = new CompletableFuture<>();
            CompletableFuture<Void> committed = new CompletableFuture<>();
            CompletionStage<Void> abort = holdingInitProducerId(described, committed).abort(ANNA, "shop");
            get(described);
            producer.commitTransaction();
            if (beginsAnother) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("orders", "second")).get(30, TimeUnit.SECONDS);
            }
            committed.complete(null);
            assertFails(abort, "INVALID_TXN_STATE", "The transaction of shop can't be aborted: It ended in the meantime and may have been "
                    + "committed. Its producer may have been fenced");
        }
        assertThat(PreparedBranches.committed(broker, "orders")).containsExactly("first");
    }

    /** Returns operations that complete {@code held} when they are about to send InitProducerId, and send it when {@code released} completes. */
    private TransactionOperations holdingInitProducerId(CompletableFuture<Void> held, CompletableFuture<Void> released) {
        int id = broker.broker().config().get().nodeId();
        RequestTarget real = new OverTheWireTest.SerializingTarget(broker.broker().apis(), broker.broker().inVmAccess().apply(id, () -> { }));
        RequestRouter router = new RequestRouter(broker.broker().apis(), broker.broker().metadata()::image, caller -> NameLimits.NONE, id,
                new RequestTarget() {
                    @Override
                    public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> response) {
                        if (request instanceof InitProducerIdRequestData) {
                            held.complete(null);
                            return released.thenCompose(done -> real.send(caller, request, response));
                        }
                        return real.send(caller, request, response);
                    }
                }, null, new TestGate());
        return new TransactionRequests(router, new CoordinatorClient(router, delayMs -> CompletableFuture.completedFuture(null)), () -> { });
    }

    @Test
    void aPreparedTransactionCannotBeAborted() throws Exception {
        BranchRequest branch = prepareBranch("crm", 1);
        assertFails(transactions().abort(ANNA, branch.transactionalId()), "CONCURRENT_TRANSACTIONS",
                "The transaction of crm-1 can't be aborted: It is prepared as an XA branch, or its state is changing");
        assertThat(waitingBranches()).hasSize(1);
        assertThat(PreparedBranches.commit(broker, branch)).isEqualTo(XaAnswer.OK);
    }

    @Test
    void branchesOfAllResourceManagersAreListedTheOldestFirst() throws Exception {
        assertThat(waitingBranches()).isEmpty();
        Instant before = Instant.ofEpochMilli(System.currentTimeMillis());
        BranchRequest crm = prepareBranch("crm", 2);
        prepareBranch("erp", 1);
        List<WaitingBranch> all = waitingBranches();
        assertThat(all).extracting(WaitingBranch::preparedAt).isSorted();
        WaitingBranch first = all.stream().filter(each -> each.resourceManager().equals("crm")).findAny().orElseThrow();
        assertThat(first.preparedAt()).isBetween(before, Instant.now());
        assertThat(first).isEqualTo(new WaitingBranch("7:01:63726d", "crm", "crm-1", crm.producerId(), crm.producerEpoch(), first.preparedAt(),
                WaitingBranch.State.IN_DOUBT, List.of("crm-topic-0", "crm-topic-1")));
        assertThat(all).extracting(WaitingBranch::resourceManager).containsExactlyInAnyOrder("crm", "erp");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBranchIsCompletedAndForgotten(boolean commit) throws Exception {
        BranchRequest request = prepareBranch("crm", 1);
        WaitingBranch branch = waitingBranches().get(0);
        assertFails(transactions().forgetBranch(ANNA, branch), "COORDINATOR_NOT_AVAILABLE",
                "XA branch 7:01:63726d can't be forgotten: The transaction coordinator is not available. Try again");
        assertThat(get(transactions().completeBranch(ANNA, branch, commit))).isEqualTo(BranchAnswer.DONE);
        assertThat(audit.messages()).last().isEqualTo("XA " + (commit ? "commit" : "rollback") + BY_ANNA + "done \"7:01:63726d of crm\"");
        BranchAnswer earlierDecision = commit ? BranchAnswer.COMMITTED_BEFORE : BranchAnswer.ROLLED_BACK_BEFORE;
        assertThat(withRetries(() -> get(transactions().completeBranch(ANNA, branch, commit)))).as("again").isEqualTo(earlierDecision);
        assertThat(withRetries(() -> get(transactions().completeBranch(ANNA, branch, !commit)))).as("the opposite").isEqualTo(earlierDecision);
        assertThat(waitingBranches()).extracting(WaitingBranch::state)
                .containsExactly(commit ? WaitingBranch.State.COMMITTED : WaitingBranch.State.ROLLED_BACK);
        assertThat(PreparedBranches.commit(broker, request))
                .isEqualTo(commit ? XaAnswer.HEURISTICALLY_COMMITTED : XaAnswer.HEURISTICALLY_ROLLED_BACK);
        assertThat(PreparedBranches.committed(broker, "crm-topic")).isEqualTo(commit ? List.of("v0") : List.of());
        assertThat(withRetries(() -> get(transactions().forgetBranch(ANNA, branch)))).isEqualTo(BranchAnswer.DONE);
        assertThat(withRetries(() -> get(transactions().forgetBranch(ANNA, branch)))).isEqualTo(BranchAnswer.NOT_WAITING);
        assertThat(withRetries(() -> get(transactions().completeBranch(ANNA, branch, commit)))).isEqualTo(BranchAnswer.NOT_WAITING);
        assertThat(waitingBranches()).isEmpty();
    }

    @Test
    void branchOperationsFailIfTheCoordinatorIsUnavailable() throws Exception {
        prepareBranch("crm", 1);
        WaitingBranch branch = waitingBranches().get(0);
        broker.broker().transactions().shutdown();
        assertFails(transactions().waitingBranches(ANNA), "COORDINATOR_NOT_AVAILABLE",
                "XA branches can't be listed: The transaction coordinator is not available. Try again");
        assertFails(transactions().completeBranch(ANNA, branch, true), "COORDINATOR_NOT_AVAILABLE",
                "XA branch 7:01:63726d can't be committed: The transaction coordinator is not available. Try again");
        assertThat(audit.messages()).last().as("audited because the commit may have taken effect")
                .isEqualTo("XA commit" + BY_ANNA + "XAER_RMFAIL \"7:01:63726d of crm\"");
    }
}
