package org.milena.web.rest;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.milena.records.Position;
import org.milena.web.rest.json.InvalidFieldException;

/** The query parameter that holds the next offset of each partition: {@code 0:15,1:20}. */
final class Positions {

    static final String PARAMETER = "positions";

    private Positions() {
    }

    static List<Position> parse(String text) {
        return Arrays.stream(text.split(",")).map(Positions::one).toList();
    }

    private static Position one(String pair) {
        if (!pair.matches("\\d{1,9}:\\d{1,18}")) {
            throw new InvalidFieldException(PARAMETER, "must be partition:offset, with commas between, as next has it");
        }
        return new Position(Integer.parseInt(pair.replaceFirst(":.*", "")), Long.parseLong(pair.replaceFirst(".*:", "")), false);
    }

    static String text(List<Position> positions) {
        return positions.stream().map(position -> position.partition() + ":" + position.offset()).collect(Collectors.joining(","));
    }
}
