package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.handler.audit.AuditedChange;

/** Tests that the store in memory searches the audit log as the database does. */
class MemoryAccessStoreTest {

    @Test
    void aSearchIsLimitedToItsTimeRangeIncludingBothBounds() {
        MemoryAccessStore store = new MemoryAccessStore();
        store.appendAudit(LongStream.rangeClosed(1, 4).mapToObj(second -> new AuditedChange(new Entry(0, Instant.ofEpochSecond(second), "admin", "",
                "console", "CreateTopics", "orders", null, null, "done"), "orders", null)).toList());
        assertThat(store.searchAudit(new Query("", Instant.ofEpochSecond(2), Instant.ofEpochSecond(3), Long.MAX_VALUE, 10)))
                .extracting(entry -> entry.at().getEpochSecond()).containsExactly(3L, 2L);
    }
}
