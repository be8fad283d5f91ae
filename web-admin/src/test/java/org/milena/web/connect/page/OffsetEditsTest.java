package org.milena.web.connect.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.web.connect.Offset;
import org.milena.web.page.InputException;

class OffsetEditsTest {

    @Test
    void writesOnlyEditedRowsAndResetsClearedOnes() {
        Map<String, String> form = Map.of("partition:0", partition(0), "shown:0", "5", "offset:0", " 5", "partition:1", partition(1), "shown:1", "5",
                "offset:1", "7", "partition:2", partition(2), "shown:2", "5", "offset:2", "");
        assertThat(OffsetEdits.read(form, true)).containsExactly(new Offset(Offset.sinkPartition("t", 1), Offset.sinkOffset(7)),
                new Offset(Offset.sinkPartition("t", 2), null));
    }

    @Test
    void aSourceOffsetKeepsEveryDigit() {
        Offset added = OffsetEdits.read(Map.of("new:partition", "{\"server\":\"db\"}", "new:offset", "{\"lsn\":9007199254740993}"), false).get(0);
        assertThat(added.text(false)).isEqualTo("{\"lsn\":9007199254740993}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "1.5", "1,000", "latest", "99999999999999999999", ""})
    void refusesWhatIsNoOffset(String typed) {
        assertThatThrownBy(() -> OffsetEdits.read(Map.of("new:topic", "t", "new:partition", "0", "new:offset", typed), true))
                .isInstanceOf(InputException.class);
    }

    private static String partition(int index) {
        return Offset.sinkPartition("t", index).toString();
    }
}
