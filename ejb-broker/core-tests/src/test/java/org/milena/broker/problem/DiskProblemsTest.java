package org.milena.broker.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.resource.DiskSpaceGuard.State;

/** When a log directory counts as nearly full or as filling up. */
class DiskProblemsTest {

    private static final long MINUTE_MS = Duration.ofMinutes(1).toMillis();

    private long total = 100_000;
    private long free;
    private long reserve;
    private final DiskProblems disks = new DiskProblems(() -> List.of(new Disk(Path.of("data").toString(), 1, 0, total, free, true, false, null)),
            () -> List.of(new State(Path.of("data"), free, true, null)), () -> reserve);

    @ParameterizedTest
    @CsvSource({"420, 126, 42, false", "420, 125, 42, true", "100000, 15000, 1000, false", "100000, 14999, 1000, true", "-1, -1, 1000, false"})
    void aWarningComesBelowThreeTimesTheReserveOrFifteenPercent(long totalBytes, long freeBytes, long reserveBytes, boolean warns) {
        total = totalBytes;
        free = freeBytes;
        reserve = reserveBytes;

        assertThat(disks.problems(0).map(BrokerProblem::kind)).isEqualTo(warns ? List.of(Kind.DISK_LOW) : List.of());
    }

    @Test
    void aSteadyGrowthIsProjectedAfterHalfAnHour() {
        assertThat(after(0, 29, minute -> 90_000 - 500L * minute)).isEmpty();
        assertThat(after(30, 30, minute -> 90_000 - 500L * minute)).singleElement().returns(Kind.DISK_FILLING, BrokerProblem::kind)
                .extracting(BrokerProblem::amount).matches(millis -> Math.abs(millis - 150 * MINUTE_MS) < 10);
    }

    @Test
    void aDiskThatRetentionFreesAgainIsNotFillingUp() {
        assertThat(after(0, 89, minute -> 90_000 - 500L * (minute % 10))).isEmpty();
    }

    private List<BrokerProblem> after(int firstMinute, int lastMinute, IntToLongFunction freeBytes) {
        for (int minute = firstMinute; minute <= lastMinute; minute++) {
            free = freeBytes.applyAsLong(minute);
            disks.sample(minute * MINUTE_MS);
        }
        return disks.problems(lastMinute * MINUTE_MS).toList();
    }
}
