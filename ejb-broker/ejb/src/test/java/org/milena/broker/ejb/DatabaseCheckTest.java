package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.BrokerStatus.Check;

/** An unavailable database is reported, and leaves the broker ready. */
class DatabaseCheckTest {

    private static final Runnable FAILING_PING = () -> {
        throw new IllegalStateException("Datei beschädigt");
    };

    @Test
    void aStandaloneBrokerReportsAFailedQueryAsAWarning() {
        assertThat(new DatabaseCheck("H2", false, () -> { }).get()).isEqualTo(Check.up(Map.of("database", "H2")));
        assertThat(new DatabaseCheck("H2", false, FAILING_PING).get())
                .isEqualTo(Check.up(Map.of("database", "H2", Check.WARNING, "Datei beschädigt")));
    }

    @Test
    void aMemberOfAClusterReportsItsHeartbeatsAndSendsNoQuery() {
        DatabaseCheck check = new DatabaseCheck("PostgreSQL", true, FAILING_PING);
        assertThat(check.get()).isEqualTo(Check.up(Map.of("database", "PostgreSQL")));
        check.observe(() -> Optional.of("연결 거부"));
        assertThat(check.get()).isEqualTo(Check.up(Map.of("database", "PostgreSQL", Check.WARNING, "연결 거부")));
    }
}
