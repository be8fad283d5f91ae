package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Member;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

/** Tests that the first release cannot start on a cluster's database, where it would make itself the leader of all partitions. */
@SecondTier
class FirstReleaseTest {

    @TempDir
    static Path dir;
    private static FirstRelease release;
    private static PostgreSql server;

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @BeforeAll
    static void startServer() throws Exception {
        release = FirstRelease.buildOrSkip(dir);
        server = PostgreSql.startOrSkip();
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    /** Registers the JDBC driver again if necessary, because {@link Database} deregisters it. */
    private Connection connect() throws SQLException {
        if (!Driver.isRegistered()) {
            Driver.register();
        }
        return source.getConnection();
    }

    private Database createDatabase(String name) throws SQLException {
        source.setUrl(server.url());
        source.setUser(server.user());
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        source.setUrl(server.url().replace("/postgres", "/" + name));
        return openAgain();
    }

    private Database openAgain() {
        return Database.open(DatabaseSettings.url(source.getUrl(), source.getUser(), ""));
    }

    private void startFirstRelease() throws Exception {
        release.start(source.getUrl(), source.getUser());
    }

    private void assertFirstReleaseChangesNothing() throws SQLException {
        List<String> before = dumpTables();
        assertThatThrownBy(this::startFirstRelease).hasMessageStartingWith("The metadata database (" + source.getUrl() + ") can't be opened: ")
            .hasMessageContaining("Several Milena servers share this database, and this release can't. Install the one that the others run, or "
                + "set milena.datasource.url to a database of its own");
        assertThat(dumpTables()).isEqualTo(before).hasSizeGreaterThan(10);
    }

    /** Returns the name and the full content of each table. */
    private List<String> dumpTables() throws SQLException {
        List<String> tables = new ArrayList<>();
        try (Connection connection = connect(); Statement statement = connection.createStatement();
             ResultSet rows = statement.executeQuery("select table_name, query_to_xml(format('select * from %I', table_name), true, true, '')::text "
                 + "from information_schema.tables where table_schema = 'public' order by 1")) {
            while (rows.next()) {
                tables.add(rows.getString(1) + rows.getString(2));
            }
        }
        return tables;
    }

    private static void register(Database database, int broker, long incarnation) {
        new DatabaseMemberStore(database).register(new Member(broker, incarnation, 0, Member.State.ACTIVE, List.of(), null, 1));
    }

    @Test
    void aDowngradeWorksForAStandaloneBrokerButNotForACluster() throws Exception {
        try (Database database = createDatabase("made_by_this")) {
            register(database, 7, 1);
            startFirstRelease();
            register(database, 7, 2);
            startFirstRelease();
            register(database, 8, 3);
            assertFirstReleaseChangesNothing();
        }
        openAgain().close();
    }

    @Test
    void theFirstReleaseRejectsAClusterDatabaseItHasNeverOpened() throws Exception {
        try (Database database = createDatabase("never_seen")) {
            register(database, 1, 1);
            register(database, 2, 2);
            assertFirstReleaseChangesNothing();
        }
    }
}
