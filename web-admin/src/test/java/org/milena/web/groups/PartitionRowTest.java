package org.milena.web.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.HeldPartition;
import org.milena.broker.api.operation.UnfinishedTransaction.State;

/** Tests the partition rows of the consumer group page, and how the transactions that block a partition are found. */
class PartitionRowTest {

    private static final Duration AGE = Duration.ofMinutes(4);
    private static final Progress LAGGING = new Progress("a-b", 1, 7, 0, 20, AGE);

    private static List<PartitionRow> rows(Progress progress, String... assigned) {
        return PartitionRow.of(new GroupDescription("g", "classic", "Stable", "range",
                List.of(new Member("id", null, "till", "/127.0.0.1", List.of(assigned)))),
                List.of(progress));
    }

    private static UnfinishedTransaction transaction(long producerId, State state, HeldPartition... held) {
        return new UnfinishedTransaction("t" + producerId, producerId, 0, state, Instant.EPOCH, null, null, List.of(held));
    }

    @Test
    void anAssignedPartitionIsListedWithoutACommittedOffset() {
        assertThat(rows(LAGGING, "a-b-1", "a-b-0")).containsExactly(new PartitionRow("a-b", 0, -1, -1, -1, -1, -1, "till", false),
                new PartitionRow("a-b", 1, 7, 0, 20, 13, 240_000, "till", false));
    }

    @Test
    void aLagThatIsNotTheDifferenceOfTheOffsetsIsExplained() {
        assertThat(rows(LAGGING).get(0).explanation()).isNull();
        assertThat(rows(new Progress("a", 0, 19, 0, 20, Duration.ZERO)).get(0).explanation()).isEqualTo("lag.markers");
        assertThat(rows(new Progress("a", 0, 7, 10, 20, AGE)).get(0).explanation()).isEqualTo("lag.deleted");
        assertThat(rows(new Progress("a", 0, 25, 0, 20, Duration.ZERO)).get(0).explanation()).isEqualTo("lag.beyond");
    }

    @Test
    void theEarliestTransactionBlocksThePartition() {
        UnfinishedTransaction later = transaction(1, State.OPEN, new HeldPartition("a-b", 1, 2), new HeldPartition("other", 0, 50));
        UnfinishedTransaction first = transaction(2, State.OPEN, new HeldPartition("a-b", 1, 13));
        UnfinishedTransaction branch = transaction(3, State.IN_DOUBT);
        List<UnfinishedTransaction> all = List.of(later, first, branch);

        assertThat(Hold.find(rows(new Progress("a-b", 1, 7, 0, 20, AGE, true)), List.of(new PendingOffset("c", 4, 3)), all))
                .containsExactly(new Hold(first, List.of("a-b-1"), false), new Hold(branch, List.of("c-4"), true));
        assertThat(Hold.find(rows(LAGGING), List.of(), all)).as("the group has committed records left to read").isEmpty();
    }

    @Test
    void aSearchFindsPartitionsAndMembers() {
        PartitionRow row = rows(LAGGING, "a-b-1").get(0);
        assertThat(List.of("", "B-1", "TILL")).allMatch(row::matches);
        assertThat(row.matches("a-b-2")).isFalse();
    }
}
