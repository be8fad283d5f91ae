package org.milena.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.transaction.TransactionFixture.ID;

import org.junit.jupiter.api.Test;

/** What may follow a transition that is not committed yet (rule 12). */
class PendingTransitionsTest {

    private final PendingTransitions pending = new PendingTransitions();

    @Test
    void aTransactionGrowsOnlyWhileNothingButGrowthIsPending() {
        pending.replayed(ID, true);
        assertThat(pending.contains(ID)).isTrue();
        assertThat(pending.allowsGrowth(ID)).isTrue();

        pending.replayed(ID, false);
        pending.committed(ID);
        assertThat(pending.allowsGrowth(ID)).isFalse();

        pending.committed(ID);
        assertThat(pending.allowsGrowth(ID)).isTrue();
    }
}
