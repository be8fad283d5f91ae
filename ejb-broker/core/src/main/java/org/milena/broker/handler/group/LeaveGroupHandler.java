package org.milena.broker.handler.group;

import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.group.GroupCoordinator;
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

/** LeaveGroup v0-5; one member before version 3, a batch from there on. */
public final class LeaveGroupHandler implements RequestHandler<LeaveGroupRequestData> {

    private final GroupCoordinator coordinator;

    public LeaveGroupHandler(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    Api<LeaveGroupRequestData, LeaveGroupResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.LEAVE_GROUP, 0, 5),
                Routing.groupCoordinator(LeaveGroupRequestData::groupId),
                AccessRule.of((request, check) -> check.require(Operation.READ, Resource.group(request.groupId())),
                        request -> List.of(Resource.group(request.groupId()))),
                ResponseFilter.none(),
                Audit.ofOperators(LeaveGroupHandler::changes, LeaveGroupHandler::results),
                Throttling.REQUEST,
                this);
    }

    private static void changes(LeaveGroupRequestData request, Changes changes) {
        request.members().forEach(member ->
                changes.add("member " + member.memberId(),
                        RequestedChange.withinGroup(request.groupId(), null, " of group " + request.groupId(), null)));
    }

    private static void results(LeaveGroupResponseData response, Results results) {
        results.others(response.errorCode());
        response.members().forEach(member -> results.add("member " + member.memberId(), member.errorCode()));
    }

    @Override
    public void handle(RequestContext context, LeaveGroupRequestData request) {
        LeaveGroupRequestData batch = context.apiVersion() >= 3 ? request : new LeaveGroupRequestData().setGroupId(request.groupId())
                .setMembers(List.of(new MemberIdentity().setMemberId(request.memberId())));
        Replies.reply(context, coordinator.leaveGroup(Replies.info(context), batch),
                response -> new LeaveGroupResponse(response, context.apiVersion()).data());
    }
}
