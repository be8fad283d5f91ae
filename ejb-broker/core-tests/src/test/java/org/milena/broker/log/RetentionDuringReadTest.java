package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.junit.jupiter.api.Test;

/** Retention takes a segment of which a fetch has the records, and not yet what it must know of them. */
class RetentionDuringReadTest {

    private final LogFixture fixture = new LogFixture(new SimulatedDisk(), Path.of("/logs"));

    @Test
    void abortedRecordsAreNotTakenForCommittedOnes() {
        fixture.config = LogFixture.config(1000, Long.MAX_VALUE, -1, 10_000);
        fixture.open();
        SegmentedLog log = fixture.log();
        LogFixture.admitted(log, fixture.transactional(1, 0, 0, "gone"));
        fixture.abort(1, 0, 0);
        long bound = log.stableOffset();
        LogRead read = log.read(0, 10_000, bound, true);
        assertThat(log.abortedTransactions(0, read, bound)).hasSize(1);
        fixture.now.addAndGet(10_001);
        assertThat(log.enforceRetention(fixture.now.get(), Long.MAX_VALUE)).isEqualTo(1);

        assertThatThrownBy(() -> log.abortedTransactions(0, read, bound)).isInstanceOf(OffsetOutOfRangeException.class);
        read.release();
    }
}
