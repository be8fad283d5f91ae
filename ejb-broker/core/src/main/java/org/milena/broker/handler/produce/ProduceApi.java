package org.milena.broker.handler.produce;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.AuditedRequest;
import org.milena.broker.handler.audit.Outcome;
import org.milena.broker.handler.audit.RequestedChange;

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
                Audit.ofOperators(ProduceApi::audited),
                Throttling.PRODUCE,
                handler);
    }

    /** An operator's request has one record. The audit gets its partition and offset, never its content. */
    private static AuditedRequest<ProduceResponseData> audited(ProduceRequestData request) {
        TopicPartition partition = firstPartition(request);
        return new AuditedRequest<>(ApiKeys.PRODUCE.name, response -> {
            var result = response.responses().iterator().next().partitionResponses().get(0);
            return outcome(partition, result.errorCode(), result.baseOffset());
        }, error -> outcome(partition, error.code(), -1));
    }

    private static List<Outcome> outcome(TopicPartition partition, short errorCode, long offset) {
        RequestedChange intent = errorCode == Errors.NONE.code()
                ? RequestedChange.onTopic(partition.topic(), " at offset " + offset, "offset " + offset)
                : RequestedChange.onTopic(partition.topic(), "", null);
        return List.of(Outcome.of(partition.toString(), intent, errorCode));
    }

    private static TopicPartition firstPartition(ProduceRequestData request) {
        var topic = request.topicData().iterator().next();
        return new TopicPartition(topic.name(), topic.partitionData().get(0).index());
    }
}
