package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.milena.connector.spi.ServerDeployment;

/** A listener whose application does not finish starting, on a clock that the test moves. */
class ApplicationStartTest implements ServerDeployment {

    private boolean started;
    private long now;

    @Override
    public boolean hasStarted() {
        return started;
    }

    @Override
    public OptionalInt webModules() {
        return OptionalInt.of(1);
    }

    @Test
    void aLongWaitBecomesTheListenersErrorAndStillEnds() {
        DeliveryStatistics statistics = new DeliveryStatistics();
        ApplicationStart start = new ApplicationStart(this, "Orders.paid", statistics, () -> now);
        assertThat(start.isPending()).isTrue();
        assertThat(statistics.lastFailure()).isNull();

        now += ApplicationStart.PATIENCE.toNanos() + 1;
        assertThat(start.isPending()).isTrue();
        assertThat(statistics.lastFailure().message()).contains("Orders.paid", "has not finished starting");

        started = true;
        assertThat(start.isPending()).isFalse();
    }
}
