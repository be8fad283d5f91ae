package org.milena.broker.operation.transaction;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.operation.statistics.ActivityResponse;
import org.milena.broker.transaction.Branch;
import org.milena.broker.transaction.RecoveredBranch;
import org.milena.broker.transaction.UnfinishedState;
import org.milena.protocol.message.DescribeBrokerActivityResponseData;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.OpenTransaction;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.PreparedBranch;
import org.milena.protocol.message.DescribeBrokerActivityResponseData.WrittenPartition;

/**
 * The unfinished transactions that one broker coordinates, and their form in a response to DescribeBrokerActivity. Instances are cached and shared
 * between callers, so the states must not be modified.
 */
record CoordinatorShare(List<TransactionState> states, List<WaitingBranch> branches) {

    /** Sorts the oldest first, because those are kept if a response is truncated. */
    static CoordinatorShare of(UnfinishedState local) {
        return new CoordinatorShare(local.transactions().stream().sorted(Comparator.comparingLong(TransactionState::transactionStartTimeMs)).toList(),
                local.branches().stream().map(CoordinatorShare::waiting).sorted(Comparator.comparing(WaitingBranch::preparedAt)).toList());
    }

    private static WaitingBranch waiting(RecoveredBranch found) {
        Branch branch = found.branch();
        WaitingBranch.State state = branch.isInDoubt() ? WaitingBranch.State.IN_DOUBT
                : branch.outcome().isCommit() ? WaitingBranch.State.COMMITTED : WaitingBranch.State.ROLLED_BACK;
        return new WaitingBranch(branch.xid().toString(), branch.resourceManager(), found.transactionalId(), branch.producerId(),
                found.request().producerEpoch(), Instant.ofEpochMilli(branch.preparedTimeMs()), state, found.partitions().stream()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition)).map(TopicPartition::toString).toList());
    }

    /** Returns what ListTransactions, DescribeTransactions and OperateXaBranches would show to the caller. */
    CoordinatorShare visibleTo(Authorization caller) {
        if (!caller.filtersResponses()) {
            return this;
        }
        Predicate<String> topics = topic -> caller.allows(Operation.DESCRIBE, Resource.topic(topic));
        List<TransactionState> visible = states.stream()
                .filter(state -> caller.allows(Operation.DESCRIBE, Resource.transactionalId(state.transactionalId())))
                .map(TransactionState::duplicate).toList();
        visible.forEach(state -> state.topics().removeIf(topic -> !topics.test(topic.topic())));
        return new CoordinatorShare(visible, caller.allows(Operation.DESCRIBE, Resource.CLUSTER) ? branches : branches.stream()
                .filter(branch -> UnfinishedTransactions.partitions(branch).stream().map(TopicPartition::topic).allMatch(topics)).toList());
    }

    DescribeBrokerActivityResponseData response() {
        DescribeBrokerActivityResponseData response = new DescribeBrokerActivityResponseData();
        return response.setTransactions(ActivityResponse.limited(states, CoordinatorShare::write, response::setGap))
                .setBranches(ActivityResponse.limited(branches, CoordinatorShare::write, response::setGap));
    }

    private static OpenTransaction write(TransactionState state) {
        return new OpenTransaction().setTransactionalId(state.transactionalId()).setProducerId(state.producerId())
                .setProducerEpoch(state.producerEpoch()).setState(state.transactionState()).setSinceMs(state.transactionStartTimeMs())
                .setTimeoutMs(state.transactionTimeoutMs()).setPartitions(write(UnfinishedTransactions.partitions(state)));
    }

    private static PreparedBranch write(WaitingBranch branch) {
        return new PreparedBranch().setTransactionalId(branch.transactionalId()).setProducerId(branch.producerId())
                .setProducerEpoch(branch.producerEpoch()).setState(branch.state().name()).setSinceMs(branch.preparedAt().toEpochMilli())
                .setXid(branch.xid()).setResourceManager(branch.resourceManager()).setPartitions(write(UnfinishedTransactions.partitions(branch)));
    }

    private static List<WrittenPartition> write(List<TopicPartition> partitions) {
        return partitions.stream().map(each -> new WrittenPartition().setTopic(each.topic()).setPartition(each.partition())).toList();
    }

    static CoordinatorShare read(DescribeBrokerActivityResponseData response) {
        return new CoordinatorShare(response.transactions().stream().map(CoordinatorShare::readState).toList(),
                response.branches().stream().map(CoordinatorShare::readBranch).toList());
    }

    private static TransactionState readState(OpenTransaction open) {
        TransactionState state = new TransactionState().setTransactionalId(open.transactionalId()).setProducerId(open.producerId())
                .setProducerEpoch(open.producerEpoch()).setTransactionState(open.state()).setTransactionStartTimeMs(open.sinceMs())
                .setTransactionTimeoutMs(open.timeoutMs());
        open.partitions().stream().collect(Collectors.groupingBy(WrittenPartition::topic, Collectors.mapping(WrittenPartition::partition,
                Collectors.toList()))).forEach((topic, indexes) -> state.topics().add(new TopicData().setTopic(topic).setPartitions(indexes)));
        return state;
    }

    private static WaitingBranch readBranch(PreparedBranch branch) {
        List<String> partitions = branch.partitions().stream().map(each -> each.topic() + "-" + each.partition()).toList();
        return new WaitingBranch(branch.xid(), branch.resourceManager(), branch.transactionalId(), branch.producerId(), branch.producerEpoch(),
                Instant.ofEpochMilli(branch.sinceMs()), WaitingBranch.State.valueOf(branch.state()), partitions);
    }
}
