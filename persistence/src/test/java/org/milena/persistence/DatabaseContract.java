package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What every database must do; each test works on topics of its own. */
abstract class DatabaseContract {

    abstract DatabaseSettings settings() throws Exception;

    private static <T> List<T> found(Database database, java.util.function.Function<EntityManager, List<T>> query) {
        return database.call(query);
    }

    @Test
    void keepsTopicsPartitionsAndConfigsAcrossRestarts() throws Exception {
        UUID id = UUID.randomUUID();
        String name = "orders-" + id;
        String longValue = "x".repeat(100_000);
        try (Database database = Database.open(settings())) {
            database.call(entities -> {
                TopicRepository topics = new TopicRepository(entities);
                topics.add(new Topic(id, name, false, true));
                entities.flush();
                topics.add(new Partition(id, 0, 1, 7, List.of(1, 2), List.of(1)));
                topics.add(new Partition(id, 1, -1, 0, List.of(2), List.of()));
                new ConfigRepository(entities).alter("topic", name, Map.of("retention.ms", "-1", "long", longValue));
                return null;
            });
        }
        try (Database database = Database.open(settings())) {
            assertThat(found(database, e -> new TopicRepository(e).topics())).filteredOn(t -> t.getId().equals(id)).singleElement()
                .satisfies(t -> assertThat(t.isConfigsHeld()).isTrue());
            List<PartitionTable.State> partitions = found(database, e -> new PartitionTable(e).ofTopics(List.of(id)));
            assertThat(partitions).extracting(PartitionTable.State::leader).containsExactly(1, -1);
            assertThat(partitions).extracting(state -> state.isr().members()).containsExactly(List.of(1), List.of());
            assertThat(partitions.get(0).replicas().all()).containsExactly(1, 2);
            assertThat(found(database, e -> new ConfigRepository(e).configs())).filteredOn(c -> c.getId().name().equals(name))
                .extracting(Config::getValue).containsExactlyInAnyOrder("-1", longValue);
        }
    }

    @Test
    void aFailedTransactionLeavesNothing() throws Exception {
        String name = "half-" + UUID.randomUUID();
        try (Database database = Database.open(settings())) {
            assertThatThrownBy(() -> database.call(entities -> {
                new TopicRepository(entities).add(new Topic(UUID.randomUUID(), name, false, false));
                entities.flush();
                throw new IllegalStateException("on purpose");
            })).hasMessage("on purpose");
            assertThat(found(database, e -> new TopicRepository(e).topics())).noneMatch(t -> t.getName().equals(name));
        }
    }

    @Test
    void aNameIsTakenOnce() throws Exception {
        String name = "once-" + UUID.randomUUID();
        try (Database database = Database.open(settings())) {
            database.call(e -> add(e, name));
            assertThatThrownBy(() -> database.call(e -> add(e, name))).isInstanceOf(PersistenceException.class);
        }
    }

    private static Object add(EntityManager entities, String name) {
        new TopicRepository(entities).add(new Topic(UUID.randomUUID(), name, false, false));
        return null;
    }

    @Test
    void theClusterIdStaysTheFirst() throws Exception {
        try (Database database = Database.open(settings())) {
            String first = database.callDurably(e -> new ClusterRepository(e).clusterId(() -> "first"));
            assertThat(database.<String>callDurably(e -> new ClusterRepository(e).clusterId(() -> "second"))).isEqualTo(first);
        }
    }

