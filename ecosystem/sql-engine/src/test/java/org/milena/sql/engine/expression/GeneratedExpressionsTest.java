package org.milena.sql.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.util.IOUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.sql.engine.TestTopics;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/**
 * Generates expressions of {@code signatures.txt} with mixed types and edge values. Each is refused by Check, or has PostgreSQL's value, or fails
 * where PostgreSQL does. {@code -Dsignatures=REGEX} selects lines, and {@code -Dcombinations=N} sets how many combinations of types each one gets.
 */
@SecondTier
class GeneratedExpressionsTest {

    private static final int COMBINATIONS = Integer.getInteger("combinations", Seeds.isLongRun() ? 8 : 1);
    private static final int SIGNATURES_PER_CI_SAMPLE = 4;
    private static final Set<String> INVALID_OPERANDS = Set.of("(", "4294967297");
    private static final Set<String> INVALID_TIMES = Set.of("2026-02-30", "soon");
    private static final Pattern CHOOSING = Pattern.compile("CASE WHEN a THEN b|COALESCE|IF|GREATEST|LEAST|ARRAY|MAP");
    private static final int EXAMPLES = 40;
    private static final int EXAMPLES_PER_FINDING = 3;

    private static PostgreSqlValues postgreSql;
    private static TestTopics topics;

    private final Differences differences = Differences.read();
    private final Map<String, Integer> tally = new TreeMap<>();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        postgreSql = new PostgreSqlValues();
        topics = new TestTopics(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        IOUtils.closeAll(topics, postgreSql);
    }

    @Test
    void expressionsHavePostgreSqlsValues() throws Exception {
        Random random = Seeds.random();
        Pattern selected = Pattern.compile(System.getProperty("signatures", ""));
        List<GeneratedExpression> expressions = new ArrayList<>();
        Signature.all().stream().filter(signature -> selected.matcher(signature.toString()).find())
                .filter(signature -> Seeds.isLongRun() || !selected.pattern().isEmpty() || random.nextInt(SIGNATURES_PER_CI_SAMPLE) == 0)
                .forEach(signature -> expressions.addAll(generate(signature, random)));
        Map<GeneratedExpression, EngineValues.Result> results = new EngineValues(topics).evaluate(expressions);
        List<String> findings = new ArrayList<>();
        for (GeneratedExpression expression : expressions) {
            List<String> found = check(expression, results.get(expression));
            if (!found.isEmpty()) {
                findings.add(expression.sql() + found.subList(0, Math.min(found.size(), EXAMPLES_PER_FINDING)));
                System.out.println("FINDING " + expression.signature() + " => " + findings.get(findings.size() - 1));
            }
        }
        System.out.println("GeneratedExpressionsTest: " + tally);
        assertThat(findings).isEmpty();
        assertThat(tally.get("values")).isGreaterThan(expressions.size());
    }

    /** With one combination, every third expression has literals. With more, each combination is generated with and without. */
    private static List<GeneratedExpression> generate(Signature signature, Random random) {
        List<List<Operand>> combinations = new ArrayList<>(signature.combinations());
        Collections.shuffle(combinations, random);
        List<GeneratedExpression> expressions = new ArrayList<>();
        for (List<Operand> operands : combinations.subList(0, Math.min(combinations.size(), COMBINATIONS))) {
            boolean mayHaveLiterals = !signature.isAggregate() && !operands.isEmpty();
            expressions.add(GeneratedExpression.of(signature, operands, mayHaveLiterals && COMBINATIONS == 1 && random.nextInt(3) == 0, EXAMPLES,
                    random));
            if (mayHaveLiterals && COMBINATIONS > 1) {
                expressions.add(GeneratedExpression.of(signature, operands, true, EXAMPLES, random));
            }
        }
        return expressions.stream().distinct().toList();
    }

    private List<String> check(GeneratedExpression expression, EngineValues.Result result) throws SQLException {
        if (result instanceof EngineValues.Refused refused) {
            count("refused expressions");
            String reason = refused.reason().lines().findFirst().orElse("");
            System.out.println("REFUSED " + expression.signature() + " => " + expression.sql() + ": " + reason);
            return List.of();
        } else if (result instanceof EngineValues.Broken broken) {
            return List.of("passes Check, and then: " + broken.reason());
        }
        count("evaluated expressions");
        EngineValues.Values values = (EngineValues.Values) result;
        List<PostgreSqlValues.Result> expected = postgreSql.evaluate(expression, differences.formOf(expression));
        List<String> findings = new ArrayList<>();
        for (int i = 0; i < expected.size(); i++) {
            JsonNode actual = values.byExample().get(i);
            count(actual == null ? "failed rows" : "values");
            List<JsonNode> row = expression.examples().get(i).rows().get(0);
            boolean isExcused = actual == null ? mayFailEarly(expression, row) || exceedsCommonType(expression, row, values.type())
                    : actual.isNull() && expected.get(i).value() == null && row.stream().anyMatch(JsonNode::isNull); // NULL decides first.
            if (!agree(expression, values, actual, expected.get(i)) && !isExcused) {
                findings.add(expression.examples().get(i).rows() + " is " + (actual == null ? "an error" : actual) + ", not "
                        + (expected.get(i).value() != null ? expected.get(i).value() : expected.get(i).error()));
            }
        }
        return findings;
    }

    /** @param actual null if the row has failed */
    private boolean agree(GeneratedExpression expression, EngineValues.Values values, JsonNode actual, PostgreSqlValues.Result expected) {
        if (expected.value() == null) {
            return expected.isDataException() && (actual == null || differences.isLenient(expression) && Outcomes.isNoValue(actual, values.type()));
        }
        boolean exceeds = Outcomes.exceeds(expected.value(), values.type());
        return actual == null ? exceeds : new Outcomes(expression).areEqual(actual, expected.value(), values.type())
                || exceeds && differences.isLenient(expression) && actual.asText().endsWith("Infinity");
    }

    /** The engine checks a pattern, a position or a new element even if the first operand is NULL. A literal that is no time cannot become NULL. */
    private static boolean mayFailEarly(GeneratedExpression expression, List<JsonNode> row) {
        boolean addsElement = expression.signature().expression().matches("ARRAY_(APP|PREP)END.*");
        return row.size() > 1 && row.get(0).isNull() && !row.get(1).isNull() && (addsElement || INVALID_OPERANDS.contains(row.get(1).asText()))
                || expression.literals().values().stream().anyMatch(literal -> INVALID_TIMES.contains(literal.asText()));
    }

    /** The manual lets a row fail if a value does not fit the common type of the operands, or the type of an array's elements. */
    private static boolean exceedsCommonType(GeneratedExpression expression, List<JsonNode> row, LogicalType result) {
        String form = expression.signature().expression();
        LogicalType first = expression.operands().isEmpty() ? result : expression.operands().get(0).logicalType();
        LogicalType common = form.startsWith("ARRAY_") ? first : result;
        LogicalType element = common.getChildren().isEmpty() ? common : common.getChildren().get(common.getChildren().size() - 1);
        boolean hasTypeOfLiteral = form.startsWith("ARRAY_") && element.is(LogicalTypeRoot.DECIMAL) && expression.literals().containsKey(0);
        return hasTypeOfLiteral || CHOOSING.matcher(form).lookingAt() && row.stream().anyMatch(value -> Outcomes.losesDigits(value, element));
    }

    private void count(String outcome) {
        tally.merge(outcome, 1, Integer::sum);
    }
}
