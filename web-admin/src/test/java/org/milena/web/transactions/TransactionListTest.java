package org.milena.web.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.State;

/** Which transactions the list hides by default. */
class TransactionListTest {

    private static final Instant NOW = Instant.parse("2030-01-02T03:04:05Z");

    private static boolean isHidden(String id, int ageSeconds) {
        return TransactionList.isRoutine(new UnfinishedTransaction(id, 1, 0, State.OPEN, NOW.minusSeconds(ageSeconds), null, null, List.of()), NOW);
    }

    @Test
    void onlyAYoungTransactionOfMilenaIsHidden() {
        assertThat(isHidden("_milena-sql-job-a-out-0-1", 59)).isTrue();
        assertThat(isHidden("_milena-sql-job-a-out-0-1", 61)).isFalse();
        assertThat(isHidden("shop", 1)).isFalse();
    }
}
