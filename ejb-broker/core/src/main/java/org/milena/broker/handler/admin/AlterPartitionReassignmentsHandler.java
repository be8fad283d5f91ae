package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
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

/** AlterPartitionReassignments (key 45): begins or cancels changes of replicas. */
final class AlterPartitionReassignmentsHandler implements RequestHandler<AlterPartitionReassignmentsRequestData> {

    private final TopicAdministration administration;

    AlterPartitionReassignmentsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<AlterPartitionReassignmentsRequestData, AlterPartitionReassignmentsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 0, 1),
                Routing.controller(administration.controller(), AlterPartitionReassignmentsRequestData::timeoutMs),
                AccessRule.of(AlterPartitionReassignmentsHandler::authorize),
                ResponseFilter.none(),
                Audit.always(AlterPartitionReassignmentsHandler::changes, AlterPartitionReassignmentsHandler::results),
                Throttling.REQUEST,
                this);
    }

    /** Refused as a whole, as in Kafka, where it is an operation on the cluster. */
    private static void authorize(AlterPartitionReassignmentsRequestData request, AccessCheck<AlterPartitionReassignmentsResponseData> check) {
        check.requireTopics(Operation.REASSIGN_PARTITIONS, request.topics().stream().map(topic -> topic.name()));
    }

    private static void changes(AlterPartitionReassignmentsRequestData request, Changes changes) {
        request.topics().forEach(topic -> topic.partitions().forEach(partition -> changes.add(topic.name() + "-" + partition.partitionIndex(),
                RequestedChange.onTopic(topic.name(), " to " + partition.replicas(), String.valueOf(partition.replicas())),
                former -> former.replicas(topic.name(), partition.partitionIndex()))));
    }

    private static void results(AlterPartitionReassignmentsResponseData response, Results results) {
        results.others(response.errorCode());
        response.responses().forEach(topic -> topic.partitions().forEach(partition ->
                results.addPartition(topic.name(), partition.partitionIndex(), partition.errorCode())));
    }

    @Override
    public void handle(RequestContext context, AlterPartitionReassignmentsRequestData request) {
        Replies.reply(context, administration.alterPartitionReassignments(request), request.timeoutMs());
    }
}
