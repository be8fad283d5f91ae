package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which notations of durations, sizes and counts are accepted and which are rejected. */
class AmountsTest {

    @ParameterizedTest
    @ValueSource(strings = {"1 d 12 h", "1d12h", "1 day, 12 hours", "1 Day and 12 Hours", " 36H ", "1.5 d", "1,5 days", "35H 60M", "2160m",
        "129600000", "129,600,000", "129 600 000 ms", "129.600.000", "1일 12시간", "３６\u00a0ｈ", "36\u202fh\u200b", "P1DT12H"})
    void readsDurations(String input) {
        assertThat(Amounts.parseDurationMs(input)).isEqualTo(129_600_000L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"6M|minutes or months", "6 months|no fixed length", "1년|no fixed length", "P6M|no fixed length",
        "7|has no unit", "1h30|not a duration", "1 h 2 d|not a duration", "1 h 1 h|not a duration", "-1|not a duration", "never|not a duration",
        "''|not a duration", "10² s|not a duration", "1,500 s|Write 1500 or 1.500", "1.500 ms|not a whole number", "1.2.3 d|not a valid number",
        "0.0001 s|too small", "999999999999999 w|too large"})
    void refusesOtherDurationsWithTheCause(String input, String cause) {
        assertThatThrownBy(() -> Amounts.parseDurationMs(input)).isInstanceOf(InputException.class).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"10 GB|10000000000", "1,5 GB|1500000000", "0,500gb|500000000", "64 KiB|65536", "2Gi|2147483648",
        "1,000|1000", "1,000 bytes|1000", "1,000,000 KB|1000000000", "１０ＭＢ|10000000", "5 메가바이트|5000000", "0|0"})
    void readsSizes(String input, long bytes) {
        assertThat(Amounts.parseBytes(input)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"10G|GiB for powers of 1024", "10 Mb|bits", "500|has no unit", "1,500 GB|ambiguous", "7 d|not a size"})
    void refusesOtherSizesWithTheCause(String input, String cause) {
        assertThatThrownBy(() -> Amounts.parseBytes(input)).isInstanceOf(InputException.class).hasMessageContaining(cause);
    }

    @Test
    void readsWholeNumbersWithinARange() {
        assertThat(Amounts.parseCount("Partitions", "１,000", 1, 1000)).isEqualTo(1000);
        assertThatThrownBy(() -> Amounts.parseCount("Partitions", "1.000", 1, 1000)).hasMessageStartingWith("Partitions: \"1.000\" is not a whole");
        assertThatThrownBy(() -> Amounts.parseCount("Partitions", "0", 1, 9)).hasMessage("Partitions: 0 is outside the range from 1 to 9.");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 999, 1000, 1536, 90_000, 3_660_000, 129_600_000, 129_600_001, 1L << 30, Long.MAX_VALUE})
    void readsBackWhatTheConsoleShows(long amount) {
        assertThat(Amounts.parseDurationMs(Amounts.formatExactDuration(amount))).isEqualTo(amount);
        assertThat(Amounts.parseBytes(Amounts.formatExactSize(amount))).isEqualTo(amount);
        assertThat(Amounts.parseDurationMs(Format.duration(amount, Locale.KOREAN)))
                .isEqualTo(Amounts.parseDurationMs(Format.duration(amount, Locale.ENGLISH)));
    }
}
