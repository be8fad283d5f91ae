package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.handler.transaction.BranchWire.code;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesResponseData;
import org.milena.protocol.message.XaBranchesResponseData.BranchResult;
import org.milena.testing.Wait;

/** The private request on the wire, beside Kafka's, against a whole broker. */
class BranchHandlerTest {

    private static final BranchId XID = new BranchId(131_077, new byte[] {1, 2}, new byte[] {3});

    @TempDir
    Path dir;
    private EmbeddedBroker broker;
    private WireClient wire;

    @BeforeEach
    void start() throws Exception {
        broker = EmbeddedBroker.start(dir);
        wire = new WireClient(broker.port());
        try (Admin admin = Admin.create(broker.properties())) {
            admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get(30, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void stop() throws IOException {
        wire.close();
        broker.close();
    }

    private XaBranchesResponseData call(BranchAction action, BranchRequest... branches) throws IOException {
        return BranchWire.call(wire, action, branches);
    }

    private int settled(BranchAction action, BranchRequest branch) throws IOException {
        return BranchWire.settled(wire, action, branch);
    }

    private ApiVersionsResponseData versions(String software) throws IOException {
        return (ApiVersionsResponseData) wire.call(ApiKeys.API_VERSIONS, 3,
                new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion("1"));
    }

    @Test
    void onlyTheConnectorSeesIt() throws Exception {
        assertThat(versions("milena-connector").apiKeys().find(PrivateApiKey.XA_BRANCHES.id())).isNotNull()
                .satisfies(api -> assertThat(api.maxVersion()).isOne());
        assertThat(versions("apache-kafka-java").apiKeys().find(PrivateApiKey.XA_BRANCHES.id())).isNull();
        assertThat(versions("librdkafka").apiKeys().find(PrivateApiKey.XA_BRANCHES.id())).isNull();
        assertThat(versions("milena-transactions").apiKeys().find(PrivateApiKey.XA_BRANCHES.id())).as("a tool").isNull();
    }

    /** The schema is a contract with connectors of other versions. */
    @Test
    void theRequestIsTheseBytes() {
        XaBranchesRequestData request = BranchMessages.request(BranchAction.PREPARE, "crm",
                List.of(new BranchRequest("id", 5, (short) 7, XID, "crm")),
                Set.of(new BranchContent.Records(new Uuid(1, 2), 3, 4), new BranchContent.Offset("g", new TopicPartition("t", 6), 8)));
        ByteBuffer bytes = PrivateMessages.bytes(request, 0);
        assertThat(HexFormat.of().formatHex(bytes.array())).isEqualTo("00" + "0003" + "63726d" + "0000" + "00000001" + "0002" + "6964"
                + "0000000000000005" + "0007" + "00020005" + "00000002" + "0102" + "00000001" + "03"
                + "00000001" + "00000000000000010000000000000002" + "00000003" + "00000004"
                + "00000001" + "0001" + "67" + "0001" + "74" + "00000006" + "0000000000000008");
    }

    @Test
    void aBranchPreparedBeforeEnforcementIsRecoveredWithWriteOnTheResourceManager() throws Exception {
        Caller admin = new Caller("anna", Caller.Origin.CONSOLE, null);
        AclOperations acls = broker.broker().operations().acls();
        try (KafkaProducer<String, String> producer = producer()) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "v")).get();
            BranchRequest branch = new BranchRequest("id", producerId(), (short) 0, XID, "crm");
            assertThat(code(call(BranchAction.PREPARE, branch))).isZero();
            acls.setMode(admin, AclMode.ENFORCE).toCompletableFuture().get();
            assertThat(call(BranchAction.RECOVER).xaCode()).isEqualTo(XAException.XAER_RMFAIL);

            acls.create(admin, List.of(writeTransactionalId("crm"))).toCompletableFuture().get();
            assertThat(call(BranchAction.RECOVER).branches()).hasSize(1);
            assertThat(code(call(BranchAction.FORGET, new BranchRequest("crm#1", 7, (short) 0, XID, "crm")))).isEqualTo(XAException.XAER_NOTA);
            assertThat(code(call(BranchAction.COMMIT, branch))).as("an id of another name").isEqualTo(XAException.XAER_RMFAIL);

            acls.create(admin, List.of(writeTransactionalId("id"))).toCompletableFuture().get();
            assertThat(settled(BranchAction.COMMIT, branch)).as("without any ACL on its topic").isZero();
        }
    }

    private static Acl writeTransactionalId(String id) {
        return Acl.allow("User:ANONYMOUS", Acl.Operation.WRITE, Acl.ResourceType.TRANSACTIONAL_ID, Acl.PatternType.LITERAL, id);
    }

