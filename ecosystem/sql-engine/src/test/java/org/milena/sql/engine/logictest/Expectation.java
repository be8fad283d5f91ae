package org.milena.sql.engine.logictest;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.hydromatic.sqllogictest.SqlTestQueryOutputDescription;

/** Compares rows with the result that a script has recorded, in the script's own notation: one text for each value, or the MD5 hash of those. */
record Expectation(SqlTestQueryOutputDescription recorded) {

    boolean isMetBy(List<List<Object>> rows) throws NoSuchAlgorithmException {
        if (rows.stream().anyMatch(row -> row.size() != recorded.columnTypes.length())) {
            return false;
        }
        List<String> values = values(rows);
        if (recorded.hash == null) {
            return values.equals(recorded.getQueryResults());
        }
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        values.forEach(value -> md5.update((value + "\n").getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(md5.digest()).equals(recorded.hash);
    }

    private List<String> values(List<List<Object>> rows) {
        Stream<String[]> texts = rows.stream()
                .map(row -> IntStream.range(0, row.size()).mapToObj(i -> text(row.get(i), recorded.columnTypes.charAt(i))).toArray(String[]::new));
        return switch (recorded.getOrder()) {
            case NONE -> texts.flatMap(Stream::of).toList();
            case ROW -> texts.sorted(Arrays::compare).flatMap(Stream::of).toList();
            case VALUE -> texts.flatMap(Stream::of).sorted().toList();
        };
    }

    /** The type is I for an integer, R for a real number, or T for text. SQLite reads a word as the number 0. */
    private static String text(Object value, char type) {
        if (value == null) {
            return "NULL";
        } else if (type == 'T') {
            return value.toString().isEmpty() ? "(empty)" : value.toString();
        }
        BigDecimal number = value instanceof Number ? new BigDecimal(value.toString()) : BigDecimal.ZERO;
        return (type == 'I' ? number.setScale(0, RoundingMode.DOWN) : number.setScale(3, RoundingMode.HALF_UP)).toPlainString();
    }

    @Override
    public String toString() {
        return recorded.hash == null ? String.valueOf(recorded.getQueryResults()) : recorded.getValueCount() + " values hashing to " + recorded.hash;
    }
}
