package org.milena.sql.engine.expression;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The manual's table of intended differences from PostgreSQL. */
record Differences(List<Row> rows) {

    /**
     * @param operands   the group of {@code operands.txt} to which the row is limited, for the first operand; null for all
     * @param postgreSql computes the engine's value; null if the expression itself does
     * @param isLenient  whether the engine has NULL, NaN, an infinity or 0 where PostgreSQL fails
     */
    record Row(List<String> expressions, String operands, String postgreSql, boolean isLenient) {

        boolean appliesTo(Signature signature, List<Operand> types) {
            return expressions.contains(signature.expression()) && (operands == null || Operand.named(operands).contains(types.get(0)));
        }
    }

    private static final Path PAGE = Path.of("../../docs/develop/sql-differences.md");
    private static final Pattern CODE = Pattern.compile("`([^`]*)`");
    private static final Pattern LIMIT = Pattern.compile("` of (?:an? )?(\\w+)");

    static Differences read() {
        try {
            String section = Files.readString(PAGE).split("\n## Differences\n")[1].split("\n## ")[0];
            return new Differences(section.lines().filter(line -> line.startsWith("| `")).map(Differences::row).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Row row(String line) {
        List<String> cells = Resources.cells(" " + line);
        String operands = LIMIT.matcher(cells.get(1)).results().map(match -> match.group(1)).findAny().orElse(null);
        return new Row(code(cells.get(1)), operands, code(cells.get(3)).stream().findAny().orElse(null), cells.get(3).startsWith("fails"));
    }

    private static List<String> code(String cell) {
        return CODE.matcher(cell).results().map(match -> match.group(1).replace("\\|", "|")).toList();
    }

    /** The PostgreSQL expression that must have the engine's value. */
    String formOf(GeneratedExpression expression) {
        return rowsOf(expression).stream().map(Row::postgreSql).flatMap(form -> Optional.ofNullable(form).stream()).findFirst()
                .orElse(expression.signature().postgreSql());
    }

    boolean isLenient(GeneratedExpression expression) {
        return rowsOf(expression).stream().anyMatch(Row::isLenient);
    }

    private List<Row> rowsOf(GeneratedExpression expression) {
        return rows.stream().filter(row -> row.appliesTo(expression.signature(), expression.operands())).toList();
    }
}
