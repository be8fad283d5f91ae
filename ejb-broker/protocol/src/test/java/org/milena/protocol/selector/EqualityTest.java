package org.milena.protocol.selector;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An index by {@link Equality#hashOf} must not hide a record that a selector matches. */
class EqualityTest {

    @ParameterizedTest
    @ValueSource(strings = {"x = '7'", "'7' = x", "x = 7", "x = 007", "x = 0x7", "x = ''", "x = 'true'", "x = 16777217",
        "1 < 2 AND (x = 7 AND TRUE)"})
    void aMatchingRecordHasTheHashOrMayEqualAny(String text) {
        Selector selector = Selector.parse(text);
        Stream<SelectorInput> typed = Stream.of("7", "", "true", 7, 7L, (byte) 7, 7f, 7d, true, 16_777_216f, 16_777_217)
                .map(value -> Selectors.typed(Map.of("x", value)));
        Stream<SelectorInput> untyped = Stream.of("7", "07", "+7", "7.0", "7e0", "", "true").map(value -> Selectors.headers("x", value));
        List<SelectorInput> matching = Stream.concat(typed, untyped).filter(selector::matches).toList();
        assertThat(matching).isNotEmpty()
                .allSatisfy(record -> assertThat(Equality.hashOf("x", record)).isIn(selector.equality().hash(), Equality.ANY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x = 'a' OR y = 'b'", "NOT x = 'a'", "x <> 'a'", "x = y", "x = 7.5", "x = TRUE", "x + 1 = 7", "x"})
    void aSelectorThatMayMatchOtherValuesHasNone(String text) {
        assertThat(Selector.parse(text).equality()).isNull();
    }

    @Test
    void otherValuesHaveOtherHashes() {
        Equality wanted = Selector.parse("JMSCorrelationID = 'ID:1'").equality();
        assertThat(Equality.hashOf(wanted.name(), Selectors.headers("JMSCorrelationID", "ID:1"))).isEqualTo(wanted.hash());
        assertThat(Equality.hashOf(wanted.name(), Selectors.headers("JMSCorrelationID", "ID:2"))).isNotIn(wanted.hash(), Equality.ANY);
        assertThat(Equality.hashOf(wanted.name(), Selectors.headers())).isEqualTo(Equality.NONE);
    }
}
