package org.milena.broker.handler.fetch;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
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

/** The descriptor of Fetch. {@link FetchHandler} authorizes each topic of the request and of its session. */
public final class FetchApi {

    private static final int TOPIC_IDS_SINCE = 13;

    private FetchApi() {
    }

    public static Api<FetchRequestData, FetchResponseData> of(RequestHandler<FetchRequestData> handler) {
        return new Api<>(ApiSpec.of(ApiKeys.FETCH).topicIdsSince(TOPIC_IDS_SINCE),
                Routing.leaderOnDataLoop(FetchApi::firstPartition),
                AccessRule.perTopicInHandler(Operation.READ, request -> request.topics().stream().map(topic -> topic.topic())),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.FETCH,
                handler);
    }

    private static TopicPartition firstPartition(FetchRequestData request) {
        var topic = request.topics().get(0);
        return new TopicPartition(topic.topic(), topic.partitions().get(0).partition());
    }
}
