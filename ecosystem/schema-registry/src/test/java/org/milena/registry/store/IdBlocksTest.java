package org.milena.registry.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that are restored from the same point. */
class IdBlocksTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 100_000, 99_950_000, 100_150_000, 123_456_789})
    void noTwoGenerationsAssignTheSameIdHoweverManyTheyAssign(int highestAtThePoint) {
        BitSet assigned = new BitSet();
        for (long generation : new long[] {0, 1, 2, 99}) {
            int id = highestAtThePoint;
            for (int count = 0; count < 250_000; count++) {
                id = IdBlocks.next(id, generation);
                assigned.set(id);
            }
        }

        assertThat(assigned.cardinality()).isEqualTo(1_000_000);
        assertThat(assigned.nextSetBit(0)).isGreaterThan(highestAtThePoint);
    }
}
