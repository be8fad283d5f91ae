package org.milena.web.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.handler.group.ListenerMessages;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.PrivateAcknowledgeTypes;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.ListenerSchemas;
import org.milena.protocol.schema.PendingCommitSchemas;
import org.milena.protocol.schema.SplitTransactionSchemas;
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
        GroupListener listener = new GroupListener("shop", "web-1", "paid", "Orders.paid", state, null, null, 1, 0, 0, Duration.ZERO);
        Object status = ListenerMessages.describeResponse(Errors.NONE, List.of(listener))
                .getArray(ListenerSchemas.LISTENERS.name)[0];
        send(PrivateApiKey.REPORT_LISTENER, new Struct(ListenerSchemas.REPORT_REQUEST).set(ListenerSchemas.GROUP_ID.name, group)
                .set(ListenerSchemas.WITHDRAWN.name, false).set(ListenerSchemas.LISTENER.name, status));
    }

    void reportSplit(String source) throws IOException {
        send(PrivateApiKey.REPORT_SPLIT_TRANSACTION, new Struct(SplitTransactionSchemas.REQUEST)
                .set(SplitTransactionSchemas.RESOURCE_MANAGER.name, "web-1").set(SplitTransactionSchemas.REPEATED.name, false)
                .set(SplitTransactionSchemas.XID.name, "1:01:02").set(SplitTransactionSchemas.COMMITTED.name, true)
                .set(SplitTransactionSchemas.SOURCE.name, source).set(SplitTransactionSchemas.RECORDS.name, "orders-3 at offset 17")
                .set(SplitTransactionSchemas.CAUSE.name, "The connection was lost").set(SplitTransactionSchemas.TIME.name, 0L));
    }

    void reportPendingCommit(Duration age) throws IOException {
        Struct commit = new Struct(PendingCommitSchemas.COMMIT).set(PendingCommitSchemas.XID.name, "7:01:03")
                .set(PendingCommitSchemas.DATABASE.name, "db-1/orders").set(PendingCommitSchemas.AGE.name, age.toMillis())
                .set(PendingCommitSchemas.CAUSE.name, "The connection was lost");
        send(PrivateApiKey.REPORT_PENDING_COMMITS, new Struct(PendingCommitSchemas.REQUEST).set(PendingCommitSchemas.RESOURCE_MANAGER.name, "web-1")
                .set(PendingCommitSchemas.COMMITS.name, new Object[] {commit}).set(PendingCommitSchemas.TOTAL.name, 1));
    }

    private void send(PrivateApiKey api, Struct request) throws IOException {
        ByteBuffer header = MessageUtil.toByteBufferAccessor(new RequestHeaderData().setRequestApiKey(api.id()).setClientId("wire"),
                PrivateApiKey.REQUEST_HEADER_VERSION).buffer();
        int size = header.remaining() + request.sizeOf();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(header);
        request.writeTo(frame);
        try (WireClient wire = connect()) {
            wire.send(frame.flip());
            assertThat(wire.receive().getShort(Integer.BYTES)).as("the error of " + api).isZero();
        }
    }

    private WireClient connect() throws IOException {
        return new WireClient(broker.port()).patience((int) Wait.TIMEOUT.toMillis());
    }
}
