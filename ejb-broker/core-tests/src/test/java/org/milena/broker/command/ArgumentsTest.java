package org.milena.broker.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.backup.restore.Nodes;
import org.milena.broker.backup.restore.Selection;

/** The command lines of restore, promote and backup. */
class ArgumentsTest {

    private static final long NOW_MS = Instant.parse("2027-03-01T14:00:00Z").toEpochMilli();

    private static Arguments parse(String line) {
        return Arguments.parse(List.of(line.split(" ")), NOW_MS);
    }

    @Test
    void aTimeCountsWithItsOffset() {
        assertThat(parse("restore --at 2027-03-01T14:59+01:00 --partial --nodes=2=b,1 --cluster -abc")).isEqualTo(
                new Arguments(Arguments.Action.RESTORE, new Selection(null, NOW_MS - 60_000, true), new Nodes(Map.of(1, "", 2, "b")), "-abc",
                        null, Set.of()));
    }

    @ParameterizedTest
    @CsvSource({"2027-03-01 14:30:00.123456+01, 2027-03-01T13:30:00.123Z", "2027-03-01 18:00:00+05:30, 2027-03-01T12:30:00Z",
            "2027-03-01 08:30:00.5-05, 2027-03-01T13:30:00.500Z", "2027-03-01 13:30:00+00, 2027-03-01T13:30:00Z"})
    void aTimeMayBeWrittenAsPostgreSqlPrintsIt(String text, Instant time) {
        assertThat(Arguments.parse(List.of("restore", "--at", text), NOW_MS).selection().atMs()).isEqualTo(time.toEpochMilli());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restore --at 2027-03-01T13:00:00                    | is not a time with an offset
            restore --at 2027-03-01T13:30:00-01:00              | is in the future: it is now 2027-03-01T14:00:00Z
            restore --at -999999999-01-01T00:00Z                | is before 1970
            restore --at --partial                              | --at needs a value
            restore --point 42                                  | is not the id of a recovery point
            restore --point 0-1-2 --at 2027-01-01T00:00Z        | either --at or --point
            restore --nodes 1,,2                                | must be like 1,2,3
            restore --nodes 1=a,2=                              | must be like 1,2,3
            restore --nodes 4294967297                          | must be like 1,2,3
            restore --nodes 1=a,1=b                             | has node 1 twice
            restore --nodes 1 --nodes 2                         | --nodes is given twice
            restore --rehearsal=false                           | There is no option
            restore 0-1-2                                       | There is no option
            restore --follow --rehearsal                        | restore --follow does not take --rehearsal
            promote --rehearsal                                 | promote does not take --rehearsal
            promote --planned --point 0-1-2                     | promote --planned does not take --point
            promote --cancel --planned                          | promote --cancel does not take --planned
            promote --without-bucket --at 2027-01-01T00:00Z     | promote --without-bucket does not take --at
            backup                                              | must be restore, promote, or backup with list
            backup delete                                       | must be restore, promote, or backup with list
            """)
    void aWrongLineIsRefusedWithItsCause(String line, String message) {
        assertThatThrownBy(() -> parse(line)).isInstanceOf(Arguments.UsageException.class).hasMessageContaining(message);
    }
}
