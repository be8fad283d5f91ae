package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;

/**
 * The metadata in PostgreSQL: first by a URL, then, the same database, as a data source that the server manages. This server also has
 * another context root.
 */
@LongRun
class PostgreSqlIT {

    @Test
    void topicsAndRecordsAreFoundAgainByUrlAndByDataSource() throws Exception {
        try (PostgreSql database = PostgreSql.startOrSkip(); AppServer server = AppServer.underTest("postgresql")) {
            Topics topics = new Topics(server.bootstrap());
            server.addDriver(Path.of(org.postgresql.Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI()), "postgresql.jar");
            server.config().put("milena.datasource.url", database.url());
            server.config().put("milena.datasource.user", database.user());
            server.jvmOptions().add("-Dmilena.web.context.root=/events");
            server.start();
            server.deploy(AppServer.ear());
            topics.create("by-url");
            topics.produce("by-url", 100);
            server.awaitLog("Metadata in " + database.url());

            String name = createDataSource(server, database);
            server.stop();
            server.config().keySet().removeIf(key -> key.toString().startsWith("milena.datasource."));
            server.config().put("milena.datasource.jndi", name);
            server.start();
            server.awaitLog("Metadata in data source " + name);
            assertThat(topics.read("by-url")).containsExactlyInAnyOrderElementsOf(Topics.values(100));
            topics.create("by-name");
            topics.produce("by-name", 100);
            server.await("the web pages, which start after the broker", () -> server.get("/events/health").statusCode() == 200);
            assertThat(server.get("/milena/health").statusCode()).as("the default context root").isEqualTo(404);
            assertThat(server.problems(server.log())).isEmpty();

            database.restart();
            topics.create("after-a-restart");

            server.undeploy(AppServer.EAR_NAME);
            server.deploy(AppServer.ear());
            assertThat(topics.names()).containsExactlyInAnyOrder("by-url", "by-name", "after-a-restart");
            assertThat(topics.read("by-name")).containsExactlyInAnyOrderElementsOf(Topics.values(100));
            assertThat(server.data().resolve("metadata")).as("where H2 would keep its file").doesNotExist();
        }
    }

    /** Runs the commands of docs/operate/postgresql.md, and returns the JNDI name. */
    private static String createDataSource(AppServer server, PostgreSql database) throws IOException {
        String commands = AppServer.isWildFly()
                ? documented("/subsystem=datasources/").replace("jdbc:postgresql://host/database", database.url())
                : (documented("asadmin create-jdbc-connection-pool") + documented("asadmin create-jdbc-resource")).replace("asadmin ", "")
                        .replace("host:databaseName=database", "127.0.0.1:portNumber=" + database.port() + ":databaseName=postgres");
        server.administer(Files.writeString(server.directory().resolve("data-source.script"), commands));
        return AppServer.isWildFly() ? "java:jboss/datasources/Milena" : "jdbc/milena";
    }

    /** The documented command that starts with {@code prefix}, as one line. */
    private static String documented(String prefix) throws IOException {
        return Files.readString(Path.of("../../docs/operate/postgresql.md")).replaceAll("\\\\\n\\s*", "").lines().map(String::strip)
                .filter(line -> line.startsWith(prefix)).findFirst().orElseThrow(() -> new AssertionError("not documented: " + prefix)) + "\n";
    }
}
