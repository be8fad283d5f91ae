package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.AccessStore.Binding;
import org.milena.broker.access.AccessStore.StoredToken;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.OidcIdentity;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Token;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.persistence.AccessRepository;
import org.milena.persistence.Database;
import org.milena.persistence.UserCredential;

/** Tests storing users, tokens and audit entries in the database, and migrating users to another database. */
class DatabaseAccessStoreTest {

    private static final StoredUser ANNA = new StoredUser(new User("anna", Role.OPERATOR, List.of("a", "b"), List.of("g"), false), "hash",
        Instant.ofEpochMilli(7));
    private static final Token TOKEN = new Token("ci", Instant.ofEpochMilli(1), null, null);
    private static final Entry ENTRY = new Entry(1, Instant.ofEpochMilli(3), "anna", "192.0.2.1", "rest", "DeleteTopics", "t", "before", null,
            "done");

    @TempDir
    Path server;

    private Settings settings(Map<String, String> properties) {
        return new Settings(new Settings.PlainSource(properties::get, name -> null), Optional.of(server));
    }

    @Test
    void usersTokensAndAuditEntriesRoundTrip() {
        try (Database database = Database.open(settings(Map.of()).database())) {
            DatabaseAccessStore store = new DatabaseAccessStore(database);
            store.save(new StoredUser(new User("anna", Role.VIEWER, List.of(), List.of(), true), null, Instant.EPOCH));
            store.save(ANNA);
            assertThat(store.users()).containsExactly(ANNA);
            store.addToken(new StoredToken("anna", "1234", TOKEN));
            store.recordTokenUse("anna", "ci", Instant.ofEpochMilli(2));
            assertThat(store.tokens()).containsExactly(new StoredToken("anna", "1234", new Token("ci", TOKEN.createdAt(), null,
                    Instant.ofEpochMilli(2))));
            AuditedChange change = new AuditedChange(ENTRY, "t", "g");
            store.appendAudit(List.of(change, change));
            assertThat(store.latestAuditEntries(1)).extracting(AuditedChange::topic, AuditedChange::group)
                    .containsExactly(org.assertj.core.groups.Tuple.tuple("t", "g"));
            assertThat(store.searchAudit(new Query("DELETE", Instant.ofEpochMilli(3), null, 2, 10))).containsExactly(ENTRY);
            assertThat(store.searchAudit(new Query("", null, Instant.ofEpochMilli(2), Long.MAX_VALUE, 10))).isEmpty();
            store.pruneAudit(Instant.EPOCH, 1);
            assertThat(store.latestAuditEntries(10)).hasSize(1);
            store.deleteUser("anna");
            assertThat(store.users()).isEmpty();
            assertThat(store.tokens()).isEmpty();
        }
    }

    @Test
    void aKafkaUserIsStoredAndMigratedToAnotherDatabase() {
        String name = "CN=김,O=a:b" + "x".repeat(500);
        StoredUser user = new StoredUser(new User(name, Role.NONE, List.of(), List.of(), false), null, Instant.EPOCH, 42, true, "keys");
        StoredToken token = new StoredToken(name, "1234", TOKEN);
        Settings own = settings(Map.of());
        try (Database database = Database.open(own.database())) {
            DatabaseAccessStore store = new DatabaseAccessStore(database);
            store.save(user);
            store.addToken(token);
            assertThat(store.userChangeCount()).isEqualTo(2);
            assertThat(store.getOrCreateSecret("key", "first")).isEqualTo("first");
            List.of("job/a", "job/b").forEach(job -> store.updateSecret(job, none -> "1"));
            store.updateSecret("job/a", stored -> stored + "2");
            store.updateSecret("job/b", stored -> null);
        }
        Settings other = settings(Map.of("milena.datasource.url", "jdbc:h2:file:" + server.resolve("other")));
        try (Database database = Database.open(other.database())) {
            UserMigration.copyIfNeeded(other.ownDatabase(), other.ownDatabaseFile(), database);
            DatabaseAccessStore store = new DatabaseAccessStore(database);
            assertThat(store.users()).containsExactly(user);
            assertThat(store.tokens()).containsExactly(token);
            assertThat(store.getOrCreateSecret("key", "second")).isEqualTo("first");
            assertThat(store.secrets("job/")).isEqualTo(Map.of("job/a", "12"));
            store.deleteUser(name);
            assertThat(database.<List<UserCredential>>call(entities -> new AccessRepository(entities).credentials())).as("by cascade").isEmpty();
        }
    }

    private static StoredUser userWithBinding(String name, Binding binding) {
        return new StoredUser(new User(name, Role.READER, List.of(), List.of(), true), null, Instant.EPOCH, 42, false, null, binding);
    }

    @Test
    void anOidcIdentityIsUniqueAndMigratedToAnotherDatabase() {
        Binding binding = new Binding(new OidcIdentity("https://id.example", "김".repeat(2000)), Role.VIEWER);
        Settings other = settings(Map.of("milena.datasource.url", "jdbc:h2:file:" + server.resolve("other")));
        try (Database database = Database.open(other.ownDatabase())) {
            new DatabaseAccessStore(database).save(userWithBinding("urn:kim", binding));
        }
        try (Database database = Database.open(other.database())) {
            UserMigration.copyIfNeeded(other.ownDatabase(), other.ownDatabaseFile(), database);
            DatabaseAccessStore store = new DatabaseAccessStore(database);
            assertThatThrownBy(() -> store.save(userWithBinding("sam", binding))).hasStackTraceContaining("Unique index");
            assertThat(store.users()).containsExactly(userWithBinding("urn:kim", binding));
            store.save(userWithBinding("urn:kim", null));
            store.save(userWithBinding("sam", binding));
            store.deleteUser("sam");
            store.save(userWithBinding("lee", binding));
            assertThat(store.users()).containsExactlyInAnyOrder(userWithBinding("urn:kim", null), userWithBinding("lee", binding));
        }
    }

    @Test
    void usersAreMigratedToAnotherDatabaseOnlyOnce() {
        Settings own = settings(Map.of());
        try (Database database = Database.open(own.database())) {
            new DatabaseAccessStore(database).save(ANNA);
        }
        Settings other = settings(Map.of("milena.datasource.url", "jdbc:h2:file:" + server.resolve("other")));
        for (int starts = 0; starts < 2; starts++) {
            try (Database database = Database.open(other.database())) {
                UserMigration.copyIfNeeded(other.ownDatabase(), other.ownDatabaseFile(), database);
                DatabaseAccessStore store = new DatabaseAccessStore(database);
                assertThat(store.users()).extracting(user -> user.user().name()).containsExactly(starts == 0 ? "anna" : "bob");
                store.save(new StoredUser(new User("bob", Role.VIEWER, List.of(), List.of(), false), null, Instant.EPOCH));
                store.deleteUser("anna");
            }
        }
    }

    @Test
    void theConsolePathFollowsTheConfiguredContextRoot() {
        assertThat(settings(Map.of()).consolePath()).isEqualTo("/milena/");
        assertThat(settings(Map.of("milena.web.context.root", "events")).consolePath()).isEqualTo("/events/");
    }
}