    /** No broker of a new cluster meets a key that another has just inserted: the server would log that as an error. */
    @Test
    void thoseThatBeginTogetherDoNotFail() throws Exception {
        int brokers = 4;
        ExecutorService executor = Executors.newFixedThreadPool(brokers);
        try (Database database = Database.open(settings())) {
            for (int round = 0; round < 10; round++) {
                database.call(e -> e.createQuery("delete from Counter c where c.name in ('producer-id', 'audit')").executeUpdate());
                database.call(e -> e.createQuery("delete from AuditEntry").executeUpdate());
                database.call(e -> e.createQuery("delete from Cluster").executeUpdate());
                CyclicBarrier together = new CyclicBarrier(brokers);
                Callable<String> begin = () -> {
                    together.await();
                    database.call(e -> {
                        new AccessRepository(e).append(List.of()); // creates the audit counter
                        return null;
                    });
                    together.await();
                    String id = database.callDurably(e -> new ClusterRepository(e).clusterId(() -> UUID.randomUUID().toString()));
                    return database.<Long>callDurably(e -> new ClusterRepository(e).takeProducerIds(0, 10)) + " " + id;
                };
                Set<String> ids = new HashSet<>();
                for (Future<String> begun : executor.invokeAll(Collections.nCopies(brokers, begin), 60, TimeUnit.SECONDS)) {
                    ids.add(begun.get());
                }
                assertThat(ids).as("blocks of producer ids").hasSize(brokers);
                assertThat(ids).extracting(id -> id.split(" ")[1]).as("the cluster's id").containsOnly(ids.iterator().next().split(" ")[1]);
            }
        } finally {
            executor.shutdownNow();
        }
    }

