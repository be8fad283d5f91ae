package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.OperateXaBranchesRequestData;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperateXaBranchesResponseData.OperatedResult;
import org.milena.protocol.message.OperatorAction;
import org.milena.testing.Wait;

/** An operator's private request on the wire, against a whole broker, before and after a restart. */
class OperatorHandlerTest {

    private static final BranchId XID = new BranchId(131_077, new byte[] {1, 2}, new byte[] {3});
    private static final BranchId OTHER = new BranchId(1, new byte[] {9}, new byte[0]);

    @TempDir
    Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private EmbeddedBroker broker;
    private WireClient wire;

    @BeforeEach
    void start() throws Exception {
        broker = EmbeddedBroker.start(dir, store, Map.of());
        wire = new WireClient(broker.port());
    }

    @AfterEach
    void stop() throws IOException {
        wire.close();
        broker.close();
    }

    private BranchRequest prepared(String topic, int partitions, BranchId xid, String manager) throws Exception {
        return PreparedBranches.prepare(broker, topic, partitions, topic + "-id", xid, manager);
    }

    private List<OperatedResult> list() throws IOException {
        OperateXaBranchesResponseData response = Wait.forValue("the coordinators have loaded", () -> BranchWire.operate(wire, OperatorAction.LIST),
                listed -> listed.xaCode() != XAException.XAER_RMFAIL);
        assertThat(response.xaCode()).isZero();
        assertThat(response.timeMs()).isBetween(System.currentTimeMillis() - 60_000, System.currentTimeMillis());
        return response.branches();
    }

    private int asked(OperatorAction action, BranchRequest branch) throws IOException {
        return Wait.forValue("the markers are written", () -> BranchWire.code(BranchWire.operate(wire, action, branch)),
                code -> code != XAException.XAER_RMFAIL);
    }

    private static String held(OperatedResult listed) {
        return listed.partitions().stream()
                .map(each -> each.topic() + "-" + each.partition()).toList().toString();
    }

    @Test
    void onlyTheToolSeesIt() throws Exception {
        for (String software : List.of("milena-transactions", "milena-connector", "apache-kafka-java", "librdkafka")) {
            ApiVersionsResponseData versions = (ApiVersionsResponseData) wire.call(ApiKeys.API_VERSIONS, 3,
                    new ApiVersionsRequestData().setClientSoftwareName(software).setClientSoftwareVersion("1"));
            assertThat(versions.apiKeys().find(PrivateApiKey.OPERATE_XA_BRANCHES.id()) != null).as(software).isEqualTo(software.equals("milena-transactions"));
        }
    }

    /** The schema is a contract with tools of other versions. */
    @Test
    void theBytesOfARequest() {
        OperateXaBranchesRequestData request = OperatorMessages.request(OperatorAction.ROLLBACK, new BranchRequest("id", 5, (short) 7, XID, "crm"));
        ByteBuffer bytes = PrivateMessages.bytes(request, 0);
        assertThat(HexFormat.of().formatHex(bytes.array())).isEqualTo("02" + "00000001" + "0003" + "63726d" + "0002" + "6964"
                + "0000000000000005" + "0007" + "00020005" + "00000002" + "0102" + "00000001" + "03");
    }

