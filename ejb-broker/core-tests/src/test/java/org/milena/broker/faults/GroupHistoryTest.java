package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Tests that {@link GroupHistory} detects skipped records, lost commits and partitions with two owners. */
class GroupHistoryTest {

    @Test
    void detectsEachKindOfViolation() {
        AcknowledgedOffsets sent = new AcknowledgedOffsets();
        sent.put(0, 0);
        sent.put(1, 1);
        GroupHistory history = new GroupHistory(1);
        GroupHistory.Session first = history.beginSession(0, "a");
        first.recordRead(0, 0);
        history.recordCommit(0, 1, 1, "a");
        assertThatThrownBy(() -> history.verify(sent, 2)).hasMessageContaining("no member has read").hasMessageContaining("1");
        GroupHistory.Session second = history.beginSession(0, "b");
        second.recordRead(1, 1);
        history.recordCommit(0, 2, 2, "b");
        history.verify(sent, 2);
        assertThat(history.ownershipConflicts()).isEmpty();
        history.recordCommit(0, 1, 2, "a");
        assertThat(history.ownershipConflicts()).containsExactly("Both b and a own partition 0 in generation 2");
        history.recordCommit(0, 1, 3, "c");
        assertThat(history.ownershipConflicts()).hasSize(2).last().isEqualTo("Generation 3 commits 1 of partition 0, and one before 2");
        second.recordRead(3, 3);
        history.beginSession(0, "d").recordRead(0, 0);
        assertThatThrownBy(() -> history.verify(sent, 2)).hasMessageContaining("b reads 3 of partition 0 where 2 is next")
                .hasMessageContaining("d begins partition 0 at 0, and 1 had been committed");
    }
}
