package org.milena.sql.engine.rewrite;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.QueryBatches.Outcome;
import org.milena.sql.engine.QueryBatches.Rows;

/** A PostgreSQL with the final rows of the {@link Warehouse}. Its answers and the engine's are compared as texts with sorted rows. */
final class Database implements AutoCloseable {
    private final PostgreSql server;
    private final Connection connection;

    Database() throws IOException, InterruptedException, SQLException {
        server = PostgreSql.startOrSkip();
        connection = DriverManager.getConnection(server.url(), server.user(), "");
        try (Statement statement = connection.createStatement()) {
            statement.execute(Warehouse.CARTS);
        }
    }

    String answer(String query) throws SQLException {
        List<List<Object>> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(Warehouse.ROWS + query)) {
            while (result.next()) {
                List<Object> values = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    values.add(result.getObject(i));
                }
                rows.add(values);
            }
        }
        return text(new Rows(rows));
    }

    static String text(Outcome outcome) {
        return outcome instanceof Rows result ? result.rows().stream().map(List::toString).sorted().toList().toString() : outcome.toString();
    }

    @Override
    public void close() throws IOException, InterruptedException, SQLException {
        try (server) {
            connection.close();
        }
    }
}