    @Test
    void branchesOfAllResourceManagersAreListed() throws Exception {
        long before = System.currentTimeMillis();
        BranchRequest first = prepared("t", 2, XID, "crm");
        BranchRequest second = prepared("u", 1, OTHER, "erp");
        for (int restarts = 0; restarts < 2; restarts++) {
            List<OperatedResult> found = list();
            assertThat(found).extracting(each -> each.resourceManager()).containsExactlyInAnyOrder("crm", "erp");
            OperatedResult crm = found.get(found.get(0).resourceManager().equals("crm") ? 0 : 1);
            assertThat(crm.transactionalId()).isEqualTo(first.transactionalId());
            assertThat(crm.producerId()).isEqualTo(first.producerId());
            assertThat(crm.producerEpoch()).isEqualTo(first.producerEpoch());
            assertThat(crm.formatId()).isEqualTo(131_077);
            assertThat(crm.globalId()).isEqualTo(new byte[] {1, 2});
            assertThat(crm.qualifier()).isEqualTo(new byte[] {3});
            assertThat(crm.preparedTimeMs()).isBetween(before, System.currentTimeMillis());
            assertThat(crm.state()).isEqualTo((byte) 0);
            assertThat(held(crm)).isEqualTo("[t-0, t-1]");
            stop();
            start();
        }
        assertThat(asked(OperatorAction.ROLLBACK, first)).isZero();
        assertThat(asked(OperatorAction.ROLLBACK, second)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOperatorsDecisionIsKeptUntilItIsForgotten(boolean commit) throws Exception {
        BranchRequest branch = prepared("t", 1, XID, "crm");
        int how = commit ? XAException.XA_HEURCOM : XAException.XA_HEURRB;
        OperatorAction same = commit ? OperatorAction.COMMIT : OperatorAction.ROLLBACK;
        assertThat(asked(same, new BranchRequest("t-id", branch.producerId(), (short) (branch.producerEpoch() + 1), XID, "crm"))).as("another epoch")
                .isEqualTo(XAException.XAER_NOTA);
        assertThat(asked(same, branch)).isZero();
        for (int restarts = 0; restarts < 2; restarts++) {
            assertThat(list()).singleElement().satisfies(each -> assertThat(each.state()).isEqualTo((byte) (commit ? 1 : 2)));
            assertThat(asked(same, branch)).as("again").isEqualTo(how);
            assertThat(asked(commit ? OperatorAction.ROLLBACK : OperatorAction.COMMIT, branch)).as("the opposite").isEqualTo(how);
            assertThat(BranchWire.settled(wire, BranchAction.COMMIT, branch)).as("its transaction manager").isEqualTo(how);
            stop();
            start();
        }
        assertThat(PreparedBranches.committed(broker, "t")).isEqualTo(commit ? List.of("v0") : List.of());
        assertThat(asked(OperatorAction.FORGET, branch)).isZero();
        assertThat(list()).isEmpty();
        assertThat(asked(OperatorAction.FORGET, branch)).isEqualTo(XAException.XAER_NOTA);
        assertThat(BranchWire.settled(wire, BranchAction.COMMIT, branch)).isEqualTo(XAException.XAER_NOTA);
    }

    @Test
    void whatItsTransactionManagerHasEndedIsNotListedNorDecided() throws Exception {
        BranchRequest branch = prepared("t", 1, XID, "crm");
        assertThat(BranchWire.settled(wire, BranchAction.COMMIT, branch)).isZero();
        assertThat(list()).isEmpty();
        assertThat(asked(OperatorAction.COMMIT, branch)).isEqualTo(XAException.XAER_NOTA);
        assertThat(asked(OperatorAction.ROLLBACK, branch)).isEqualTo(XAException.XAER_NOTA);
    }

    @Test
    void nonsenseIsAnswered() throws Exception {
        assertThat(BranchWire.operate(wire, OperatorMessages.request(OperatorAction.LIST).setAction((byte) 4)).xaCode())
                .isEqualTo(XAException.XAER_INVAL);
        OperateXaBranchesRequestData noXid = OperatorMessages.request(OperatorAction.COMMIT, new BranchRequest("id", 5, (short) 7, XID, "crm"));
        noXid.branches().get(0).setFormatId(-1);
        assertThat(BranchWire.operate(wire, noXid).xaCode()).isEqualTo(XAException.XAER_INVAL);
        assertThat(BranchWire.operate(wire, OperatorMessages.request(OperatorAction.COMMIT)).branches()).as("about nothing").isEmpty();
    }
}
