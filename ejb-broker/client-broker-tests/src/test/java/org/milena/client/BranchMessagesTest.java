package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesResponseData;
import org.milena.protocol.message.XaBranchesResponseData.BranchResult;

/** The connector and the broker have a schema each, and mean the same bytes. */
class BranchMessagesTest {

    private static final BranchXid XID = new BranchXid(131_077, new byte[] {1, 2}, new byte[] {3});
    private static final ServerProcess PROCESS = new ServerProcess("crm", "p");
    private static final BranchXid BARE = new BranchXid(0, new byte[] {9}, new byte[0]);

    @ParameterizedTest
    @EnumSource
    void requestsAreTheBrokersBytes(BranchAction action) {
        XaBranchesRequestData brokers = org.milena.broker.handler.transaction.BranchMessages.request(action, "crm", asked("id", 5, (short) 7, XID),
                asked("id2", -1, (short) 0, BARE))
                .setProcess("p");
        assertThat(BranchMessages.request(action, PROCESS, new BranchName("id", 5, (short) 7, XID),
                new BranchName("id2", -1, (short) 0, BARE))).isEqualTo(brokers);
    }

    @Test
    void whatWasAcknowledgedIsSaidInTheBrokersBytes() {
        Uuid topic = Uuid.randomUuid();
        TopicPartition t3 = new TopicPartition("t", 3);
        XaBranchesRequestData brokers = org.milena.broker.handler.transaction.BranchMessages.request(BranchAction.PREPARE, "crm",
                List.of(asked("id", 5, (short) 7, XID)), Set.of(new BranchContent.Records(topic, 2, 41), new BranchContent.Offset("g", t3, 9)))
                .setProcess("p");
        assertThat(BranchMessages.request(BranchAction.PREPARE, PROCESS, new BranchName("id", 5, (short) 7, XID), new BranchContents(
                List.of(new BranchContents.Records(topic, 2, 41)), List.of(new BranchContents.Offset("g", t3, 9)), false))).isEqualTo(brokers);
    }

    private static BranchRequest asked(String id, long producerId, short epoch, BranchXid xid) {
        return new BranchRequest(id, producerId, epoch, new BranchId(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier()), "crm");
    }

    @Test
    void answersAreReadAsTheBrokerWritesThem() {
        BranchResult branch = new BranchResult().setXaCode(XAException.XA_HEURCOM).setTransactionalId("id").setProducerId(5L)
                .setProducerEpoch((short) 7).setFormatId(131_077).setGlobalId(new byte[] {1, 2}).setQualifier(new byte[] {3}).setOutcome((byte) 1);
        BranchMessages.Response read = BranchMessages.response(new XaBranchesResponseData().setBranches(List.of(branch)));
        assertThat(read.code()).isZero();
        assertThat(read.branches()).containsExactly(new BranchMessages.Answer(XAException.XA_HEURCOM, new BranchName("id", 5, (short) 7, XID), false));
    }
}
