package org.milena.sql.engine.expression;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.expression.GeneratedExpression.Example;

/** Evaluates generated expressions in PostgreSQL, which also has the functions of {@code functions.sql}. */
final class PostgreSqlValues implements AutoCloseable {

    /** A value, or else an error. */
    record Result(JsonNode value, String state, String error) {

        /** Whether PostgreSQL has the expression, but no value for the example. */
        boolean isDataException() {
            return state != null && (state.startsWith("22") || state.startsWith("21") || error.contains("cannot convert"));
        }
    }

    private final PostgreSql server = PostgreSql.startOrSkip();
    private final Connection database;

    PostgreSqlValues() throws IOException, InterruptedException, SQLException {
        database = DriverManager.getConnection(server.url(), server.user(), "");
        try (Statement statement = database.createStatement()) {
            statement.execute(Resources.text("functions.sql"));
        }
    }

    Connection database() {
        return database;
    }

    /** One result for each example. */
    List<Result> evaluate(GeneratedExpression expression, String form) throws SQLException {
        List<Operand> operands = expression.operands();
        String columns = IntStream.range(0, operands.size()).mapToObj(i -> ", " + (char) ('a' + i) + " " + operands.get(i).postgreSqlType())
                .collect(Collectors.joining());
        // The driver reads two question marks as PostgreSQL's operator.
        String sql = expression.postgreSql(form).replace(" ? ", " ?? ");
        List<Result> results = new ArrayList<>();
        try (PreparedStatement statement = database.prepareStatement(
                "SELECT to_json(" + sql + ") FROM json_to_recordset(?::JSON) AS operands(unused INT" + columns + ")")) {
            for (Example example : expression.examples()) {
                statement.setString(1, example.rows().stream().map(row -> json(row, operands)).collect(Collectors.joining(", ", "[", "]")));
                results.add(run(statement));
            }
        }
        return results;
    }

    private static String json(List<JsonNode> row, List<Operand> operands) {
        return IntStream.range(0, row.size()).mapToObj(i -> "\"" + (char) ('a' + i) + "\": " + operands.get(i).forPostgreSql(row.get(i)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static Result run(PreparedStatement statement) {
        try (ResultSet result = statement.executeQuery()) {
            result.next();
            return new Result(result.getString(1) == null ? NullNode.getInstance() : Outcomes.parse(result.getString(1)), null, null);
        } catch (SQLException e) {
            return new Result(null, e.getSQLState(), e.getMessage().lines().findFirst().orElse(""));
        }
    }

    @Override
    public void close() throws IOException, InterruptedException, SQLException {
        try (server) {
            database.close();
        }
    }
}
