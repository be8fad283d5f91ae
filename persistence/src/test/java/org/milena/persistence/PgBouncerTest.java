package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.persistence.testing.PgBouncer;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;

/**
 * Runs the database contract on PostgreSQL behind PgBouncer, which assigns each transaction to any free session. That includes the first transaction
 * on a new database.
 */
@SecondTier
class PgBouncerTest extends DatabaseContract {

    private static PostgreSql server;
    private static PgBouncer pooler;

    @BeforeAll
    static void startServers() throws Exception {
        server = PostgreSql.startOrSkip();
        pooler = PgBouncer.startOrSkip(server.port(), "transaction");
    }

    @AfterAll
    static void stopServers() throws Exception {
        if (pooler != null) {
            pooler.close();
        }
        if (server != null) {
            server.close();
        }
    }

    @Override
    DatabaseSettings settings() {
        return DatabaseSettings.url(pooler.url(), server.user(), "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "transaction"})
    void durableCommitsAreSynchronousRegardlessOfTheServerDefault(String poolMode) throws Exception {
        try (Database database = Database.open(DatabaseSettings.url(server.url(), server.user(), ""))) {
            database.call(e -> e.createNativeQuery("alter role milena set synchronous_commit = off").executeUpdate());
        }
        try (PgBouncer other = PgBouncer.startOrSkip(server.port(), poolMode);
             Database database = Database.open(DatabaseSettings.url(other.url(), server.user(), ""))) {
            assertThat(PgBouncerTest.<String>queryValue(database, "show synchronous_commit")).isEqualTo("on");
            assertThat(PgBouncerTest.<String>queryValue(database, "show idle_in_transaction_session_timeout")).as("others may wait for its locks")
                    .isEqualTo("5s");
            // Repeats a statement more often than the driver's threshold for server-side prepared statements.
            database.callDurably(e -> {
                TopicRepository topics = new TopicRepository(e);
                for (int i = 0; i < 20; i++) {
                    topics.add(new Topic(UUID.randomUUID(), poolMode + i, false, false));
                    e.flush();
                }
                return null;
            });
            assertThat(PgBouncerTest.<Long>queryValue(database, "select count(*) from pg_prepared_statements")).isZero();
        }
    }

    @SuppressWarnings("unchecked")
    private static <T> T queryValue(Database database, String query) {
        return database.callDurably(e -> (T) e.createNativeQuery(query).getSingleResult());
    }

    @Test
    void statementPoolingIsRejectedImmediatelyWithTheRemedy() throws Exception {
        try (PgBouncer statements = PgBouncer.startOrSkip(server.port(), "statement")) {
            assertRefused(statements.url(), server.user(), "set PgBouncer's pool_mode to transaction or session");
        }
    }

    /** Each of these errors is a rejection by the server, so retrying for half a minute would not change the result. */
    @Test
    void aPermanentErrorIsNotRetried() throws Exception {
        assertRefused(server.url() + "?options=-c%20no_such_setting=1", server.user(), "no_such_setting");
        assertRefused(pooler.url() + "?options=-c%20work_mem=1MB", server.user(), "unsupported startup parameter");
        assertRefused(pooler.url(), "nobody", "authentication failed");
        assertRefused(server.url().replace("/postgres", "/nowhere"), server.user(), "nowhere");
        assertRefused(server.url() + "?sslmode=require", server.user(), "SSL");
    }

    private static void assertRefused(String url, String user, String message) {
        List<String> waitMessages;
        try (DatabaseWaitLog log = new DatabaseWaitLog()) {
            assertThatThrownBy(() -> Database.open(DatabaseSettings.url(url, user, "")))
                .isInstanceOf(DatabaseException.class).hasMessageContaining(message);
            waitMessages = log.messages();
        }
        assertThat(waitMessages).isEmpty();
    }

    /** When a host boots, it starts the pooler and PostgreSQL in parallel, and the pooler accepts connections first. */
    @Test
    void anUnavailableDatabaseIsAwaitedBehindAPooler() throws Exception {
        try (PgBouncer early = PgBouncer.startOrSkip(server.port(), "session")) {
            server.stop();
            var opening = CompletableFuture.supplyAsync(() -> Database.open(DatabaseSettings.url(early.url(), server.user(), "")));
            early.awaitInLog("connect failed");
            server.restart();
            opening.get().close();
        }
    }
}
