package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class FormatTest {

    @Test
    void formatsSizesInTheLargestUnitThatFits() {
        assertThat(Format.bytes(0)).isEqualTo("0 B");
        assertThat(Format.bytes(999)).isEqualTo("999 B");
        assertThat(Format.bytes(1500)).isEqualTo("1.5 KB");
        assertThat(Format.bytes(12_345_678)).isEqualTo("12 MB");
        assertThat(Format.bytes(999_999)).isEqualTo("1.0 MB");
        assertThat(Format.bytes(Long.MAX_VALUE)).isEqualTo("9.2 EB");
        assertThat(Format.bytes(-1)).isEqualTo("–");
    }

    @Test
    void formatsDurationsInTheirTwoLargestUnits() {
        assertThat(Format.duration(0)).isEqualTo("0 s");
        assertThat(Format.duration(250)).isEqualTo("250 ms");
        assertThat(Format.duration(61_000)).isEqualTo("1 min 1 s");
        assertThat(Format.duration(604_800_000L)).isEqualTo("7 d");
        assertThat(Format.duration(90_000_000L)).isEqualTo("1 d 1 h");
        assertThat(Format.duration(5_400_000L, Locale.KOREA)).isEqualTo("1시간 30분");
    }
}
