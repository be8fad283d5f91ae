package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.api.security.QuotaType.CONTROLLER_MUTATION_RATE;
import static org.milena.broker.api.security.QuotaType.PRODUCER_BYTE_RATE;
import static org.milena.broker.api.security.QuotaType.REQUEST_PERCENTAGE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.security.QuotaType;

/** Limits as people type them. */
class QuotaLimitsTest {

    @Test
    void unitsAndSpacesAreOptional() {
        for (String text : List.of("10 MB", " 10mb/s ", "10 MB / sec", "10000000", "1E+7", "0.01 GB")) {
            assertThat(QuotaLimits.parse(PRODUCER_BYTE_RATE, text)).as(text).hasValue(1e7);
        }
        assertThat(QuotaLimits.parse(PRODUCER_BYTE_RATE, "1.1 KiB")).hasValue(1126.0);
        assertThat(QuotaLimits.parse(REQUEST_PERCENTAGE, "12.5%")).hasValue(12.5);
    }

    @Test
    void whatCouldBeMisreadIsRefused() {
        for (String text : List.of("", "0", "-1", "1,000", "10 M", "10 Mb", "10 Mbps", "10 MB/min", "50 %", "NaN", "ten", "0.1 B")) {
            assertThat(QuotaLimits.parse(PRODUCER_BYTE_RATE, text)).as(text).isEmpty();
        }
        assertThat(QuotaLimits.parse(CONTROLLER_MUTATION_RATE, "10 MB")).isEmpty();
        assertThat(QuotaLimits.isInBits(PRODUCER_BYTE_RATE, "10Mb")).isTrue();
        assertThat(QuotaLimits.isInBits(PRODUCER_BYTE_RATE, "10 mb")).isFalse();
    }

    @Test
    void aShownLimitIsSavedUnchanged() {
        assertThat(QuotaLimits.format(PRODUCER_BYTE_RATE, 1 << 20)).isEqualTo("1 MiB/s");
        for (QuotaType type : QuotaType.values()) {
            for (double limit : new double[] {type.isByteRate() ? 25 : 0.25, 1, 1_234_567, 1e7, 1 << 20, Long.MAX_VALUE}) {
                assertThat(QuotaLimits.parse(type, QuotaLimits.format(type, limit))).hasValue(limit);
            }
        }
    }
}
