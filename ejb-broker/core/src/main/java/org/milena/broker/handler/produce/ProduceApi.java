package org.milena.broker.handler.produce;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** The descriptor of Produce. {@link ProduceHandler} authorizes the transactional id and each topic. */
public final class ProduceApi {

    private static final int TOPIC_IDS_SINCE = 13;

    private ProduceApi() {
    }

    public static Api<ProduceRequestData, ProduceResponseData> of(RequestHandler<ProduceRequestData> handler) {
        return new Api<>(ApiSpec.of(ApiKeys.PRODUCE).topicIdsSince(TOPIC_IDS_SINCE),
                Routing.leaderOnDataLoop(ProduceApi::firstPartition),
                AccessRule.perTopicInHandler(Operation.WRITE, request -> request.topicData().stream().map(topic -> topic.name())),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.PRODUCE,
                handler);
    }

    private static TopicPartition firstPartition(ProduceRequestData request) {
        var topic = request.topicData().iterator().next();
        return new TopicPartition(topic.name(), topic.partitionData().get(0).index());
    }
}
