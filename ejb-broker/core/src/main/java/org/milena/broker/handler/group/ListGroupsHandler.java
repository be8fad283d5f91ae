package org.milena.broker.handler.group;

import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** ListGroups v0-5; filter by state from version 4 (KIP-518), by type from version 5 (KIP-848). */
public final class ListGroupsHandler implements RequestHandler<ListGroupsRequestData> {

    private final GroupCoordinator coordinator;

    public ListGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<ListGroupsRequestData, ListGroupsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.LIST_GROUPS, 0, 5),
                Routing.addressed(),
                AccessRule.onCluster(Operation.CONNECT),
                ListGroupsHandler::filter,
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static ListGroupsResponseData filter(ListGroupsResponseData response, Redactor redactor) {
        boolean all = redactor.mayDescribe(Resource.CLUSTER);
        return response.setGroups(response.groups().stream().filter(group -> redactor.mayList(all, Resource.group(group.groupId()))).toList());
    }

    @Override
    public void handle(RequestContext context, ListGroupsRequestData request) {
        Replies.reply(context, coordinator.listGroups(request));
    }
}
