package org.milena.web.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.web.schemas.Difference.Line;
import org.milena.web.schemas.Difference.Row;

class DifferenceTest {

    @Test
    void aReplacedLineSharesItsRowAndAnAddedOneHasNoPartner() {
        assertThat(Difference.of("a\nb\nc", "a\nB\nc\nd").rows()).containsExactly(new Row(new Line(1, "a"), new Line(1, "a"), false, 0),
                new Row(new Line(2, "b"), new Line(2, "B"), true, 0), new Row(new Line(3, "c"), new Line(3, "c"), false, 0),
                new Row(null, new Line(4, "d"), true, 0));
    }

    @Test
    void equalTextsHaveNoChange() {
        assertThat(Difference.of("a\nb", "a\nb").changed()).isFalse();
    }

    @Test
    void longEqualStretchesAreFolded() {
        Difference difference = Difference.of(lines("x", 100), "new\n" + lines("x", 100));

        assertThat(difference.rows()).hasSize(18).filteredOn(row -> row.folded() > 0).extracting(Row::folded).containsExactly(84);
        assertThat(difference.rows().get(17)).isEqualTo(new Row(new Line(100, "x99"), new Line(101, "x99"), false, 0));
    }

    @Test
    void veryLongTextsAreShortenedAndMarked() {
        Difference difference = Difference.of(lines("x", 100_000), lines("y", 100_000));

        assertThat(difference.rows()).hasSize(Difference.MAX_ROWS);
        assertThat(difference.shortened()).isTrue();
    }

    @Test
    void eachSideHasAllOfItsLinesInOrder() {
        Random random = new Random(34);
        for (int i = 0; i < 2000; i++) {
            List<String> left = random.ints(random.nextInt(12), 0, 4).mapToObj(Integer::toString).toList();
            List<String> right = random.ints(random.nextInt(12), 0, 4).mapToObj(Integer::toString).toList();

            List<Row> rows = Difference.of(String.join("\n", left), String.join("\n", right)).rows();

            assertThat(side(rows, Row::left)).as("%s and %s", left, right).isEqualTo(left);
            assertThat(side(rows, Row::right)).as("%s and %s", left, right).isEqualTo(right);
        }
    }

    private static List<String> side(List<Row> rows, Function<Row, Line> side) {
        return rows.stream().map(side).filter(Objects::nonNull).map(Line::text).toList();
    }

    private static String lines(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.joining("\n"));
    }
}
