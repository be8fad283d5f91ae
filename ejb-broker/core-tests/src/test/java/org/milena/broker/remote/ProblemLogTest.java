package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.Logged;

/** A lasting problem is logged seldom, and a new cause soon. */
class ProblemLogTest {

    private final ProblemLog log = new ProblemLog();

    private void report(String message, long nowMs) {
        log.update(Optional.of(new RemoteProblem(RemoteProblem.Kind.BUCKET, message, 0)), Map.of(), nowMs);
    }

    @Test
    void anotherCauseIsLoggedSoonerThanTheSameOne() {
        try (Logged logged = new Logged(ProblemLog.class.getName())) {
            report("cause 1", 0);
            report("cause 2", 1_000);
            report("cause 1", 30_000);
            report("cause 3", 31_000);
            report("cause 3", 300_000);
            report("cause 3", 331_000);
            assertThat(logged.messages()).filteredOn(message -> message.startsWith("Tiered storage: cause "))
                    .containsExactly("Tiered storage: cause 1", "Tiered storage: cause 3", "Tiered storage: cause 3");
        }
    }
}
