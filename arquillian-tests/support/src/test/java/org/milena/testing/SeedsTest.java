package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which seeds a default run, a long run and a repeated run get. */
class SeedsTest {
    private final Properties original = (Properties) System.getProperties().clone();

    @BeforeEach
    void startAsADefaultRun() {
        System.clearProperty("seed");
        System.clearProperty("milena.long");
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(original);
    }

    @Test
    void seedsAreFixedByDefault() {
        assertThat(Seeds.one()).isEqualTo(Seeds.one());
        assertThat(Seeds.many(3, 5)).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aLongRunHasMoreAndFreshSeeds() {
        System.setProperty("milena.long", "true");
        assertThat(Seeds.many(3, 5)).hasSize(5).doesNotContainAnyElementsOf(Seeds.many(3, 5).boxed().toList());
    }

    @Test
    void theSeedThatAFailureNamesRepeatsItsRun() {
        List<Long> values = new ArrayList<>();
        assertThatThrownBy(() -> Seeds.forEach(3, 5, random -> {
            values.add(random.nextLong());
            assertThat(values).hasSize(1);
        })).hasMessageStartingWith("Failed with -Dseed=2:");

        System.setProperty("seed", "2");
        System.setProperty("milena.long", "true");
        Seeds.forEach(3, 5, random -> values.add(random.nextLong()));
        assertThat(values).hasSize(3).endsWith(values.get(1));
        assertThat(Seeds.one()).isEqualTo(2);
    }
}
