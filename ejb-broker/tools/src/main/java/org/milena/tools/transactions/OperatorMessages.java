package org.milena.tools.transactions;

import java.util.Arrays;
import java.util.List;
import org.milena.protocol.message.OperateXaBranchesRequestData;
import org.milena.protocol.message.OperateXaBranchesRequestData.OperatedBranch;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperateXaBranchesResponseData.OperatedResult;
import org.milena.protocol.message.OperatorAction;

/** Converts between the messages of OperateXaBranches and the tool's types. */
final class OperatorMessages {

    /**
     * @param code     XA_OK, or why nothing can be said of any branch
     * @param codes    of the branches of the request, in its order; for list, of what was found
     * @param branches for list, what was found; else none
     */
    record Response(int code, List<Integer> codes, List<WaitingBranch> branches) {
    }

    private OperatorMessages() {
    }

    static OperateXaBranchesRequestData request(OperatorAction action, WaitingBranch... branches) {
        return new OperateXaBranchesRequestData().setAction((byte) action.ordinal()).setBranches(Arrays.stream(branches).map(branch ->
                new OperatedBranch().setResourceManager(branch.resourceManager()).setTransactionalId(branch.transactionalId())
                        .setProducerId(branch.producerId()).setProducerEpoch(branch.producerEpoch()).setFormatId(branch.formatId())
                        .setGlobalId(branch.globalId()).setQualifier(branch.qualifier())).toList());
    }

    static Response response(OperatorAction action, OperateXaBranchesResponseData response) {
        List<WaitingBranch> found = action != OperatorAction.LIST ? List.of()
                : response.branches().stream().map(each -> branch(each, response.timeMs())).toList();
        return new Response(response.xaCode(), response.branches().stream().map(OperatedResult::xaCode).toList(), found);
    }

    private static WaitingBranch branch(OperatedResult result, long nowMs) {
        List<String> partitions = result.partitions().stream().map(held -> held.topic() + "-" + held.partition()).toList();
        return new WaitingBranch(result.resourceManager(), result.transactionalId(), result.producerId(), result.producerEpoch(), result.formatId(),
                result.globalId(), result.qualifier(), result.preparedTimeMs(), nowMs - result.preparedTimeMs(),
                WaitingBranch.State.values()[result.state()], partitions);
    }
}
