package org.milena.client;

import java.util.Arrays;
import java.util.List;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesRequestData.BranchOffset;
import org.milena.protocol.message.XaBranchesRequestData.BranchRecords;
import org.milena.protocol.message.XaBranchesRequestData.RequestedBranch;
import org.milena.protocol.message.XaBranchesResponseData;

/** Converts between the messages of XaBranches and the client's types. */
final class BranchMessages {

    /**
     * Of one branch.
     *
     * @param code    XA_OK or that of an XAException
     * @param inDoubt of recover: nobody has ended it
     */
    record Answer(int code, BranchName branch, boolean inDoubt) {
    }

    /**
     * @param code     XA_OK, or why nothing can be said of any branch
     * @param branches those of the request, in its order; for recover, what was found
     */
    record Response(int code, List<Answer> branches) {
    }

    private BranchMessages() {
    }

    /** About no branch, or one of which nothing need be there. */
    static XaBranchesRequestData request(BranchAction action, ServerProcess process, BranchName... branches) {
        return new XaBranchesRequestData().setAction((byte) action.ordinal()).setResourceManager(process.server()).setProcess(process.process())
                .setBranches(Arrays.stream(branches).map(BranchMessages::write).toList());
    }

    /** @param acknowledged all that the branch is to hold, for prepare and commit in one phase */
    static XaBranchesRequestData request(BranchAction action, ServerProcess process, BranchName branch, BranchContents acknowledged) {
        XaBranchesRequestData request = request(action, process, branch);
        request.branches().get(0)
                .setRecords(acknowledged.records().stream().map(each -> new BranchRecords().setTopicId(each.topicId())
                        .setPartition(each.partition()).setLastSequence(each.lastSequence())).toList())
                .setOffsets(acknowledged.offsets().stream().map(each -> new BranchOffset().setGroup(each.groupId())
                        .setTopic(each.partition().topic()).setPartition(each.partition().partition()).setOffset(each.offset())).toList());
        return request;
    }

    private static RequestedBranch write(BranchName branch) {
        return new RequestedBranch().setTransactionalId(branch.transactionalId()).setProducerId(branch.producerId())
                .setProducerEpoch(branch.producerEpoch()).setFormatId(branch.xid().getFormatId())
                .setGlobalId(branch.xid().getGlobalTransactionId()).setQualifier(branch.xid().getBranchQualifier());
    }

    static Response response(XaBranchesResponseData response) {
        return new Response(response.xaCode(), response.branches().stream().map(each -> {
            BranchXid xid = new BranchXid(each.formatId(), each.globalId(), each.qualifier());
            BranchName branch = new BranchName(each.transactionalId(), each.producerId(), each.producerEpoch(), xid);
            return new Answer(each.xaCode(), branch, each.outcome() == 0);
        }).toList());
    }
}
