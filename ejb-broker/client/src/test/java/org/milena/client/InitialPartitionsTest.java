package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which partitions count as added does not depend on the order in which members start them. */
class InitialPartitionsTest {

    private final Map<Integer, String> committed = new HashMap<>();

    /** Commits the partition's first offset, and returns whether it counted as added. */
    private boolean start(int partition, int partitions) {
        InitialPartitions initial = InitialPartitions.of(committed, partitions, partition);
        committed.put(partition, InitialPartitions.addTo(new GroupOffset(0, -1, "note"), GroupMember.none("g").with(initial)));
        return partition >= initial.count();
    }

    @Test
    void aNewGroupHasNoAddedPartitions() {
        assertThat(List.of(start(0, 3), start(1, 3), start(2, 3))).containsOnly(false);
        assertThat(InitialPartitions.removeFrom(new GroupOffset(0, -1, committed.get(0))).metadata()).isEqualTo("note");
    }

    @Test
    void partitionsAboveTheOffsetsOfAnotherClientAreAdded() {
        committed.put(1, "");
        assertThat(List.of(start(3, 4), start(2, 4), start(0, 4))).containsExactly(true, true, false);
    }

    @Test
    void theCountIsDroppedOnceAllPartitionsHaveOffsets() {
        List.of(0, 1, 0).forEach(partition -> start(partition, 2));
        assertThat(committed.values()).containsOnly("note");
        assertThat(start(2, 3)).isTrue();
    }
}