    /** Records of a Kafka producer, prepared under its feet: its id, its records, our two phases. */
    @Test
    void aBranchThroughBothPhases() throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "v")).get(30, TimeUnit.SECONDS);
            BranchRequest branch = new BranchRequest("id", producerId(), (short) 0, XID, "crm");
            assertThat(code(call(BranchAction.COMMIT, branch))).as("not prepared").isEqualTo(XAException.XAER_NOTA);
            assertThat(code(call(BranchAction.PREPARE, branch))).isZero();
            BranchResult found = call(BranchAction.RECOVER).branches().get(0);
            assertThat(found.transactionalId()).isEqualTo("id");
            assertThat(found.producerId()).isEqualTo(branch.producerId());
            assertThat(found.producerEpoch()).isZero();
            assertThat(found.formatId()).isEqualTo(131_077);
            assertThat(found.globalId()).isEqualTo(new byte[] {1, 2});
            assertThat(found.outcome()).isEqualTo((byte) 0);
            assertThat(settled(BranchAction.COMMIT, branch)).isZero();
            assertThat(settled(BranchAction.COMMIT, branch)).as("again").isZero();
            assertThat(settled(BranchAction.ROLLBACK, branch)).isEqualTo(XAException.XA_HEURCOM);
            assertThat(call(BranchAction.RECOVER).branches()).isEmpty();
            assertThat(settled(BranchAction.FORGET, branch)).isZero();
            assertThat(settled(BranchAction.FORGET, branch)).isEqualTo(XAException.XAER_NOTA);
        }
    }

    /** Offsets of a group are in the branch like records: secured with the vote, applied or dropped with the decision. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupOffsetsShareTheFateOfTheBranch(boolean commit) throws Exception {
        try (KafkaProducer<String, String> producer = producer(); Admin admin = Admin.create(broker.properties())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(new TopicPartition("t", 0), new OffsetAndMetadata(5)), new ConsumerGroupMetadata("g"));
            BranchRequest branch = new BranchRequest("id", producerId(), (short) 0, XID, "crm");
            assertThat(code(call(BranchAction.PREPARE, branch))).isZero();
            assertThat(offsets(admin)).as("in doubt").isEmpty();
            assertThat(code(call(commit ? BranchAction.COMMIT : BranchAction.ROLLBACK, branch))).isZero();
            Wait.until("the markers are written", () -> state().startsWith("Complete"));
            assertThat(offsets(admin)).isEqualTo(commit ? Map.of(new TopicPartition("t", 0), 5L) : Map.of());
        }
    }

    /** The connector in the broker's own server speaks the same frames, without a socket and without their size. */
    @Test
    void itIsServedInTheVmToo() throws Exception {
        XaBranchesRequestData request = BranchMessages.request(BranchAction.COMMIT, "crm", new BranchRequest("id", 5, (short) 7, XID, "crm"));
        ByteBuffer body = PrivateMessages.bytes(request, 0);
        ByteBuffer frame = BranchWire.frame(PrivateApiKey.XA_BRANCHES, 0, body).position(4).slice();
        int code = Wait.forValue("a transaction coordinator", () -> { // there is none before the first transactional id
            ByteBuffer answer = broker.broker().inVmAccess().apply(null, () -> { }).apply(frame.duplicate()).toCompletableFuture()
                    .get(30, TimeUnit.SECONDS);
            assertThat(answer.getInt()).isEqualTo(42);
            wire.call(ApiKeys.FIND_COORDINATOR, 2, new FindCoordinatorRequestData().setKeyType((byte) 1).setKey("id"));
            return code((XaBranchesResponseData) PrivateApiKey.XA_BRANCHES.readResponse(answer, (short) 0));
        }, returned -> returned != XAException.XAER_RMFAIL);
        assertThat(code).isEqualTo(XAException.XAER_NOTA);
    }

    /** Rules 14. */
    @Test
    void aTopicOfAPreparedBranchIsNotDeleted() throws Exception {
        try (KafkaProducer<String, String> producer = producer(); Admin admin = Admin.create(broker.properties())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "v")).get(30, TimeUnit.SECONDS);
            BranchRequest branch = new BranchRequest("id", producerId(), (short) 0, XID, "crm");
            assertThat(code(call(BranchAction.PREPARE, branch))).isZero();
            assertThatThrownBy(() -> admin.deleteTopics(List.of("t")).all().get(30, TimeUnit.SECONDS)).rootCause()
                    .isInstanceOf(org.apache.kafka.common.errors.PolicyViolationException.class)
                    .hasMessageStartingWith("Topic t holds records of prepared XA branches: 131077:0102:03 of crm");
            assertThat(code(call(BranchAction.ROLLBACK, branch))).isZero();
            admin.deleteTopics(List.of("t")).all().get(30, TimeUnit.SECONDS);
        }
    }

    /** Rules 17: each would roll back what the other has open. */
    @Test
    void oneProcessAtATimeHasTheNameOfAResourceManager() throws Exception {
        BranchWire.recover(wire);
        try (WireClient second = new WireClient(broker.port())) {
            assertThat(taken(second, BranchAction.TAKE_NAME, "p1")).as("by a process without a name").isEqualTo(XAException.XAER_DUPID);
        }
        wire.close();
        try (WireClient first = new WireClient(broker.port()); WireClient another = new WireClient(broker.port());
             WireClient second = new WireClient(broker.port())) {
            awaitTaken(first, "p1");
            awaitTaken(another, "p1");
            assertThat(taken(second, BranchAction.TAKE_NAME, "p2")).isEqualTo(XAException.XAER_DUPID);
            assertThat(taken(second, BranchAction.RECOVER, "p2")).isEqualTo(XAException.XAER_DUPID);
            first.close();
            assertThat(taken(another, BranchAction.TAKE_NAME, "p1")).as("it has another connection").isZero();
            assertThat(taken(second, BranchAction.TAKE_NAME, "p2")).isEqualTo(XAException.XAER_DUPID);
            another.close(); // as the kernel does when the process is killed
            awaitTaken(second, "p2");
        }
    }

    @Test
    void aConnectionThatAsksUnderTooManyNamesIsClosed() throws Exception {
        try (WireClient greedy = new WireClient(broker.port())) {
            for (int i = 0; i < ResourceManagerNames.MAX_OF_A_CONNECTION; i++) {
                assertThat(taken(greedy, BranchAction.TAKE_NAME, "crm" + i, "p1")).isZero();
            }
            assertThat(taken(greedy, BranchAction.TAKE_NAME, "crm0", "p1")).as("it has this one").isZero();
            assertThatThrownBy(() -> {
                taken(greedy, BranchAction.TAKE_NAME, "one more", "p1");
                taken(greedy, BranchAction.TAKE_NAME, "crm0", "p1"); // the first may have been answered
            }).isInstanceOf(IOException.class);
        }
        assertThat(taken(wire, BranchAction.TAKE_NAME, "one more", "p2")).isZero();
    }

    private static int taken(WireClient client, BranchAction action, String process) throws IOException {
        return taken(client, action, "crm", process);
    }

    private static int taken(WireClient client, BranchAction action, String name, String process) throws IOException {
        return BranchWire.call(client, BranchMessages.request(action, name).setProcess(process)).xaCode();
    }

    private static void awaitTaken(WireClient client, String process) throws IOException {
        Wait.until(process + " has the name", () -> taken(client, BranchAction.TAKE_NAME, process) == 0);
    }

    @Test
    void answersAreCounted() throws Exception {
        BranchRequest branch = new BranchRequest("id", 5, (short) 7, XID, "crm");
        wire.call(ApiKeys.FIND_COORDINATOR, 2, new FindCoordinatorRequestData().setKeyType((byte) 1).setKey("id")); // makes the coordinator
        assertThat(settled(BranchAction.COMMIT, branch)).isEqualTo(XAException.XAER_NOTA);
        BranchWire.recover(wire);
        double asked = count("commit", "XAER_NOTA");
        double recovered = count("recover", "XA_OK");
        call(BranchAction.COMMIT, branch, branch);
        call(BranchAction.RECOVER);
        BranchWire.call(wire, BranchMessages.request(BranchAction.RECOVER, ""));
        BranchWire.call(wire, BranchMessages.request(BranchAction.RECOVER, "crm").setAction((byte) 77));
        assertThat(count("commit", "XAER_NOTA")).as("each branch").isEqualTo(asked + 2);
        assertThat(count("recover", "XA_OK")).isEqualTo(recovered + 1);
        assertThat(count("recover", "XAER_INVAL")).isEqualTo(1);
        assertThat(count("unknown", "XAER_INVAL")).isEqualTo(1);
    }

    private double count(String request, String result) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        String series = "milena_transaction_branch_requests_total{request=\"" + request + "\",result=\"" + result + "\"} ";
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length()))).sum();
    }

    @Test
    void nonsenseIsAnswered() throws Exception {
        assertThat(BranchWire.call(wire, BranchMessages.request(BranchAction.RECOVER, "")).xaCode()).isEqualTo(XAException.XAER_INVAL);
        assertThat(BranchWire.call(wire, BranchMessages.request(BranchAction.RECOVER, "crm").setAction((byte) 77)).xaCode())
                .isEqualTo(XAException.XAER_INVAL);
        assertThat(versions("milena-connector").errorCode()).as("the connection lives on").isZero();
    }

    private KafkaProducer<String, String> producer() {
        var settings = broker.properties();
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "id");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static Map<TopicPartition, Long> offsets(Admin admin) throws Exception {
        Map<TopicPartition, Long> found = new HashMap<>();
        admin.listConsumerGroupOffsets("g").partitionsToOffsetAndMetadata().get(30, TimeUnit.SECONDS).forEach((tp, offset) -> {
            if (offset != null) {
                found.put(tp, offset.offset());
            }
        });
        return found;
    }

    private long producerId() throws IOException {
        return transaction().producerId();
    }

    private String state() throws IOException {
        return transaction().transactionState();
    }

    private ListTransactionsResponseData.TransactionState transaction() throws IOException {
        ListTransactionsResponseData list = (ListTransactionsResponseData) wire.call(ApiKeys.LIST_TRANSACTIONS, 0, new ListTransactionsRequestData());
        return list.transactionStates().get(0);
    }
}
