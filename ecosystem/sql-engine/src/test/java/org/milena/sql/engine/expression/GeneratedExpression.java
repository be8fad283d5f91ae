package org.milena.sql.engine.expression;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A signature with types, and the examples for which it is evaluated.
 *
 * @param literals the values of the operands that are written into the statement, by position. The others are columns
 */
record GeneratedExpression(Signature signature, List<Operand> operands, Map<Integer, JsonNode> literals, List<Example> examples) {

    /** The values of the operands: one row, or those of an aggregate's group. */
    record Example(List<List<JsonNode>> rows) {
    }

    private static final Pattern PLACEHOLDER = Pattern.compile("'T'|'[^']*'|(?<![.$\\w])[abcT]\\b");
    private static final int MAX_GROUP_ROWS = 4;

    /** @param withLiterals whether some operands are literals */
    static GeneratedExpression of(Signature signature, List<Operand> operands, boolean withLiterals, int maxExamples, Random random) {
        Map<Integer, JsonNode> literals = new HashMap<>();
        List<List<JsonNode>> rows = List.of(List.of());
        for (int i = 0; i < operands.size(); i++) {
            Operand operand = operands.get(i);
            JsonNode drawn = operand.values().get(random.nextInt(operand.values().size()));
            boolean isLiteral = withLiterals && (i > 0 ? random.nextInt(4) > 0 : random.nextInt(operands.size()) == 0);
            boolean isTypeOnly = i == 1 && signature.expression().contains(" AS T)");
            if (isTypeOnly || isLiteral && operand.literal(drawn) != null) {
                literals.put(i, drawn);
            }
            List<JsonNode> values = literals.containsKey(i) ? List.of(drawn) : operand.values();
            rows = rows.stream().flatMap(start -> values.stream().map(next -> Stream.concat(start.stream(), Stream.of(next)).toList())).toList();
        }
        List<List<JsonNode>> shuffled = new ArrayList<>(rows);
        Collections.shuffle(shuffled, random);
        Stream<Example> examples = signature.isAggregate() ? Stream.generate(() -> group(shuffled, random))
                : closestFirst(shuffled, maxExamples).map(row -> new Example(List.of(row)));
        return new GeneratedExpression(signature, operands, literals, examples.limit(maxExamples).toList());
    }

    private static Example group(List<List<JsonNode>> rows, Random random) {
        return new Example(random.ints(1 + random.nextInt(MAX_GROUP_ROWS), 0, rows.size()).mapToObj(rows::get).toList());
    }

    /** A conversion shows only where the operands are almost equal, and random pairs seldom are. */
    private static Stream<List<JsonNode>> closestFirst(List<List<JsonNode>> rows, int max) {
        return Stream.concat(rows.stream().filter(GeneratedExpression::areClose).limit(max / 2), rows.stream()).distinct();
    }

    private static boolean areClose(List<JsonNode> row) {
        return row.size() > 1 && outline(row.get(0)).equals(outline(row.get(1)));
    }

    /** The whole part of a number as a FLOAT, or the day of a time. */
    private static String outline(JsonNode value) {
        String text = value.asText();
        return text.matches(" ?-?[\\d.]+(E-?\\d+)? ?") ? String.valueOf((float) (long) Double.parseDouble(text))
                : text.substring(0, Math.min(text.length(), "2026-05-04".length()));
    }

    /** As a part of the engine's statement. */
    String sql() {
        return replace(signature.expression(), i -> literals.containsKey(i) ? operands.get(i).literal(literals.get(i)) : column(i),
                Operand::type);
    }

    String column(int position) {
        return operands.get(position).column((char) ('a' + position));
    }

    /** @param form a PostgreSQL expression over a, b and c */
    String postgreSql(String form) {
        return replace(form, i -> String.valueOf((char) ('a' + i)), operand -> operand.postgreSqlType().replace(" COLLATE \"C\"", ""));
    }

    private String replace(String form, IntFunction<String> operand, Function<Operand, String> type) {
        return PLACEHOLDER.matcher(form).replaceAll(match -> Matcher.quoteReplacement(switch (match.group()) {
            case "a", "b", "c" -> operand.apply(match.group().charAt(0) - 'a');
            case "T", "'T'" -> match.group().replace("T", type.apply(operands.get(1)));
            default -> match.group();
        }));
    }

    /** The positions of the operands that are columns. */
    IntStream columns() {
        return IntStream.range(0, operands.size()).filter(i -> !literals.containsKey(i));
    }
}
