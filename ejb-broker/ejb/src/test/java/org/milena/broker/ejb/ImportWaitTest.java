package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Iterator;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The wait of a restored broker for the node that imports the metadata. */
class ImportWaitTest {

    @Test
    void goesOnWhenTheImportHasEnded() {
        Iterator<OptionalInt> attempts = List.of(OptionalInt.of(1), OptionalInt.of(1), OptionalInt.empty()).iterator();
        new ImportWait(Long.MAX_VALUE, () -> false).await(attempts::next);
        assertThat(attempts).isExhausted();
    }

    @Test
    void endsWithItsTimeAStopOrAnInterrupt() {
        assertThatThrownBy(() -> new ImportWait(0, () -> false).await(() -> OptionalInt.of(4)))
                .hasMessageContaining("Node 4 has not imported the recovery point");
        assertThatThrownBy(() -> new ImportWait(Long.MAX_VALUE, () -> true).await(() -> OptionalInt.of(4)))
                .hasMessageContaining("stopped while it waited for node 4");

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> new ImportWait(Long.MAX_VALUE, () -> false).await(() -> OptionalInt.of(4)))
                .hasMessageContaining("stopped while it waited for node 4");
        assertThat(Thread.interrupted()).isTrue();
    }
}
