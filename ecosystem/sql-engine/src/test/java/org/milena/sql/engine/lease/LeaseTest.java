package org.milena.sql.engine.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;

/** The lease expires by its last renewal. */
class LeaseTest {
    private static final long HOUR_MS = 3_600_000;

    @Test
    void onlyTheLastRenewalCounts() {
        AtomicInteger expiries = new AtomicInteger();
        Lease lease = new Lease(expiries::incrementAndGet);
        lease.renew(HOUR_MS);
        lease.renew(0);
        Wait.until("the end of the watcher", () -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("milena-sql-lease")));
        assertThat(expiries).hasValue(0);

        lease.renew(HOUR_MS);
        lease.renew(1);
        Wait.until("the expiry", () -> expiries.get() == 1);
    }
}
