package org.milena.web.rest;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.milena.records.Position;
import org.milena.web.rest.json.InvalidFieldException;

/** Parses and formats a query parameter that lists partition:offset pairs, e.g. {@code 0:15,1:20}. Each offset is the next one to read. */
final class Positions {

    static final String PARAMETER = "positions";

    private Positions() {
    }

    /** @param name the parameter's name, for error messages */
    static List<Position> parse(String name, String text) {
        List<Position> positions = Arrays.stream(text.split(",")).map(pair -> parsePair(name, pair)).toList();
        if (positions.stream().map(Position::partition).distinct().count() < positions.size()) {
            throw new InvalidFieldException(name, "must name each partition only once");
        }
        return positions;
    }

    private static Position parsePair(String name, String pair) {
        if (!pair.matches("\\d{1,9}:\\d{1,18}")) {
            throw new InvalidFieldException(name, "must be partition:offset pairs separated by commas");
        }
        // The last argument is false because no read has reached the end of the partition yet.
        return new Position(Integer.parseInt(pair.replaceFirst(":.*", "")), Long.parseLong(pair.replaceFirst(".*:", "")), false);
    }

    static String format(List<Position> positions) {
        return positions.stream().map(position -> position.partition() + ":" + position.offset()).collect(Collectors.joining(","));
    }
}
