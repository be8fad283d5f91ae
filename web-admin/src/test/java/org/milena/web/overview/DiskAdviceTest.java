package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.milena.broker.api.Monitoring.Disk;

class DiskAdviceTest {

    private static final long MB = 1_000_000;

    @Test
    void theFullDiskWarningStatesTheThresholds() {
        assertThat(DiskAdvice.fullWarning(disk(500 * MB, 41 * MB, true), 40 * MB))
                .startsWith("Producers cannot write: log directory /data has only 41 MB free.")
                .endsWith("Writes stop below 40 MB (milena.log.dir.min.free) and resume at 45 MB.");
        assertThat(DiskAdvice.fullWarning(disk(500 * MB, 41 * MB, true), 0)).doesNotContain("milena.log.dir.min.free");
    }

    private static Disk disk(long total, long usable, boolean full) {
        return new Disk("/data", 1, 0, total, usable, !full, full, full ? "full" : null);
    }
}
