package org.milena.broker.handler.transaction;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.Redactor;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.handler.audit.AuditedRequest;
import org.milena.broker.handler.audit.Outcome;
import org.milena.broker.handler.audit.RequestedChange;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.BranchCoordinator;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.OperateXaBranchesRequestData;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperatorAction;

/** The private request of operators about XA branches: the list over all resource managers, a heuristic decision, forget. */
public final class OperatorHandler implements RequestHandler<OperateXaBranchesRequestData> {

    private final BranchCoordinator branches;
    private final BrokerClock clock;
    private final BranchReplies replies;

    OperatorHandler(BranchCoordinator branches, BrokerClock clock, BranchListener metrics) {
        this.branches = branches;
        this.clock = clock;
        this.replies = new BranchReplies(answer -> OperatorMessages.response(answer, clock.millis()), metrics);
    }

    Api<OperateXaBranchesRequestData, OperateXaBranchesResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.OPERATE_XA_BRANCHES),
                Routing.transactionCoordinator(OperatorHandler::firstTransactionalId),
                AccessRule.of(this::authorize),
                OperatorHandler::filter,
                Audit.always(OperatorHandler::audited),
                Throttling.REQUEST,
                this);
    }

    /** Null for the list, which any broker collects from all coordinators. */
    private static String firstTransactionalId(OperateXaBranchesRequestData request) {
        return OperatorMessages.branches(request).stream().map(BranchRequest::transactionalId).findFirst().orElse(null);
    }

    /** A decision does not name the partitions of its branch, so it needs the operation on all topics. */
    private void authorize(OperateXaBranchesRequestData request, AccessCheck<OperateXaBranchesResponseData> check) {
        check.refuseWith(refusal -> OperatorMessages.refusal(clock.millis()));
        if (OperatorMessages.action(request) == OperatorAction.LIST) {
            check.require(Operation.MONITOR, Resource.CLUSTER);
        } else {
            check.require(Operation.DECIDE_XA_BRANCH, Resource.all(ResourceType.TOPIC));
        }
    }

    private static OperateXaBranchesResponseData filter(OperateXaBranchesResponseData response, Redactor redactor) {
        return redactor.mayDescribe(Resource.CLUSTER) ? response
                : OperatorMessages.only(response, held -> redactor.mayDescribeTopic(held.topic()));
    }

    private static AuditedRequest<OperateXaBranchesResponseData> audited(OperateXaBranchesRequestData request) {
        OperatorAction action = OperatorMessages.action(request);
        return new AuditedRequest<>("XA " + (action == null ? "" : action.name().toLowerCase(Locale.ROOT)),
                response -> outcomes(request, response), error -> failed(request, error.name()));
    }

    private static List<Outcome> outcomes(OperateXaBranchesRequestData request, OperateXaBranchesResponseData response) {
        if (OperatorMessages.isRefusal(response)) {
            return failed(request, Errors.CLUSTER_AUTHORIZATION_FAILED.name());
        }
        XaAnswer whole = OperatorMessages.answer(response);
        if (whole != XaAnswer.OK) {
            return failed(request, whole.xaName());
        }
        return OperatorMessages.answers(response).stream().filter(result -> result.state() < 0) // the others were only listed
                .map(result -> outcome(result.branch(), result.answer() == XaAnswer.OK ? Outcome.DONE : result.answer().xaName())).toList();
    }

    private static List<Outcome> failed(OperateXaBranchesRequestData request, String error) {
        return OperatorMessages.branches(request).stream().map(branch -> outcome(branch, error)).toList();
    }

    private static Outcome outcome(BranchRequest branch, String result) {
        return new Outcome(branch.xid() + " of " + branch.resourceManager(), RequestedChange.other(""), result);
    }

    @Override
    public void handle(RequestContext context, OperateXaBranchesRequestData request) {
        OperatorAction action = OperatorMessages.action(request);
        String name = BranchReplies.name("operator_", action);
        List<BranchRequest> named;
        try {
            named = OperatorMessages.branches(request);
        } catch (IllegalArgumentException e) {
            replies.reply(context, name, XaAnswer.INVALID);
            return;
        }
        if (action == null) {
            replies.reply(context, name, XaAnswer.INVALID);
        } else if (action == OperatorAction.LIST) {
            replies.reply(context, name, branches.recover(null), found -> OperatorMessages.response(found, clock.millis()));
        } else {
            replies.reply(context, name, named, i -> answer(action, named.get(i)),
                    answers -> OperatorMessages.response(named, answers, clock.millis()));
        }
    }

    private CompletableFuture<XaAnswer> answer(OperatorAction action, BranchRequest branch) {
        return switch (action) {
            case COMMIT -> branches.completeHeuristically(branch, true);
            case ROLLBACK -> branches.completeHeuristically(branch, false);
            case FORGET -> branches.forgetHeuristically(branch);
            case LIST -> throw new IllegalStateException("Names no branch");
        };
    }
}
