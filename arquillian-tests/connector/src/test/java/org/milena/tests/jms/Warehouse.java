package org.milena.tests.jms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.jms.warehouse.Rows;
import org.milena.tests.jms.warehouse.WarehouseServlet;
import org.milena.tests.orders.Database;
import org.milena.tests.server.Servers;

/** The warehouse application with its PostgreSQL, on a server that is the test's alone. The archive is the same for every server and provider. */
final class Warehouse implements AutoCloseable {

    static final String WAR = "warehouse.war";

    /** The servers have no common syntax for global names. The annotations have Payara's, and this overrides them on WildFly. */
    private static final String JBOSS_WEB = """
            <jboss-web>
                <resource-env-ref><resource-env-ref-name>jms/confirmations</resource-env-ref-name>
                    <jndi-name>java:/jms/confirmations</jndi-name></resource-env-ref>
                <resource-env-ref><resource-env-ref-name>jms/outbox</resource-env-ref-name>
                    <jndi-name>java:/jms/outbox</jndi-name></resource-env-ref>
            </jboss-web>
            """;

    final PostgreSql postgreSql;
    final AppServer server;

    private final Database database;

    /** The server is not started yet. */
    Warehouse(AppServer server) throws IOException, InterruptedException, SQLException {
        this.server = server;
        postgreSql = PostgreSql.startOrSkip();
        database = Database.of(postgreSql);
        server.addDriver(database.driver(), database.driver().getFileName().toString());
        sql(Rows.CREATE_TABLE);
    }

    void defineDataSource() throws IOException {
        server.administer(database.script(server.directory()));
    }

    void deploy() throws IOException {
        Servers.deploy(server, ShrinkWrap.create(WebArchive.class, WAR).addPackage(WarehouseServlet.class.getPackage()).addClass(Wait.class)
                .addAsWebInfResource(new StringAsset(JBOSS_WEB), "jboss-web.xml"));
        awaitReady();
    }

    /** A second archive, because on Payara a definition that names no adapter belongs to OpenMQ. */
    void assertThatAnApplicationCanDefineItsQueue() throws IOException, InterruptedException {
        Servers.deploy(server, ShrinkWrap.create(WebArchive.class, "returns.war").addClasses(ReturnsBean.class, ReturnsServlet.class)
                .addAsWebInfResource(new StringAsset(""), "beans.xml"));
        try {
            assertThat(server.get("/returns/request").body()).isEqualTo("returned-goods");
        } finally {
            server.undeploy("returns.war");
        }
    }

    void awaitReady() {
        server.await("the warehouse", () -> {
            try {
                return server.get("/warehouse/ready").statusCode() == 200;
            } catch (IOException notListening) {
                return false;
            }
        });
    }

    /** Returns the lines of the response to a path of {@code WarehouseServlet}. */
    List<String> get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = server.get("/warehouse/" + path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().lines().toList();
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + postgreSql.port() + "/orders", "orders", "orders");
    }

    /** Returns the first column of a query. */
    List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = connect(); Statement statement = connection.createStatement();
             ResultSet rows = statement.execute(text) ? statement.getResultSet() : null) {
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (postgreSql) {
            server.kill();
        }
    }
}
