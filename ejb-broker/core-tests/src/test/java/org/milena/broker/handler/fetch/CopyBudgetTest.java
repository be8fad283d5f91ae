package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.milena.broker.time.BrokerClock;

class CopyBudgetTest {

    private final CopyBudget budget = new CopyBudget(100, 10, BrokerClock.SYSTEM);

    @Test
    void aReadThatNobodyWaitsForAnyMoreTakesNoRoom() {
        CopyBudget.Share share = budget.take(null, 50, () -> { });
        share.release();
        assertThat(share.settle(20)).isFalse();
        assertThat(budget.used()).isZero();
    }
}
