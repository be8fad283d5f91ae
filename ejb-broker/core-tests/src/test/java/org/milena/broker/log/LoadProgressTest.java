package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.ManualTime;

/** The reports that keep the launcher from stopping a long log recovery. */
class LoadProgressTest {

    @Test
    void eachSegmentOfALongRecoveryCountsButNothingAfterTheStart() {
        ManualTime time = new ManualTime();
        LoadProgress progress = new LoadProgress(time);
        progress.onLogFound();
        progress.onLogFound();
        try (Logged log = new Logged(StartProgress.class.getName())) {
            progress.onScanned(1 << 30);
            time.advance(5_000);
            progress.onScanned(1 << 30);
            time.advance(5_000);
            progress.onLogLoaded();
            progress.onLogLoaded();
            time.advance(5_000);
            progress.onScanned(1 << 30);
            assertThat(log.messages()).containsSubsequence("Loaded 0 of 2 logs, and recovered 2048 MiB", "Loaded 1 of 2 logs, and recovered 2048 MiB")
                    .noneMatch(message -> message.contains("1024 MiB") || message.contains("3072 MiB"));
        }
    }
}