    /** Two brokers that want producer ids at the same time: whoever loses the race is told, and nobody gets the other's. */
    @Test
    void noNumberIsHandedOutTwice() throws Exception {
        Set<Long> firsts = new ConcurrentSkipListSet<>();
        int threads = 4;
        int rounds = 10;
        try (Database database = Database.open(settings())) {
            long before = database.callDurably(e -> new ClusterRepository(e).takeProducerIds(1_000, 10));
            assertThat(before).isGreaterThan(1_000);
            ExecutorService executor = Executors.newFixedThreadPool(threads);
            for (int i = 0; i < threads; i++) {
                executor.execute(() -> {
                    for (int got = 0; got < rounds;) {
                        try {
                            firsts.add(database.callDurably(e -> new ClusterRepository(e).takeProducerIds(0, 10)));
                            got++;
                        } catch (PersistenceException lostTheRace) {
                            continue;
                        }
                    }
                });
            }
            executor.shutdown();
            assertThat(executor.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
            assertThat(firsts).hasSize(threads * rounds).allMatch(first -> first >= before + 10 && (first - before) % 10 == 0);
        }
    }

    @Test
    void everyStartHasALargerNumber() throws Exception {
        try (Database database = Database.open(settings())) {
            long first = database.callDurably(e -> new ClusterRepository(e).newIncarnation(1, 0));
            assertThat(database.<Long>callDurably(e -> new ClusterRepository(e).newIncarnation(2, 0))).isGreaterThan(first);
        }
        try (Database database = Database.open(settings())) {
            long second = database.callDurably(e -> new ClusterRepository(e).newIncarnation(1, 0));
            assertThat(database.<Long>callDurably(e -> new ClusterRepository(e).newIncarnation(1, 0))).isEqualTo(second + 1);
            assertThat(database.<Long>callDurably(e -> new ClusterRepository(e).newIncarnation(1, second + 10))).isEqualTo(second + 11);
            assertThat(database.<Long>call(e -> new ClusterRepository(e).lastIncarnation())).isEqualTo(second + 11);
        }
    }

    @Test
    void keepsUsersAndTokensUntilTheyAreDeleted() throws Exception {
        String anna = "anna-" + UUID.randomUUID();
        AccessToken.Key first = new AccessToken.Key(anna, "first");
        AccessToken.Key second = new AccessToken.Key(anna, "second");
        try (Database database = Database.open(settings())) {
            database.call(e -> {
                AccessRepository access = new AccessRepository(e);
                ConsoleUser user = access.findOrCreateUser(anna);
                user.setPermissions("OPERATOR", List.of("orders.", "bills,"), List.of());
                user.setLogin(false, "hash", 7);
                e.flush();
                access.add(new AccessToken(first, "1".repeat(64), 1, null, null));
                access.add(new AccessToken(second, "2".repeat(64), 2, 9L, null));
                return null;
            });
            database.call(e -> {
                AccessRepository access = new AccessRepository(e);
                access.deleteToken(first);
                access.recordTokenUse(first, 4);
                access.recordTokenUse(second, 5);
                return null;
            });
        }
        try (Database database = Database.open(settings())) {
            assertThat(found(database, e -> new AccessRepository(e).users())).filteredOn(user -> user.getName().equals(anna)).singleElement()
                .satisfies(user -> {
                    assertThat(user.getRole()).isEqualTo("OPERATOR");
                    assertThat(user.getTopics()).containsExactly("orders.", "bills,");
                    assertThat(user.getGroups()).isEmpty();
                    assertThat(user.getPassword()).isEqualTo("hash");
                    assertThat(user.getPasswordChangedAt()).isEqualTo(7);
                });
            assertThat(found(database, e -> new AccessRepository(e).tokens())).filteredOn(token -> token.getKey().user().equals(anna)).singleElement()
                .satisfies(token -> {
                    assertThat(token.getKey()).isEqualTo(second);
                    assertThat(token.getExpiresAt()).isEqualTo(9);
                    assertThat(token.getUsedAt()).isEqualTo(5);
                });
            database.call(e -> {
                new AccessRepository(e).deleteUser(anna);
                return null;
            });
            assertThat(found(database, e -> new AccessRepository(e).users())).noneMatch(user -> user.getName().equals(anna));
            assertThat(found(database, e -> new AccessRepository(e).tokens())).noneMatch(token -> token.getKey().user().equals(anna));
        }
    }

    private static void audit(Database database, String user, long at, String... subjects) {
        database.call(e -> {
            new AccessRepository(e).append(Stream.of(subjects).map(subject -> new AuditEntry(at,
                new AuditEntry.Author(user, "192.0.2.1", "console", "DeleteTopics"),
                new AuditEntry.Change(subject, "before", null, "done", subject, null))).toList());
            return null;
        });
    }

    private static List<String> subjects(Database database, String text, long from, long until, long before, int limit) {
        return found(database, e -> new AccessRepository(e).searchAudit(text, from, until, before, limit)).stream()
            .map(entry -> entry.getChange().subject()).toList();
    }

    @Test
    void theAuditIsSearchedReadOnAndForgotten() throws Exception {
        long most = Long.MAX_VALUE;
        try (Database database = Database.open(settings())) {
            audit(database, "Anna", 10, "a%b", "axb");
            audit(database, "Bob", 20, "c_d", "Cxd");
            assertThat(subjects(database, "", 0, most, most, 3)).containsExactly("Cxd", "c_d", "axb");
            long third = found(database, e -> new AccessRepository(e).searchAudit("", 0, most, most, 2)).get(1).getId();
            assertThat(subjects(database, "", 0, most, third, 10)).containsExactly("axb", "a%b");
            assertThat(subjects(database, "%", 0, most, most, 10)).containsExactly("a%b");
            assertThat(subjects(database, "C_", 0, most, most, 10)).containsExactly("c_d");
            assertThat(subjects(database, "aNNa", 0, most, most, 10)).containsExactly("axb", "a%b");
            assertThat(subjects(database, "topics", 11, 20, most, 10)).containsExactly("Cxd", "c_d");
            database.call(e -> {
                new AccessRepository(e).pruneAudit(0, 3);
                return null;
            });
            assertThat(subjects(database, "", 0, most, most, 10)).containsExactly("Cxd", "c_d", "axb");
            database.call(e -> {
                new AccessRepository(e).pruneAudit(20, 100);
                return null;
            });
            assertThat(subjects(database, "", 0, most, most, 10)).containsExactly("Cxd", "c_d");
            database.call(e -> {
                new AccessRepository(e).pruneAudit(most, 100);
                return null;
            });
            audit(database, "Anna", 30, "later");
            assertThat(found(database, e -> new AccessRepository(e).searchAudit("", 0, most, most, 10))).singleElement()
                .satisfies(entry -> assertThat(entry.getId()).as("no id is given twice").isGreaterThan(third + 1));
            audit(database, "Anna", 0, "end");
            database.call(e -> {
                new AccessRepository(e).pruneAudit(most, 100);
                return null;
            });
        }
    }

    @Test
    void closingReleasesTheDrivers() throws Exception {
        Database.open(settings()).close();
        assertThat(java.util.Collections.list(java.sql.DriverManager.getDrivers())).extracting(d -> d.getClass().getName())
            .noneMatch(name -> name.startsWith("org.h2.") || name.startsWith("org.postgresql."));
    }
}
