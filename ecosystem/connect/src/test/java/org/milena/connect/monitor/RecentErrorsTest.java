package org.milena.connect.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.junit.jupiter.api.Test;

/** For how long the overview names a task whose records fail. */
class RecentErrorsTest {
    private static final ConnectorTaskId TASK = new ConnectorTaskId("orders", 0);

    private final RecentErrors recent = new RecentErrors();

    private List<ConnectorTaskId> at(int minute, double errors) {
        return recent.tasks(Map.of(TASK, errors), Duration.ofMinutes(minute).toNanos());
    }

    @Test
    void aTaskIsNamedForFifteenMinutesAfterEachFailure() {
        assertThat(at(0, 0)).isEmpty();
        assertThat(at(1, 2)).containsExactly(TASK);
        assertThat(at(15, 2)).containsExactly(TASK);
        assertThat(at(16, 2)).isEmpty();
        assertThat(at(17, 3)).containsExactly(TASK);
        assertThat(at(18, 0)).as("after a restart").isEmpty();
    }
}
