package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.AccessControl;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.handler.audit.PreviousState;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;
import org.postgresql.Driver;

/** No text in any column keeps an audit entry, or those behind it, out of a real database. */
@SecondTier
class AuditInputTest {

    private static final Caller ADMIN = new Caller("admin", Caller.Origin.REST, null);

    @TempDir
    Path directory;

    @Test
    void h2StoresAnyText() {
        storesAnyText(DatabaseSettings.h2File(directory.resolve("milena")));
    }

    @Test
    void postgreSqlStoresAnyTextInAnyEncoding() throws Exception {
        try (PostgreSql server = PostgreSql.startOrSkip()) {
            storesAnyText(DatabaseSettings.url(server.url(), server.user(), ""));
            escapesWhatTheEncodingLacks(createLatin1(server));
        }
    }

    private static DatabaseSettings createLatin1(PostgreSql server) throws SQLException {
        try (Connection connection = new Driver().connect(server.url() + "?user=" + server.user(), new Properties());
             Statement statement = connection.createStatement()) {
            statement.execute("create database latin encoding 'LATIN1' template template0");
        }
        return DatabaseSettings.url("jdbc:postgresql://127.0.0.1:" + server.port() + "/latin", server.user(), "");
    }

    private static void storesAnyText(DatabaseSettings settings) {
        try (Database database = Database.open(settings)) {
            DatabaseAccessStore store = new DatabaseAccessStore(database);
            store.appendAudit(List.of(everywhere("ä\0ö"), everywhere("ä\ud800ö\udc00"), everywhere("😀".repeat(500_001)),
                    everywhere("\0".repeat(999)),
                everywhere(null)));
            assertThat(store.latestAuditEntries(10)).extracting(AuditedChange::topic).containsExactly(null, "\\u0000".repeat(166) + "\\...",
                "😀".repeat(498) + "...", "ä\\ud800ö\\udc00", "ä\\u0000ö");
            assertThat(store.searchAudit(search("ä\0"))).extracting(Entry::subject).containsExactly("ä\\u0000ö");
        }
    }

    private void escapesWhatTheEncodingLacks(DatabaseSettings settings) throws InterruptedException {
        try (Database database = Database.open(settings)) {
            DatabaseAccessStore store = new DatabaseAccessStore(database);
            store.save(new StoredUser(new User("admin", Role.ADMINISTRATOR, List.of(), List.of(), false), null, Instant.EPOCH));
            try (AccessControl access = new AccessControl(store, BrokerConfig.of(Map.of("milena.data.dir", directory.toString())),
                BrokerClock.SYSTEM, Thread::new, PreviousState.UNKNOWN, "/milena/", new RegisteredBrokers(0),
                EmbeddedBroker.PASSWORD_ITERATIONS)) {
                access.start();
                List.of("Köln", "서울", "Zürich").forEach(name -> access.audit().record(ADMIN, "CreateUser", name, null, null, "done"));
                assertThat(access.trail().search(ADMIN, search(""))).extracting(Entry::subject).containsExactly("Zürich", "\\uc11c\\uc6b8", "Köln");
            }
        }
    }

    private static Query search(String text) {
        return new Query(text, null, null, Long.MAX_VALUE, 10);
    }

    private static AuditedChange everywhere(String text) {
        return new AuditedChange(new Entry(0, Instant.EPOCH, text, text, text, text, text, text, text, text), text, text);
    }
}
