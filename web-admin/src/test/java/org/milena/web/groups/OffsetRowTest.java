package org.milena.web.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the parsing of the form field in which the offset reset page submits the selected partitions and their new offsets. */
class OffsetRowTest {

    @Test
    void parsesOnePartitionPerLine() {
        assertThat(OffsetRow.parseSelection("a-b-1=7\na-b-01= 8 \r\nc-0=")).containsExactly(Map.entry("a-b-1", "8"), Map.entry("c-0", ""));
    }

    @Test
    void ignoresMalformedLines() {
        assertThat(OffsetRow.parseSelection(null)).isEmpty();
        assertThat(OffsetRow.parseSelection("\n=\n-=3\na=3\na-x=3\na-12345678901=3")).isEmpty();
    }
}
