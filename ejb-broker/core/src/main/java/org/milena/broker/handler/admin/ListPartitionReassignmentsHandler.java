package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** ListPartitionReassignments (key 46): those in progress. */
final class ListPartitionReassignmentsHandler implements RequestHandler<ListPartitionReassignmentsRequestData> {

    private final TopicAdministration administration;

    ListPartitionReassignmentsHandler(TopicAdministration administration) {
        this.administration = administration;
    }

    Api<ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, 0),
                Routing.controller(administration.controller(), ListPartitionReassignmentsRequestData::timeoutMs),
                AccessRule.onCluster(Operation.MONITOR),
                ListPartitionReassignmentsHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static ListPartitionReassignmentsResponseData filter(ListPartitionReassignmentsResponseData response, Redactor redactor) {
        return redactor.mayDescribe(Resource.CLUSTER) ? response
                : response.setTopics(redactor.describable(response.topics(), topic -> Resource.topic(topic.name())));
    }

    @Override
    public void handle(RequestContext context, ListPartitionReassignmentsRequestData request) {
        context.reply(administration.listPartitionReassignments(request));
    }
}
