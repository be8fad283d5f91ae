package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.log.PowerCutBroker.OFFSETS;
import static org.milena.broker.log.PowerCutBroker.STATE;
import static org.milena.broker.log.PowerCutBroker.T;
import static org.milena.broker.log.PowerCutBroker.U;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;

/** The power fails when an early vote is on disk, with any subset of its partitions. A part of the branch cannot be committed afterwards. */
class EarlyVoteCrashTest {

    private static final List<TopicPartition> PARTITIONS = List.of(T, U, OFFSETS);

    private final PowerCutBroker broker = new PowerCutBroker();

    static Stream<Arguments> flushedPartitions() {
        return IntStream.range(0, 1 << PARTITIONS.size())
                .mapToObj(bits -> PARTITIONS.stream().filter(each -> (bits >> PARTITIONS.indexOf(each) & 1) == 1).toList())
                .flatMap(flushed -> Stream.of(Arguments.of(flushed, true), Arguments.of(flushed, false)));
    }

    @ParameterizedTest
    @MethodSource("flushedPartitions")
    void onlyACompleteBranchIsCommitted(List<TopicPartition> flushed, boolean byOperator) {
        long producerId = broker.init("id");
        assertThat(broker.send(T, "id", producerId, 0, "a", "b") && broker.send(U, "id", producerId, 0, "c")
                && broker.sendOffset("id", producerId, 7)).isTrue();
        BranchRequest branch = new BranchRequest("id", producerId, (short) 0, new BranchId(1, new byte[] {1}, new byte[] {2}), "crm");
        Set<BranchContent> acknowledged = Set.of(new BranchContent.Records(broker.topicId(T), 0, 1),
                new BranchContent.Records(broker.topicId(U), 0, 0), new BranchContent.Offset("g", T, 7));
        broker.coordinator().branches().prepareSingleBatches(branch, acknowledged);
        broker.world.run();
        broker.flush(STATE);
        flushed.forEach(broker::flush);
        broker.powerCut(PrepareCrashTest.NOTHING);
        broker.start();
        assertThat(broker.call(() -> broker.coordinator().branches().recover("crm"))).hasSize(1);
        boolean isComplete = flushed.equals(PARTITIONS);

        XaAnswer answer = broker.call(() -> byOperator ? broker.coordinator().branches().completeHeuristically(branch, true)
                : broker.coordinator().branches().prepareSingleBatches(branch, acknowledged));

        assertThat(answer).isEqualTo(isComplete ? XaAnswer.OK : XaAnswer.INCOMPLETE);
        broker.call(() -> broker.coordinator().branches().decide(branch, isComplete));
        broker.advance(1_000);
        assertThat(broker.committed(T)).isEqualTo(isComplete ? List.of("a", "b") : List.of());
        assertThat(broker.committed(U)).isEqualTo(isComplete ? List.of("c") : List.of());
        assertThat(broker.offset()).isEqualTo(isComplete ? "7" : "-1");
        assertThat(PARTITIONS).allMatch(broker::isStable);
    }
}
