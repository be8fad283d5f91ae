package org.milena.broker.handler.offsets;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.log.PartitionLog.EpochEnd;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/** OffsetForLeaderEpoch (KIP-101, KIP-320): where an epoch of the log ended, for clients that check for truncation. */
public final class OffsetForLeaderEpochHandler implements RequestHandler<OffsetForLeaderEpochRequestData> {

    private final ReplicaManager replicas;

    public OffsetForLeaderEpochHandler(ReplicaManager replicas) {
        this.replicas = replicas;
    }

    public Api<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4),
                Routing.leader(OffsetForLeaderEpochHandler::firstPartition),
                AccessRule.forClients(OffsetForLeaderEpochHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static TopicPartition firstPartition(OffsetForLeaderEpochRequestData request) {
        var topic = request.topics().iterator().next();
        return new TopicPartition(topic.topic(), topic.partitions().get(0).partition());
    }

    private static void authorize(OffsetForLeaderEpochRequestData request, AccessCheck<OffsetForLeaderEpochResponseData> check) {
        if (check.allows(Operation.CLUSTER_ACTION, Resource.CLUSTER)) {
            return;
        }
        check.retainTopics(Operation.DESCRIBE, request.topics(), OffsetForLeaderTopic::topic, (response, topic, denial) -> response.topics().add(
                new OffsetForLeaderTopicResult().setTopic(topic.topic()).setPartitions(topic.partitions().stream().map(partition ->
                        new EpochEndOffset().setPartition(partition.partition()).setErrorCode(denial.error().code())).toList())));
    }

    @Override
    public void handle(RequestContext context, OffsetForLeaderEpochRequestData request) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult answers = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(answers);
            for (OffsetForLeaderPartition wanted : topic.partitions()) {
                answers.partitions().add(answer(topic.topic(), wanted));
            }
        }
        context.reply(response);
    }

    private EpochEndOffset answer(String topic, OffsetForLeaderPartition wanted) {
        EpochEndOffset answer = new EpochEndOffset().setPartition(wanted.partition());
        try {
            Partition partition = replicas.partition(topic, wanted.partition());
            partition.checkLeaderEpoch(wanted.currentLeaderEpoch());
            EpochEnd end = partition.endOffsetForEpoch(wanted.leaderEpoch());
            return answer.setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset());
        } catch (ApiException e) {
            return answer.setErrorCode(Errors.forException(e).code());
        }
    }
}
