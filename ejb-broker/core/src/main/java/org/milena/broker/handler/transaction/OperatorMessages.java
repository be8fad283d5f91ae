package org.milena.broker.handler.transaction;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.RecoveredBranch;
import org.milena.broker.transaction.XaAnswer;
import org.milena.protocol.message.OperateXaBranchesRequestData;
import org.milena.protocol.message.OperateXaBranchesRequestData.OperatedBranch;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperateXaBranchesResponseData.HeldPartition;
import org.milena.protocol.message.OperateXaBranchesResponseData.OperatedResult;
import org.milena.protocol.message.OperatorAction;
import org.milena.protocol.message.Ordinals;

/** Converts between the messages of OperateXaBranches and the transaction coordinator's types. */
public final class OperatorMessages {

    private OperatorMessages() {
    }

    // ---- requests

    public static OperateXaBranchesRequestData request(OperatorAction action, BranchRequest... branches) {
        return new OperateXaBranchesRequestData().setAction((byte) action.ordinal()).setBranches(Arrays.stream(branches).map(branch ->
                new OperatedBranch().setResourceManager(branch.resourceManager()).setTransactionalId(branch.transactionalId())
                        .setProducerId(branch.producerId()).setProducerEpoch(branch.producerEpoch()).setFormatId(branch.xid().formatId())
                        .setGlobalId(branch.xid().globalId()).setQualifier(branch.xid().qualifier())).toList());
    }

    /** Null when the number is none of an action. */
    public static OperatorAction action(OperateXaBranchesRequestData request) {
        return Ordinals.find(OperatorAction.values(), request.action());
    }

    /** @throws IllegalArgumentException an Xid that none can be */
    public static List<BranchRequest> branches(OperateXaBranchesRequestData request) {
        return request.branches().stream().map(each -> new BranchRequest(each.transactionalId(), each.producerId(), each.producerEpoch(),
                new BranchId(each.formatId(), each.globalId(), each.qualifier()), each.resourceManager())).toList();
    }

    // ---- responses

    /** An answer to the request as a whole: nothing can be said of any branch. */
    static OperateXaBranchesResponseData response(XaAnswer answer, long nowMs) {
        return new OperateXaBranchesResponseData().setXaCode(answer.code()).setTimeMs(nowMs);
    }

    /** The response to a client that is not authorized. No other response has this code. */
    static OperateXaBranchesResponseData refusal(long nowMs) {
        return response(XaAnswer.OK, nowMs).setXaCode(XAException.XAER_RMERR);
    }

    static boolean isRefusal(OperateXaBranchesResponseData response) {
        return response.xaCode() == XAException.XAER_RMERR;
    }

    static OperateXaBranchesResponseData response(List<BranchRequest> branches, List<XaAnswer> answers, long nowMs) {
        return response(XaAnswer.OK, nowMs)
                .setBranches(IntStream.range(0, answers.size()).mapToObj(i -> result(branches.get(i), answers.get(i))).toList());
    }

    static OperateXaBranchesResponseData response(List<RecoveredBranch> found, long nowMs) {
        return response(XaAnswer.OK, nowMs).setBranches(found.stream().map(OperatorMessages::listed).toList());
    }

    private static OperatedResult listed(RecoveredBranch found) {
        return result(found.request(), XaAnswer.OK).setPreparedTimeMs(found.branch().preparedTimeMs()).setState(BranchMessages.state(found.branch()))
                .setPartitions(found.partitions().stream()
                        .sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition))
                        .map(held -> new HeldPartition().setTopic(held.topic()).setPartition(held.partition())).toList());
    }

    private static OperatedResult result(BranchRequest branch, XaAnswer answer) {
        return new OperatedResult().setXaCode(answer.code()).setResourceManager(branch.resourceManager())
                .setTransactionalId(branch.transactionalId()).setProducerId(branch.producerId()).setProducerEpoch(branch.producerEpoch())
                .setFormatId(branch.xid().formatId()).setGlobalId(branch.xid().globalId()).setQualifier(branch.xid().qualifier());
    }

    /**
     * What a response says of one branch.
     *
     * @param state 0 in doubt, 1 committed, 2 rolled back by an operator; -1 unless it was listed
     */
    public record Answer(BranchRequest branch, XaAnswer answer, long preparedTimeMs, int state, List<TopicPartition> partitions) {
    }

    /** Of the request as a whole. */
    public static XaAnswer answer(OperateXaBranchesResponseData response) {
        return XaAnswer.forCode(response.xaCode());
    }

    public static List<Answer> answers(OperateXaBranchesResponseData response) {
        return response.branches().stream().map(each -> {
            BranchId xid = new BranchId(each.formatId(), each.globalId(), each.qualifier());
            BranchRequest branch = new BranchRequest(each.transactionalId(), each.producerId(), each.producerEpoch(), xid, each.resourceManager());
            return new Answer(branch, XaAnswer.forCode(each.xaCode()), each.preparedTimeMs(), each.state(), held(each));
        }).toList();
    }

    private static List<TopicPartition> held(OperatedResult branch) {
        return branch.partitions().stream().map(held -> new TopicPartition(held.topic(), held.partition())).toList();
    }

    /** The same response without the branches that hold back any other partition. */
    public static OperateXaBranchesResponseData only(OperateXaBranchesResponseData response, Predicate<TopicPartition> partitions) {
        return new OperateXaBranchesResponseData().setXaCode(response.xaCode()).setTimeMs(response.timeMs())
                .setBranches(response.branches().stream().filter(branch -> held(branch).stream().allMatch(partitions)).toList());
    }
}
