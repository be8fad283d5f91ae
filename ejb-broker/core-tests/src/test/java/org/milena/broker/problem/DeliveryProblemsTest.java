package org.milena.broker.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.share.SharePartitionStatistics;
import org.milena.broker.share.WaitingStatistics;

/** A problem of a share-partition is reported while its partition changes the leader, and ends with its cause. */
class DeliveryProblemsTest {

    private static final SharePartitionStatistics INVALID_TIME = new SharePartitionStatistics("jobs", new TopicPartition("jobs", 0), 0, 0, 0, 0, 100,
            0, 0, 0, 0, 0, 0, 0, new WaitingStatistics(1, 0, 0, 1, -1, 1_000, false, 0, 0));

    private List<SharePartitionStatistics> loaded = List.of(INVALID_TIME);
    private boolean hasMoved;
    private final DeliveryProblems problems = new DeliveryProblems(() -> loaded, partition -> hasMoved);

    private List<Kind> problemsAt(long nowMs) {
        problems.sample(nowMs);
        return problems.problems(nowMs).map(BrokerProblem::kind).toList();
    }

    @Test
    void theFormerLeaderReportsItUntilTheNewOneCan() {
        assertThat(problemsAt(0)).containsExactly(Kind.INVALID_DELIVERY_TIME);
        loaded = List.of();
        hasMoved = true;
        assertThat(problemsAt(1_000)).containsExactly(Kind.INVALID_DELIVERY_TIME);
        assertThat(problemsAt(31_000)).containsExactly(Kind.INVALID_DELIVERY_TIME);
        assertThat(problemsAt(31_001)).isEmpty();
    }

    @Test
    void itEndsAtOnceWhenTheGroupIsDeleted() {
        assertThat(problemsAt(0)).containsExactly(Kind.INVALID_DELIVERY_TIME);
        loaded = List.of();
        assertThat(problemsAt(1_000)).isEmpty();
    }
}
