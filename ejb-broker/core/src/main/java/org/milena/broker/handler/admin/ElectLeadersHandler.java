package org.milena.broker.handler.admin;

import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.controller.TopicAdministration;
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
import org.milena.broker.handler.audit.Changes;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.handler.audit.Results;

/** ElectLeaders (key 43). */
final class ElectLeadersHandler implements RequestHandler<ElectLeadersRequestData> {

    private final TopicAdministration administration;

    ElectLeadersHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<ElectLeadersRequestData, ElectLeadersResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ELECT_LEADERS, 0, 2),
                Routing.controller(administration.controller(), ElectLeadersRequestData::timeoutMs),
                AccessRule.of(ElectLeadersHandler::authorize),
                ResponseFilter.none(),
                Audit.always(ElectLeadersHandler::changes, ElectLeadersHandler::results),
                Throttling.REQUEST,
                this);
    }

    /** Refused as a whole, as in Kafka, where it is an operation on the cluster. */
    private static void authorize(ElectLeadersRequestData request, AccessCheck<ElectLeadersResponseData> check) {
        if (request.topicPartitions() == null) {
            check.require(Operation.ELECT_LEADERS, Resource.all(ResourceType.TOPIC));
        } else {
            check.requireTopics(Operation.ELECT_LEADERS, request.topicPartitions().stream().map(topic -> topic.topic()));
        }
    }

    private static void changes(ElectLeadersRequestData request, Changes changes) {
        boolean unclean = request.electionType() == ElectionType.UNCLEAN.value;
        String kind = unclean ? ", unclean" : "";
        if (request.topicPartitions() == null) {
            changes.add("all partitions", RequestedChange.other(kind));
        } else {
            request.topicPartitions().forEach(topic -> topic.partitions().forEach(partition ->
                    changes.add(topic.topic() + "-" + partition, RequestedChange.onTopic(topic.topic(), kind, unclean ? "unclean" : null))));
        }
    }

    private static void results(ElectLeadersResponseData response, Results results) {
        results.others(response.errorCode());
        response.replicaElectionResults().forEach(topic -> topic.partitionResult().forEach(partition ->
                results.addPartition(topic.topic(), partition.partitionId(), partition.errorCode())));
    }

    @Override
    public void handle(RequestContext context, ElectLeadersRequestData request) {
        Replies.reply(context, administration.electLeaders(request), request.timeoutMs());
    }
}
