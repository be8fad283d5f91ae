package org.milena.sql.engine.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A line of {@code signatures.txt}: an expression over the operands a, b and c.
 *
 * @param operands   the name of each operand or group
 * @param postgreSql the expression in PostgreSQL's spelling
 */
record Signature(String expression, List<String> operands, String postgreSql, boolean isAggregate) {

    static List<Signature> all() {
        List<Signature> all = new ArrayList<>();
        boolean isAggregate = false;
        for (String line : Resources.text("signatures.txt").lines().toList()) {
            if (line.startsWith("#")) {
                isAggregate = line.startsWith("# Aggregates");
            } else {
                List<String> cells = Resources.cells(line);
                List<String> operands = Stream.of(cells.get(1).split(" ")).filter(name -> !name.isEmpty()).toList();
                all.add(new Signature(cells.get(0), operands, cells.get(cells.size() > 2 ? 2 : 0), isAggregate));
            }
        }
        return all;
    }

    /** All combinations of its operands' types. */
    List<List<Operand>> combinations() {
        List<List<Operand>> combinations = List.of(List.of());
        for (String name : operands) {
            combinations = combinations.stream().flatMap(start -> (name.equals("a") ? start.subList(0, 1) : Operand.named(name)).stream()
                    .map(next -> Stream.concat(start.stream(), Stream.of(next)).toList())).toList();
        }
        return combinations;
    }

    @Override
    public String toString() {
        return expression + " | " + String.join(" ", operands);
    }
}
