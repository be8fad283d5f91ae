package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.AccessControl;
import org.milena.broker.api.access.Role;
import org.milena.broker.cluster.Member;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.PreviousState;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.metadata.SharedStoreContract;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.time.BrokerClock;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseException;
import org.milena.persistence.DatabaseSettings;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;

/** Runs the shared store contract on PostgreSQL, the database that brokers share in production. */
@SecondTier
class PostgreSqlSharedStoreTest extends SharedStoreContract {

    private static PostgreSql server;
    /** Two instances, which stand in for two broker processes. */
    private static final List<Database> DATABASES = new ArrayList<>();
    private static int accesses;

    @BeforeAll
    static void startServer() throws Exception {
        server = PostgreSql.startOrSkip();
        DatabaseSettings settings = DatabaseSettings.url(server.url(), server.user(), "");
        try (Database database = Database.open(settings)) {
            // Forces sequential scans, which PostgreSQL chooses for a small table once it has statistics. Rows are then returned in update order.
            for (String plannerOption : List.of("enable_indexscan", "enable_bitmapscan")) {
                database.call(e -> e.createNativeQuery("alter role " + server.user() + " set " + plannerOption + " = off").executeUpdate());
            }
        }
        for (int i = 0; i < 2; i++) {
            DATABASES.add(Database.open(settings));
        }
    }

    @AfterAll
    static void stopServer() throws Exception {
        DATABASES.forEach(Database::close);
        DATABASES.clear();
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected StoreConnection connect() {
        Database database = DATABASES.get(accesses++ % DATABASES.size());
        return new StoreConnection(new DatabaseMetadataStore(database), new DatabaseMemberStore(database));
    }

    @Test
    void aReaderBehindTheRetainedChangesGetsAFullSnapshot() {
        StoreConnection access = connect();
        assertThat(access.members().shared()).isTrue();
        TopicRow topic = new TopicRow(Uuid.randomUuid(), "before", false, false, List.of(), Map.of());
        access.metadata().createTopic(topic);
        long lastSeen = access.metadata().changesSince(0).changes();
        access.metadata().alterConfigs("group", "g", Map.of("consumer.session.timeout.ms", "50000"));
        access.metadata().releaseConfigs(topic.id());
        assertThat(access.metadata().changesSince(lastSeen).whole()).isFalse();
        DATABASES.get(0).call(e -> e.createNativeQuery("delete from milena_change where id <= " + (lastSeen + 1)).executeUpdate());
        assertThat(access.metadata().changesSince(lastSeen)).isEqualTo(access.metadata().changesSince(0));
        assertThat(access.metadata().changesSince(lastSeen + 1).whole()).isFalse();
    }

    @Test
    void onlyOneOfTwoStartingBrokersCreatesTheAdminAndLogsThePassword(@TempDir Path dir) throws Exception {
        try (Logged log = new Logged("org.milena.broker.access.AdministratorPassword");
             AccessControl first = accessControl(dir.resolve("first"), 0);
             AccessControl second = accessControl(dir.resolve("second"), 1)) {
            first.start();
            second.start();
            assertThat(log.messages()).hasSize(2).first().asString().contains("Log in as admin with the password ");
            assertThat(log.messages().get(1)).isEqualTo("Another broker of the cluster has just created the console user admin; see its log for the "
                    + "password. If the password is lost, create the file " + dir.resolve("second/reset-admin-password") + " to generate a new one");
            assertThat(dir.resolve("second")).isEmptyDirectory();
            String password = Files.readString(dir.resolve("first/admin-password")).strip();
            for (AccessControl access : List.of(first, second)) {
                assertThat(access.users().login("admin", password, "192.0.2.1").role()).isEqualTo(Role.ADMINISTRATOR);
            }
        }
    }

    private static AccessControl accessControl(Path directory, int database) throws IOException {
        return new AccessControl(new DatabaseAccessStore(DATABASES.get(database)),
                BrokerConfig.of(Map.of("milena.data.dir", Files.createDirectories(directory).toString())), BrokerClock.SYSTEM, Thread::new,
                PreviousState.UNKNOWN, "/milena/", new RegisteredBrokers(0),
                EmbeddedBroker.PASSWORD_ITERATIONS);
    }

    @Test
    void heartbeatsResumeAfterADatabaseRestart() throws Exception {
        StoreConnection access = connect();
        long incarnation = access.metadata().newIncarnation(50, 0);
        access.members().register(new Member(50, incarnation, 0, Member.State.ACTIVE, List.of(), null, LEVEL));
        access.members().heartbeat(50, incarnation);
        server.restart();
        access.members().heartbeat(50, incarnation);
        server.stop();
        assertThatThrownBy(() -> access.members().heartbeat(50, incarnation)).isInstanceOf(DatabaseException.class);
        server.restart();
        assertThat(access.members().heartbeat(50, incarnation).members()).extracting(Member::id).contains(50);
    }
}
