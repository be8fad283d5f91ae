package org.milena.broker.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.handler.transaction.BranchMessages;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesResponseData;

/**
 * One XA branch in a simulated cluster. Each method sends one request to the given broker, bypassing the simulated network, and does not advance the
 * time. A future never completes if the broker dies.
 */
final class SimBranch {

    private static final String RESOURCE_MANAGER = "server";

    private final String transactionalId;
    private final Set<BranchContent> acknowledged = new HashSet<>();
    private long producerId;
    private short epoch;
    /** Counts the InitProducerId requests, so that a late response is ignored. */
    private int inits;

    SimBranch(String transactionalId) {
        this.transactionalId = transactionalId;
    }

    long producerId() {
        return producerId;
    }

    CompletableFuture<Errors> init(SimNode coordinator) {
        InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId(transactionalId).setTransactionTimeoutMs(60_000);
        int sent = ++inits;
        return send(coordinator, 5, request, InitProducerIdResponseData.class).thenApply(response -> {
            if (sent == inits) {
                producerId = response.producerId();
                epoch = response.producerEpoch();
            }
            return Errors.forCode(response.errorCode());
        });
    }

    /** Writes the branch's only record in partition 0 of a topic. */
    CompletableFuture<Errors> produce(SimNode leader, Uuid topicId) {
        MemoryRecords batch = MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, epoch, 0, new SimpleRecord(Utils.utf8("x")));
        ProduceRequestData request = new ProduceRequestData().setTransactionalId(transactionalId).setAcks((short) -1).setTimeoutMs(5_000);
        request.topicData().add(new TopicProduceData().setTopicId(topicId).setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        acknowledged.add(new BranchContent.Records(topicId, 0, 0));
        return send(leader, 13, request, ProduceResponseData.class)
                .thenApply(response -> Errors.forCode(response.responses().iterator().next().partitionResponses().get(0).errorCode()));
    }

    CompletableFuture<Errors> commitOffset(SimNode groupCoordinator, String group, String topic, long offset) {
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData().setTransactionalId(transactionalId).setGroupId(group)
                .setProducerId(producerId).setProducerEpoch(epoch).setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(topic)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setCommittedOffset(offset)))));
        acknowledged.add(new BranchContent.Offset(group, new TopicPartition(topic, 0), offset));
        return send(groupCoordinator, 5, request, TxnOffsetCommitResponseData.class)
                .thenApply(response -> Errors.forCode(response.topics().get(0).partitions().get(0).errorCode()));
    }

    BranchRequest identity() {
        BranchId xid = new BranchId(1, Utils.utf8(transactionalId), new byte[0]);
        return new BranchRequest(transactionalId, producerId, epoch, xid, RESOURCE_MANAGER);
    }

    CompletableFuture<XaAnswer> request(SimNode coordinator, BranchAction action) {
        BranchRequest branch = identity();
        XaBranchesRequestData request = action == BranchAction.PREPARE
                ? BranchMessages.request(action, RESOURCE_MANAGER, List.of(branch), acknowledged).setSingleBatches(true)
                : BranchMessages.request(action, RESOURCE_MANAGER, branch);
        return coordinator.serve(-1, 1, request).thenApply(response -> answer((XaBranchesResponseData) response));
    }

    private static <T> CompletableFuture<T> send(SimNode to, int version, ApiMessage request, Class<T> type) {
        return to.serve(-1, ApiKeys.forId(request.apiKey()), (short) version, request).thenApply(type::cast);
    }

    /** Of the only branch, or else of the whole request. */
    static XaAnswer answer(XaBranchesResponseData response) {
        return XaAnswer.forCode(response.branches().isEmpty() ? response.xaCode() : response.branches().get(0).xaCode());
    }
}
