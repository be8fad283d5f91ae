package org.milena.tests.orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/**
 * A database for the sample.
 *
 * @param name   of the script, beside the sample, that tells a server of it
 * @param port   where it listens, in place of the one in the script
 * @param driver null: the server has one
 */
public record Database(String name, int port, Path driver) {

    static Database h2() {
        return new Database("h2", 0, null);
    }

    public static Database of(PostgreSql server) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url(), server.user(), null); Statement statement = connection.createStatement()) {
            statement.execute("CREATE ROLE orders LOGIN PASSWORD 'orders'");
            statement.execute("CREATE DATABASE orders OWNER orders");
        }
        return new Database("postgresql", server.port(), Servers.POSTGRESQL_DRIVER);
    }

    /** The script for the server under test, with the port put in. */
    public Path script(Path directory) throws IOException {
        String file = AppServer.isWildFly() ? "wildfly-" + name + ".cli" : "payara-" + name + ".asadmin";
        String text = Files.readString(Sample.SOURCES.resolve("server").resolve(file));
        return Files.writeString(directory.resolve(file), text.replace("5432", String.valueOf(port)));
    }

    /** The number of prepared transactions. */
    public static int inDoubt(PostgreSql postgreSql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), null);
             Statement statement = connection.createStatement();
             ResultSet found = statement.executeQuery("SELECT count(*) FROM pg_prepared_xacts")) {
            found.next();
            return found.getInt(1);
        }
    }
}
