package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;

@SecondTier
class PostgreSqlTest extends DatabaseContract {

    private static PostgreSql server;

    @BeforeAll
    static void startServer() throws Exception {
        server = PostgreSql.startOrSkip();
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    /** A host that boots starts both side by side. */
    @Test
    void oneThatIsNotThereYetIsWaitedFor() throws Exception {
        server.stop();
        try (DatabaseWaitLog log = new DatabaseWaitLog()) {
            CompletableFuture<Database> opening = CompletableFuture.supplyAsync(() -> Database.open(settings()));
            log.await();
            server.restart();
            opening.get().close();
        }
    }

    /** As three copies of one installation do. */
    @Test
    void serversThatStartAtOnceMakeTheSchemaOnce() throws Exception {
        for (int round = 0; round < 5; round++) {
            String schema = "fresh" + round;
            try (Database database = Database.open(settings())) {
                database.call(e -> e.createNativeQuery("create schema " + schema).executeUpdate());
            }
            DatabaseSettings empty = DatabaseSettings.url(server.url() + "?currentSchema=" + schema, server.user(), "");
            List<CompletableFuture<Database>> opening = IntStream.range(0, 6)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> Database.open(empty), task -> new Thread(task).start())).toList();
            for (CompletableFuture<Database> database : opening) {
                database.get().close();
            }
        }
    }

    /** Its process was stopped, say, and can't give back what it has locked. */
    @Test
    void oneThatHangsInATransactionDoesNotHoldUpOthers() throws Exception {
        CountDownLatch locked = new CountDownLatch(1);
        CountDownLatch hangs = new CountDownLatch(1);
        try (Database hanging = Database.open(settings()); Database other = Database.open(settings())) {
            CompletableFuture<Integer> hung = CompletableFuture.supplyAsync(() -> hanging.callDurably(entities -> {
                new ClusterRepository(entities).takeTurn(true);
                locked.countDown();
                awaitUninterrupted(hangs);
                return new MemberRepository(entities).newId();
            }));
            locked.await();
            CompletableFuture<Object> turn = CompletableFuture.supplyAsync(() -> other.callDurably(entities ->
                    new ClusterRepository(entities).takeTurn(true)));
            assertThat(turn).succeedsWithin(Duration.ofSeconds(30));
            hangs.countDown();
            assertThat(hung).as("what it goes on with when it is back").failsWithin(Duration.ofSeconds(30));
        }
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Topics are found beside the logs; these are nowhere else. */
    @Test
    void usersTokensAndTheAuditComeAlongFromH2(@TempDir Path dir) throws Exception {
        try (Database h2 = Database.open(DatabaseSettings.h2File(dir.resolve("milena"))); Database database = Database.open(settings())) {
            database.call(e -> e.createQuery("delete from AccessToken").executeUpdate());
            database.call(e -> e.createQuery("delete from ConsoleUser").executeUpdate());
            h2.call(e -> {
                AccessRepository access = new AccessRepository(e);
                ConsoleUser user = access.findOrCreateUser("anna");
                user.setPermissions("READER", List.of("orders."), List.of("a", "b"));
                user.setLogin(false, "hash", 7);
                e.flush();
                access.add(new AccessToken(new AccessToken.Key("anna", "ci"), "1".repeat(64), 1, 2L, 3L));
                access.append(IntStream.range(0, 2500).mapToObj(i -> new AuditEntry(i, new AuditEntry.Author("anna", "", "rest", "CreateTopics"),
                    new AuditEntry.Change("topic " + i, null, "after", "done", "topic " + i, null))).toList());
                return null;
            });
            assertThat(AccessDataCopier.isNeeded(database)).isTrue();
            assertThat(AccessDataCopier.copy(h2, database)).isEqualTo(1);
            assertThat(AccessDataCopier.isNeeded(database)).isFalse();
            assertThat(database.<List<ConsoleUser>>call(e -> new AccessRepository(e).users())).singleElement()
                .usingRecursiveComparison().ignoringFields("version")
                .isEqualTo(h2.<ConsoleUser>call(e -> new AccessRepository(e).findOrCreateUser("anna")));
            assertThat(database.<List<AccessToken>>call(e -> new AccessRepository(e).tokens())).singleElement().usingRecursiveComparison()
                .isEqualTo(h2.<List<AccessToken>>call(e -> new AccessRepository(e).tokens()).get(0));
            List<AuditEntry> audit = database.call(e -> new AccessRepository(e).searchAudit("", 0, Long.MAX_VALUE, Long.MAX_VALUE, 3000));
            assertThat(audit).extracting(AuditEntry::getChangedAt).hasSize(2500).isSortedAccordingTo(Comparator.reverseOrder());
            assertThat(audit.get(0).getChange().after()).isEqualTo("after");
        }
    }

    @Override
    DatabaseSettings settings() {
        return DatabaseSettings.url(server.url(), server.user(), "");
    }
}
