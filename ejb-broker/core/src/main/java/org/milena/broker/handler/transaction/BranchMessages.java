package org.milena.broker.handler.transaction;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.transaction.Branch;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.RecoveredBranch;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.Ordinals;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesRequestData.BranchOffset;
import org.milena.protocol.message.XaBranchesRequestData.BranchRecords;
import org.milena.protocol.message.XaBranchesRequestData.RequestedBranch;
import org.milena.protocol.message.XaBranchesResponseData;
import org.milena.protocol.message.XaBranchesResponseData.BranchResult;

/** Converts between the messages of XaBranches and the transaction coordinator's types. */
public final class BranchMessages {

    private BranchMessages() {
    }

    // ---- requests

    public static XaBranchesRequestData request(BranchAction action, String resourceManager, BranchRequest... branches) {
        return request(action, resourceManager, List.of(branches), Set.of());
    }

    /** Of a process without a name. @param acknowledged of each branch */
    public static XaBranchesRequestData request(BranchAction action, String resourceManager, List<BranchRequest> branches,
                                                Set<BranchContent> acknowledged) {
        return new XaBranchesRequestData().setAction((byte) action.ordinal()).setResourceManager(resourceManager)
                .setBranches(branches.stream().map(branch -> write(branch, acknowledged)).toList());
    }

    private static RequestedBranch write(BranchRequest branch, Set<BranchContent> acknowledged) {
        RequestedBranch written = new RequestedBranch().setTransactionalId(branch.transactionalId()).setProducerId(branch.producerId())
                .setProducerEpoch(branch.producerEpoch()).setFormatId(branch.xid().formatId()).setGlobalId(branch.xid().globalId())
                .setQualifier(branch.xid().qualifier());
        for (BranchContent content : acknowledged) {
            if (content instanceof BranchContent.Records each) {
                written.records().add(new BranchRecords().setTopicId(each.topicId()).setPartition(each.partition())
                        .setLastSequence(each.lastSequence()));
            } else if (content instanceof BranchContent.Offset each) {
                written.offsets().add(new BranchOffset().setGroup(each.groupId()).setTopic(each.partition().topic())
                        .setPartition(each.partition().partition()).setOffset(each.offset()));
            }
        }
        return written;
    }

    /** Null when the number is none of an action. */
    static BranchAction action(XaBranchesRequestData request) {
        return Ordinals.find(BranchAction.values(), request.action());
    }

    static Set<BranchContent> acknowledged(RequestedBranch branch) {
        Set<BranchContent> all = new HashSet<>();
        branch.records().forEach(each -> all.add(new BranchContent.Records(each.topicId(), each.partition(), each.lastSequence())));
        branch.offsets().forEach(each ->
                all.add(new BranchContent.Offset(each.group(), new TopicPartition(each.topic(), each.partition()), each.offset())));
        return all;
    }

    /** @throws IllegalArgumentException an Xid that none can be */
    static List<BranchRequest> branches(XaBranchesRequestData request) {
        return request.branches().stream().map(each -> new BranchRequest(each.transactionalId(), each.producerId(), each.producerEpoch(),
                new BranchId(each.formatId(), each.globalId(), each.qualifier()), request.resourceManager())).toList();
    }

    // ---- responses

    /** An answer to the request as a whole: nothing can be said of any branch. */
    static XaBranchesResponseData response(XaAnswer answer) {
        return new XaBranchesResponseData().setXaCode(answer.code());
    }

    static XaBranchesResponseData response(List<BranchRequest> branches, List<XaAnswer> answers) {
        return response(XaAnswer.OK).setBranches(IntStream.range(0, answers.size()).mapToObj(i -> result(branches.get(i), answers.get(i))).toList());
    }

    static XaBranchesResponseData response(List<RecoveredBranch> found) {
        return response(XaAnswer.OK).setBranches(found.stream().map(each -> result(each.request(), XaAnswer.OK)
                .setPreparedTimeMs(each.branch().preparedTimeMs()).setOutcome(state(each.branch()))).toList());
    }

    private static BranchResult result(BranchRequest branch, XaAnswer answer) {
        return new BranchResult().setXaCode(answer.code()).setTransactionalId(branch.transactionalId()).setProducerId(branch.producerId())
                .setProducerEpoch(branch.producerEpoch()).setFormatId(branch.xid().formatId()).setGlobalId(branch.xid().globalId())
                .setQualifier(branch.xid().qualifier());
    }

    /** Of a branch that waits: 0 in doubt, 1 committed, 2 rolled back by an operator. */
    static byte state(Branch branch) {
        return (byte) (branch.isInDoubt() ? 0 : branch.outcome().isCommit() ? 1 : 2);
    }
}
