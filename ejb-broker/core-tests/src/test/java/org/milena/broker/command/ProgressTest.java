package org.milena.broker.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.ManualTime;

/** The lines about a download. */
class ProgressTest {

    private static final long MIB = 1 << 20;

    private final ManualTime time = new ManualTime();
    private final StringWriter out = new StringWriter();
    private final Progress progress = new Progress(new PrintWriter(out, true), time);

    @Test
    void aResumedDownloadIsReportedEveryTwoSecondsAtItsOwnRate() {
        for (int second = 0; second <= 5; second++) {
            progress.progress((1_000 + 10 * second) * MIB, 4_000 * MIB);
            time.advance(1_000);
        }
        assertThat(out.toString().lines()).containsExactly("1020.0 MiB of 3.9 GiB (25 %), 10.0 MiB/s, 4 min 58 s left",
                "1.0 GiB of 3.9 GiB (26 %), 10.0 MiB/s, 4 min 56 s left");
    }

    @Test
    void aStandbysShortDownloadsAreNotReported() {
        for (int point = 1; point <= 3; point++) {
            progress.progress(point * MIB - 1, point * MIB);
            progress.progress(point * MIB, point * MIB);
            time.advance(10_000);
        }
        assertThat(out.toString()).isEmpty();
    }
}
