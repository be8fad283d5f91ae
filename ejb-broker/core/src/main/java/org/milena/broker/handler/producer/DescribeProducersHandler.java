package org.milena.broker.handler.producer;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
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
import org.milena.broker.log.PartitionLog;
import org.milena.broker.replication.ReplicaManager;

/** DescribeProducers (KIP-664): the idempotent and transactional producers active in partitions, as a leader or a follower knows them. */
public final class DescribeProducersHandler implements RequestHandler<DescribeProducersRequestData> {

    private final ReplicaManager replicas;

    public DescribeProducersHandler(ReplicaManager replicas) {
        this.replicas = replicas;
    }

    public Api<DescribeProducersRequestData, DescribeProducersResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_PRODUCERS),
                Routing.leader(DescribeProducersHandler::firstPartition),
                AccessRule.of(DescribeProducersHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static TopicPartition firstPartition(DescribeProducersRequestData request) {
        var topic = request.topics().iterator().next();
        return new TopicPartition(topic.name(), topic.partitionIndexes().get(0));
    }

    private static void authorize(DescribeProducersRequestData request, AccessCheck<DescribeProducersResponseData> check) {
        check.retainTopics(Operation.DESCRIBE_PRODUCERS, request.topics(), TopicRequest::name, (response, topic, denial) -> response.topics().add(
                new TopicResponse().setName(topic.name()).setPartitions(topic.partitionIndexes().stream().map(index -> new PartitionResponse()
                        .setPartitionIndex(index).setErrorCode(denial.error().code()).setErrorMessage(denial.reason())).toList())));
    }

    @Override
    public void handle(RequestContext context, DescribeProducersRequestData request) {
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        Map<TopicPartition, PartitionLog> followed = new HashMap<>();
        replicas.followed().forEach(follower -> followed.put(follower.topicPartition(), follower.log()));
        for (TopicRequest topic : request.topics()) {
            TopicResponse answers = new TopicResponse().setName(topic.name());
            response.topics().add(answers);
            for (int index : topic.partitionIndexes()) {
                PartitionResponse answer = new PartitionResponse().setPartitionIndex(index);
                answers.partitions().add(answer);
                try {
                    PartitionLog log = followed.get(new TopicPartition(topic.name(), index));
                    answer.setActiveProducers((log != null ? log : replicas.partition(topic.name(), index).log()).activeProducers());
                } catch (ApiException e) {
                    answer.setErrorCode(Errors.forException(e).code()).setErrorMessage(e.getMessage());
                }
            }
        }
        context.reply(response);
    }
}
