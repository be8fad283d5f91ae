package org.milena.testing.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which differences from a release count as incompatible. */
class FrozenListTest {

    private static final Set<String> RELEASED = Set.of("Topic", "Topic requires name", "Topic size: int");

    private final FrozenList today = new FrozenList();

    @Test
    void additionsAndDroppedRequirementsPass() {
        today.offer("Topic");
        today.offer("Topic size: int");
        today.offer("Topic lag: long");
        today.require("Group", "id");

        assertThat(today.breaks(RELEASED)).isEmpty();
    }

    @Test
    void changesAndNewRequirementsFail() {
        today.require("Topic", "name");
        today.require("Topic", "rack");
        today.offer("Topic size: long");

        assertThat(today.breaks(RELEASED)).containsExactly("new requirement: Topic requires rack", "removed or changed: Topic size: int");
    }
}
