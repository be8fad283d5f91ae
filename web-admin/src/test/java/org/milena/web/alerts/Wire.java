package org.milena.web.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.message.ReportListenerRequestData;
import org.milena.protocol.message.ReportListenerRequestData.ReportedListener;
import org.milena.protocol.message.ReportPendingCommitsRequestData;
import org.milena.protocol.message.ReportPendingCommitsRequestData.ReportedCommit;
import org.milena.protocol.message.ReportSplitTransactionRequestData;
import org.milena.testing.Wait;

/** Sends the requests of Milena's connector, which Kafka's clients do not have. */
record Wire(EmbeddedBroker broker) {

    private static final short SHARE_FETCH_VERSION = 2;
    private static final byte REJECT = 3;

    /** Fetches as a new member of the share group that is named after the topic, until it gets a record. It rejects that one. */
    void rejectNext(String topic, String selector) throws IOException {
        String member = Uuid.randomUuid().toString();
        try (WireClient wire = connect()) {
            int[] epoch = {0};
            long offset = Wait.forValue("a record of " + topic, () -> {
                var response = (ShareFetchResponseData) wire.call(ApiKeys.SHARE_FETCH, SHARE_FETCH_VERSION,
                        fetch(topic, member, epoch[0]++, selector));
                assertThat(response.errorCode()).isZero();
                return response.responses().stream().flatMap(each -> each.partitions().stream()).flatMap(each -> each.acquiredRecords().stream())
                        .mapToLong(ShareFetchResponseData.AcquiredRecords::firstOffset).findFirst().orElse(-1);
            }, found -> found >= 0);
            ShareFetchRequestData rejection = fetch(topic, member, epoch[0], selector).setMaxRecords(0).setMaxWaitMs(0);
            rejection.topics().iterator().next().partitions().iterator().next().acknowledgementBatches()
                    .add(new AcknowledgementBatch().setFirstOffset(offset).setLastOffset(offset).setAcknowledgeTypes(List.of(REJECT)));
            wire.call(ApiKeys.SHARE_FETCH, SHARE_FETCH_VERSION, rejection);
        }
    }

    private ShareFetchRequestData fetch(String topic, String member, int epoch, String selector) {
        ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(topic).setMemberId(member).setShareSessionEpoch(epoch)
                .setMaxWaitMs(1_000).setMinBytes(1).setMaxBytes(10 << 20).setMaxRecords(1).setShareAcquireMode((byte) 1);
        FetchTopic fetched = new FetchTopic().setTopicId(broker.broker().metadata().image().topic(topic).id());
        fetched.partitions().add(new FetchPartition().setPartitionIndex(0));
        request.topics().add(fetched);
        request.unknownTaggedFields().add(new RawTaggedField(PrivateAcknowledgeTypes.SELECTOR_TAG, selector.getBytes(StandardCharsets.UTF_8)));
        return request;
    }

    void reportListener(String group, String state) throws IOException {
        ReportedListener status = new ReportedListener().setApplication("shop").setServer("web-1").setName("paid").setMethod("Orders.paid")
                .setState(state).setProcessedRecords(1);
        send(new ReportListenerRequestData().setGroupId(group).setListener(status));
    }

    void reportSplit(String source) throws IOException {
        send(new ReportSplitTransactionRequestData()
                .setResourceManager("web-1").setRepeated(false)
                .setXid("1:01:02").setCommitted(true)
                .setSource(source).setRecords("orders-3 at offset 17")
                .setCause("The connection was lost").setTimeMs(0L));
    }

    void reportPendingCommit(Duration age) throws IOException {
        ReportedCommit commit = new ReportedCommit().setXid("7:01:03")
                .setDatabase("db-1/orders").setAgeMs(age.toMillis())
                .setCause("The connection was lost");
        send(new ReportPendingCommitsRequestData().setResourceManager("web-1")
                .setCommits(List.of(commit)).setTotal(1));
    }

    private void send(ApiMessage request) throws IOException {
        try (WireClient wire = connect()) {
            wire.send(PrivateMessages.frame(request, 0));
            assertThat(wire.receive().getShort(Integer.BYTES)).as("the error of " + request).isZero();
        }
    }

    private WireClient connect() throws IOException {
        return new WireClient(broker.port()).patience((int) Wait.TIMEOUT.toMillis());
    }
}
