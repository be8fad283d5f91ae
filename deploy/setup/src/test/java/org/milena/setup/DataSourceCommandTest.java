package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The refusals of {@code bin/milena data-source}, and which data sources it upgrades. The script first-bean runs it on a server. */
class DataSourceCommandTest {

    private static final String CONFIGURATION = """
            <server><datasources>
                <datasource pool-name="plain" jndi-name="java:/jdbc/taken"><driver>postgresql</driver></datasource>
                <xa-datasource pool-name="own"><xa-datasource-class>org.postgresql.xa.PGXADataSource</xa-datasource-class></xa-datasource>
                <xa-datasource pool-name="inherited"><driver>postgresql</driver></xa-datasource>
                <xa-datasource pool-name="guarded">
                    <driver>postgresql</driver><xa-datasource-class>org.milena.jdbc.GuardedPostgreSqlDataSource</xa-datasource-class>
                </xa-datasource>
                <xa-datasource pool-name="other"><driver>h2</driver></xa-datasource>
                <drivers>
                    <driver name="postgresql"><xa-datasource-class>org.postgresql.xa.PGXADataSource</xa-datasource-class></driver>
                    <driver name="h2"><xa-datasource-class>org.h2.jdbcx.JdbcDataSource</xa-datasource-class></driver>
                </drivers>
            </datasources></server>
            """;

    @TempDir
    private Path directory;
    private Path configuration;
    private Path script;
    private final StringWriter output = new StringWriter();

    @BeforeEach
    void writeFiles() throws IOException {
        Path configurations = Files.createDirectories(directory.resolve("wildfly/configuration"));
        configuration = Files.writeString(configurations.resolve("standalone.xml"), CONFIGURATION);
        script = directory.resolve("script.cli");
        Files.writeString(directory.resolve("password"), "secret\n");
    }

    private int run(String arguments) {
        String[] split = arguments.replace("FILE", directory.resolve("password").toString()).split(" ");
        return DataSourceCommand.run(configuration, script, split, new PrintWriter(output), new PrintWriter(output));
    }

    @Test
    void upgradesExactlyTheUnguardedDataSources() {
        assertThat(run("--upgrade")).isZero();

        assertThat(script).content().contains("jdbc-driver=milena-postgresql:add").endsWith("server: own inherited\n")
                .doesNotContain("\"guarded\"", "\"other\"", "\"plain\"");
    }

    @Test
    void anUpgradeWithoutWorkWritesNoScript() throws IOException {
        Files.writeString(configuration, "<server/>");

        assertThat(run("--upgrade")).isZero();
        assertThat(script).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new --url jdbc:postgresql:db --user u                                 | 2 | needs NAME
            new --upgrade                                                         | 2 | no other argument
            --upgrade --transaction-log                                           | 2 | no other argument
            a:b --url jdbc:postgresql:db --user u --password-file FILE            | 2 | only letters
            new --url jdbc:h2:mem --user u --password-file FILE                   | 2 | must begin with
            new --url jdbc:postgresql:db?password=x --user u --password-file FILE | 2 | not in --url
            own --url jdbc:postgresql:db --user u --password-file FILE            | 1 | own exists
            taken --url jdbc:postgresql:db --user u --password-file FILE          | 1 | taken exists
            new --url jdbc:postgresql:db --user u --password-file FILE.missing    | 1 | does not exist
            """)
    void refusesAMistake(String arguments, int exitCode, String message) {
        assertThat(run(arguments)).isEqualTo(exitCode);

        assertThat(output.toString()).contains(message);
        assertThat(script).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data/tx-object-store/defaultStore/AtomicAction/0_1 | decision                | has an unfinished transaction
            data/tx-object-store/defaultStore/AtomicAction/0_1 | ''                      | must have the server's XA name
            tx-node-id                                         | a"b                     | must have the server's XA name
            configuration/standalone.xml                       | <a><jdbc-store/></a>    | already in a database
            """)
    void refusesToMoveTheTransactionLog(String file, String content, String message) throws IOException {
        Path path = directory.resolve("wildfly").resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);

        assertThat(run("log --url jdbc:postgresql:db --user u --password-file FILE --transaction-log")).isOne();

        assertThat(output.toString()).contains(message);
        assertThat(script).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a${b}", "a\tb", "a "})
    void refusesAPasswordThatWildFlyWouldChange(String password) {
        DataSources existing = new DataSources(configuration);

        assertThatThrownBy(() -> existing.define("new", "jdbc:postgresql:db", "u", password)).hasMessageStartingWith("The password has");
    }
}
