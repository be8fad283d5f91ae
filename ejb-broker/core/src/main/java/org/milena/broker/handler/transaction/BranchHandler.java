package org.milena.broker.handler.transaction;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchCoordinator;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.XaBranchSchemas.Action;

/**
 * The private request of transaction managers about XA branches: prepare, decide, forget, recover. Only one process at a time recovers under a
 * resource manager's name; what names its branch may be asked by any.
 */
public final class BranchHandler implements RequestHandler<StructMessage> {

    private final BranchCoordinator branches;
    private final BranchReplies replies;
    private final ResourceManagerNames names;
    private final OtherNames elsewhere;

    /** @param elsewhere null where this broker is alone */
    BranchHandler(BranchCoordinator branches, ResourceManagerNames names, OtherNames elsewhere, BranchListener metrics) {
        this.branches = branches;
        this.names = names;
        this.elsewhere = elsewhere;
        this.replies = new BranchReplies(PrivateApiKey.XA_BRANCHES, BranchMessages::response, metrics);
    }

    static PrivateApi api(BranchCoordinator branches, ResourceManagerNames names, OtherNames elsewhere, BranchListener metrics) {
        return new PrivateApi(PrivateApiKey.XA_BRANCHES,
                new BranchHandler(branches, names, elsewhere, metrics));
    }

    @Override
    public void handle(RequestContext context, StructMessage message) {
        Struct struct = message.struct();
        Action action = BranchMessages.action(struct);
        String request = BranchReplies.name("", action);
        String resourceManager = BranchMessages.resourceManager(struct);
        List<BranchRequest> named;
        try {
            named = BranchMessages.branches(struct);
        } catch (IllegalArgumentException e) {
            replies.reply(context, request, XaAnswer.INVALID);
            return;
        }
        if (action == null || resourceManager.isEmpty()) {
            replies.reply(context, request, XaAnswer.INVALID);
            return;
        }
        String process = BranchMessages.process(struct);
        if (action != Action.TAKE_NAME && action != Action.RECOVER) {
            if (elsewhere == null) {
                names.take(resourceManager, process, context);
            }
            replies.reply(context, request, named, i -> answer(action, named.get(i), BranchMessages.acknowledged(struct, i)), answers ->
                    BranchMessages.response(named, answers));
        } else if (elsewhere == null) {
            answer(context, action, resourceManager, names.take(resourceManager, process, context));
        } else {
            elsewhere.areTaken(resourceManager, process).thenAcceptAsync(taken -> {
                if (taken) {
                    names.giveUp(resourceManager, context);
                }
                answer(context, action, resourceManager, !taken && names.take(resourceManager, process, context));
            }, context.executor());
        }
    }

    /** @param taken whether the process that asks has the name now */
    private void answer(RequestContext context, Action action, String resourceManager, boolean taken) {
        String request = BranchReplies.name("", action);
        if (action == Action.RECOVER && taken) {
            replies.reply(context, request, branches.recover(resourceManager), BranchMessages::response);
        } else {
            replies.reply(context, request, taken ? XaAnswer.OK : XaAnswer.NAME_TAKEN);
        }
    }

    private CompletableFuture<XaAnswer> answer(Action action, BranchRequest branch, Set<BranchContent> acknowledged) {
        return switch (action) {
            case PREPARE -> branches.prepare(branch, acknowledged);
            case COMMIT -> branches.decide(branch, true);
            case COMMIT_ONE_PHASE -> branches.commitInOnePhase(branch, acknowledged);
            case ROLLBACK -> branches.decide(branch, false);
            case FORGET -> branches.forget(branch);
            case RECOVER, TAKE_NAME -> throw new IllegalStateException("Names no branch");
        };
    }
}
