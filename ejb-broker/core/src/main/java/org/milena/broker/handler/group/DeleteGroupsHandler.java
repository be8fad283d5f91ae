package org.milena.broker.handler.group;

import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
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
import org.milena.broker.handler.audit.RequestedChange;

/** DeleteGroups v0-3 (KIP-229). */
public final class DeleteGroupsHandler implements RequestHandler<DeleteGroupsRequestData> {

    private final GroupCoordinator coordinator;

    public DeleteGroupsHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<DeleteGroupsRequestData, DeleteGroupsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DELETE_GROUPS, 0, 3),
                Routing.groupCoordinator(request -> request.groupsNames().get(0)),
                AccessRule.of(DeleteGroupsHandler::authorize, request -> request.groupsNames().stream().map(Resource::group).toList()),
                ResponseFilter.none(),
                Audit.always((request, changes) ->
                        request.groupsNames().forEach(group -> changes.add(group, RequestedChange.onGroup(group, "", null))),
                        (response, results) -> response.results().forEach(group -> results.add(group.groupId(), group.errorCode()))),
                Throttling.REQUEST,
                this);
    }

    private static void authorize(DeleteGroupsRequestData request, AccessCheck<DeleteGroupsResponseData> check) {
        check.retainGroups(Operation.DELETE, request.groupsNames(), group -> group, (response, group, denial) ->
                response.results().add(new DeletableGroupResult().setGroupId(group).setErrorCode(denial.error().code())));
    }

    @Override
    public void handle(RequestContext context, DeleteGroupsRequestData request) {
        Replies.reply(context, coordinator.deleteGroups(request.groupsNames()), results ->
                new DeleteGroupsResponseData().setResults(new DeletableGroupResultCollection(results.iterator())));
    }
}
