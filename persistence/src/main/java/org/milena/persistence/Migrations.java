package org.milena.persistence;

import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.output.MigrateResult;
import org.flywaydb.core.api.resource.LoadableResource;

/** Brings the schema up to date. Migrations are listed by name: a class path can't be searched the same way on every server. */
final class Migrations {

    /**
     * In order; what a released one makes never changes. Each can run again over what is there: H2 commits every statement by itself, and
     * a start may be killed between two. None alters a table: H2 would copy it, drop it and rename the copy, and a start that is killed before
     * the last step leaves a database without it.
     */
    static final List<String> SCRIPTS = List.of("V1__metadata.sql", "V2__deleted_topics.sql", "V3__access.sql", "V4__cluster.sql",
        "V5__credentials.sql", "V6__identities.sql");

    /** Another than that of {@link EarlierReleaseGuard}. */
    private static final String HISTORY = "milena_migration";

    /** Any number that other programs on the same database don't lock. */
    private static final long LOCK = 0x4d696c656e61L;

    private static final System.Logger LOG = System.getLogger(Migrations.class.getName());

    private Migrations() {
    }

    /**
     * @param ordinary   for finding out whether there is anything to migrate
     * @param dataSource for the migration, whose statements may take long
     */
    static void run(DataSource ordinary, DataSource dataSource, ClassLoader loader) throws SQLException {
        if (isCurrent(ordinary)) {
            return;
        }
        try (Connection connection = dataSource.getConnection()) {
            if ("PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())) {
                alone(connection, dataSource, loader);
            } else {
                migrate(dataSource, loader);
            }
        }
    }

    /**
     * Servers that start at once on an empty database would fail at each other's half-made tables. The lock is the transaction's, since a pooler may
     * give each transaction another session.
     */
    private static void alone(Connection connection, DataSource dataSource, ClassLoader loader) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("select pg_advisory_xact_lock(" + LOCK + ")");
            migrate(dataSource, loader);
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** The rule at nearly every start; loading Flyway to find it out takes longer than all the rest of the start. */
    private static boolean isCurrent(DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection(); Statement statement = connection.createStatement();
             ResultSet rows = statement.executeQuery("select \"script\", \"success\" from \"" + HISTORY + "\" where \"version\" <> '0'")) {
            Set<String> done = new HashSet<>();
            while (rows.next()) {
                if (!rows.getBoolean(2)) {
                    return false;
                }
                done.add(rows.getString(1));
            }
            return done.equals(Set.copyOf(SCRIPTS));
        } catch (SQLTimeoutException e) {
            throw e;
        } catch (SQLException noSuchTable) {
            return false; // what else it may be, Flyway will meet and tell
        }
    }

    private static void migrate(DataSource dataSource, ClassLoader loader) throws SQLException {
        if (isCurrent(dataSource)) { // another server did it meanwhile
            return;
        }
        MigrateResult result;
        // It warns of every database newer than itself; what fails is thrown as well.
        try (Quiet quiet = new Quiet("org.flywaydb", Level.SEVERE)) {
            result = flyway(dataSource, loader).migrate();
        }
        if (result.migrationsExecuted > 0) {
            LOG.log(System.Logger.Level.INFO, "The schema of the metadata database is now at version {0}", result.targetSchemaVersion);
        }
    }

    private static Flyway flyway(DataSource dataSource, ClassLoader loader) {
        return Flyway.configure(loader)
            .dataSource(dataSource)
            .table(HISTORY)
            .baselineOnMigrate(true)
            .baselineVersion("0")
            .communityDBSupportEnabled(true)
            .validateOnMigrate(false) // a script may have had another text when it ran
            .resourceProvider(new Scripts())
            .load();
    }

    private static final class Scripts implements ResourceProvider {

        @Override
        public LoadableResource getResource(String name) {
            return SCRIPTS.contains(name) ? new Script(name) : null;
        }

        @Override
        public Collection<LoadableResource> getResources(String prefix, String[] suffixes) {
            return SCRIPTS.stream().filter(s -> s.startsWith(prefix)).map(s -> (LoadableResource) new Script(s)).toList();
        }
    }

    private static final class Script extends LoadableResource {

        private final String name;

        Script(String name) {
            this.name = name;
        }

        @Override
        public Reader read() {
            return new InputStreamReader(Migrations.class.getResourceAsStream("migration/" + name), StandardCharsets.UTF_8);
        }

        @Override
        public String getAbsolutePath() {
            return name;
        }

        @Override
        public String getAbsolutePathOnDisk() {
            return name;
        }

        @Override
        public String getFilename() {
            return name;
        }

        @Override
        public String getRelativePath() {
            return name;
        }
    }
}
