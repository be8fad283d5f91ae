package org.milena.broker.handler.transaction;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.TopicIds;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchCoordinator;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesResponseData;

/**
 * The private request of transaction managers about XA branches: prepare, decide, forget, recover. Only one process at a time recovers under a
 * resource manager's name; what names its branch may be asked by any.
 */
public final class BranchHandler implements RequestHandler<XaBranchesRequestData> {

    private final BranchCoordinator branches;
    private final BranchReplies replies;
    private final NameClaims names;
    private final Supplier<MetadataImage> metadata;

    BranchHandler(BranchCoordinator branches, NameClaims names, Supplier<MetadataImage> metadata, BranchListener metrics) {
        this.metadata = metadata;
        this.branches = branches;
        this.names = names;
        this.replies = new BranchReplies( BranchMessages::response, metrics);
    }

    Api<XaBranchesRequestData, XaBranchesResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.XA_BRANCHES),
                Routing.transactionCoordinator(BranchHandler::firstTransactionalId),
                AccessRule.forClients(this::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static String firstTransactionalId(XaBranchesRequestData request) {
        return BranchMessages.branches(request).stream().map(BranchRequest::transactionalId).findFirst().orElse(null);
    }

    /**
     * A request needs WRITE on the resource manager's name as a transactional id, and a vote also needs the topics and groups of its branches. A
     * decision does not, and no branch remembers a principal, so a prepared branch stays recoverable whatever changes afterwards. A refusal is
     * reported as XAER_RMFAIL, because after any other error the transaction manager would give up a branch that is still in doubt.
     */
    private void authorize(XaBranchesRequestData request, AccessCheck<XaBranchesResponseData> check) {
        check.refuseWith(refusal -> BranchMessages.response(XaAnswer.UNAVAILABLE));
        check.require(Operation.WRITE, Resource.transactionalId(request.resourceManager()));
        BranchAction action = BranchMessages.action(request);
        if (action == BranchAction.PREPARE || action == BranchAction.COMMIT_ONE_PHASE) {
            request.branches().stream().flatMap(branch -> BranchMessages.acknowledged(branch).stream()).forEach(content -> authorize(content, check));
        }
    }

    private void authorize(BranchContent content, AccessCheck<XaBranchesResponseData> check) {
        if (content instanceof BranchContent.Offset offset) {
            check.require(Operation.READ, Resource.group(offset.groupId()));
            check.require(Operation.ALTER_OFFSETS, Resource.topic(offset.partition().topic()));
        } else if (content instanceof BranchContent.Records records) {
            String topic = TopicIds.nameOf(metadata.get(), records.topicId());
            if (topic != null) { // the coordinator votes on a deleted topic
                check.require(Operation.WRITE, Resource.topic(topic));
            }
        }
    }

    /** The connector names its transactional ids after the resource manager. Any other id needs a permission of its own. */
    private static boolean mayComplete(RequestContext context, BranchRequest branch) {
        Authorization caller = context.authorization();
        return caller.allowsEverything() || branch.transactionalId().startsWith(branch.resourceManager() + "#")
                || caller.authorize(Operation.WRITE, Resource.transactionalId(branch.transactionalId())).isAllowed();
    }

    @Override
    public void handle(RequestContext context, XaBranchesRequestData request) {
        BranchAction action = BranchMessages.action(request);
        String name = BranchReplies.name("", action);
        String resourceManager = request.resourceManager();
        List<BranchRequest> named;
        try {
            named = BranchMessages.branches(request);
        } catch (IllegalArgumentException e) {
            replies.reply(context, name, XaAnswer.INVALID);
            return;
        }
        if (action == null || resourceManager.isEmpty()) {
            replies.reply(context, name, XaAnswer.INVALID);
            return;
        }
        String process = request.process();
        if (action != BranchAction.TAKE_NAME && action != BranchAction.RECOVER) {
            names.used(resourceManager, process, context);
            replies.reply(context, name, named, i -> mayComplete(context, named.get(i))
                    ? answer(action, named.get(i), BranchMessages.acknowledged(request.branches().get(i)), request.singleBatches())
                    : CompletableFuture.completedFuture(XaAnswer.UNAVAILABLE),
                    answers -> BranchMessages.response(named, answers));
        } else {
            names.claim(resourceManager, process, context, taken -> answer(context, action, resourceManager, named, taken));
        }
    }

    /** @param taken whether the process that asks has the name now */
    private void answer(RequestContext context, BranchAction action, String resourceManager, List<BranchRequest> named, boolean taken) {
        String request = BranchReplies.name("", action);
        if (action == BranchAction.RECOVER && taken) {
            Set<BranchId> decided = named.stream().map(BranchRequest::xid).collect(Collectors.toSet());
            replies.reply(context, request, branches.recover(resourceManager, decided), BranchMessages::response);
        } else {
            replies.reply(context, request, taken ? XaAnswer.OK : XaAnswer.NAME_TAKEN);
        }
    }

    private CompletableFuture<XaAnswer> answer(BranchAction action, BranchRequest branch, Set<BranchContent> acknowledged, boolean singleBatches) {
        return switch (action) {
            case PREPARE -> singleBatches ? branches.prepareSingleBatches(branch, acknowledged) : branches.prepare(branch, acknowledged);
            case COMMIT -> branches.decide(branch, true);
            case COMMIT_ONE_PHASE -> branches.commitInOnePhase(branch, acknowledged);
            case ROLLBACK -> branches.decide(branch, false);
            case FORGET -> branches.forget(branch);
            case RECOVER, TAKE_NAME -> throw new IllegalStateException("Names no branch");
        };
    }
}
