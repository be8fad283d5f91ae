package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.transaction.TransactionTopic;

/** A transaction in a {@link SimTieredTopic}. Its coordinator is the cluster's last broker. */
record SimTransaction(long producerId, short epoch) {

    private static final String ID = "writer";
    private static final int TIMEOUT_MS = 60_000;

    static SimTransaction begin(SimTieredTopic topic, String value) {
        if (coordinator(topic).image().topic(TransactionTopic.NAME) == null) {
            new SimTopics(topic.cluster()).create(TransactionTopic.NAME, coordinator(topic).id);
        }
        InitProducerIdResponseData init = topic.ask(coordinator(topic), 5,
                new InitProducerIdRequestData().setTransactionalId(ID).setTransactionTimeoutMs(TIMEOUT_MS), InitProducerIdResponseData.class);
        assertThat(Errors.forCode(init.errorCode())).isEqualTo(Errors.NONE);
        SimTransaction transaction = new SimTransaction(init.producerId(), init.producerEpoch());
        transaction.write(topic, 0, value);
        return transaction;
    }

    void write(SimTieredTopic topic, int sequence, String value) {
        ProduceRequestData request = new ProduceRequestData().setTransactionalId(ID).setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(new TopicProduceData().setName(topic.name()).setPartitionData(List.of(new PartitionProduceData()
                .setRecords(MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, sequence,
                        new SimpleRecord(Utils.utf8(value)))))));
        ProduceResponseData response = topic.ask(topic.leaderNode(), 12, request, ProduceResponseData.class);
        assertThat(Errors.forCode(response.responses().iterator().next().partitionResponses().get(0).errorCode())).isEqualTo(Errors.NONE);
    }

    /** Uploads a transaction's record, but not its marker, which stays in the active segment. */
    static void uploadWithoutMarker(SimTieredTopic topic, String value, boolean commit) {
        topic.set("local.retention.ms", "-2");
        SimTransaction transaction = begin(topic, value);
        topic.cluster().nodes.forEach(node -> topic.roll(node.id));
        transaction.end(topic, commit);
        topic.awaitUploaded(topic.log().logEndOffset() - 1);
        assertThat(topic.manifest().endOffset()).isEqualTo(topic.log().logEndOffset() - 1);
    }

    private static SimNode coordinator(SimTieredTopic topic) {
        return topic.cluster().node(topic.cluster().nodes.size());
    }

    /** Ends the transaction, and waits for its marker. */
    void end(SimTieredTopic topic, boolean commit) {
        EndTxnRequestData request = new EndTxnRequestData().setTransactionalId(ID).setProducerId(producerId).setProducerEpoch(epoch)
                .setCommitted(commit);
        topic.await("the coordinator", () -> topic.ask(coordinator(topic), 5, request, EndTxnResponseData.class).errorCode() == Errors.NONE.code());
        topic.await("the marker", () -> topic.log().firstUnstableOffset() >= topic.log().logEndOffset());
    }
}
