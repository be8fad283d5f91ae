package org.milena.sql.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.sql.engine.statement.AllowList;

/** Whatever the manual lists is in {@code signatures.txt}, {@code statements.txt} or {@code operands.txt}. */
class GeneratorCoverageTest {

    private static final Path MANUAL = Path.of("../../docs/develop");
    private static final Pattern CODE = Pattern.compile("`([^`]*)`");

    private final String generated = Stream.concat(Signature.all().stream().map(Signature::expression),
            Resources.lines("statements.txt").stream().map(line -> Resources.cells(line).get(0))).collect(Collectors.joining("\n"));

    @Test
    void everyAllowedFunctionIsGenerated() {
        assertThat(AllowList.functions()).filteredOn(name -> !Pattern.compile("\\b" + name + "\\b").matcher(generated).find()).isEmpty();
    }

    @Test
    void everyOperatorIsGenerated() throws IOException {
        List<String> operators = code(section("sql-differences.md", "## Operators"));
        assertThat(operators).isNotEmpty().allSatisfy(operator -> assertThat(generated).contains(operator));
    }

    @Test
    void everyTypeOfAColumnIsGenerated() throws IOException {
        List<String> types = code(section("sql-tables.md", "## Types").lines().filter(line -> line.startsWith("| `"))
                .map(line -> Resources.cells(" " + line).get(1)).collect(Collectors.joining()));
        assertThat(Operand.all().stream().map(operand -> operand.type().split("\\W")[0])).isNotEmpty().containsAll(types);
        assertThat(types).contains("STRING", "ROW");
    }

    @Test
    void everyDifferenceIsGenerated() {
        for (Differences.Row row : Differences.read().rows()) {
            assertThat(Signature.all()).filteredOn(signature -> signature.combinations().stream().anyMatch(types -> row.appliesTo(signature, types)))
                    .extracting(Signature::expression).containsAll(row.expressions());
        }
    }

    private static String section(String page, String heading) throws IOException {
        return Files.readString(MANUAL.resolve(page)).split(heading + "\n")[1].split("\n## ")[0];
    }

    private static List<String> code(String text) {
        return CODE.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
