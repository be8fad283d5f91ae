package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.PersistenceException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.CheapJvm;
import org.milena.testing.SecondTier;

class H2Test extends DatabaseContract {

    @TempDir
    Path dir;

    @Override
    DatabaseSettings settings() {
        return DatabaseSettings.h2File(dir.resolve("milena"));
    }

    /** Of 300 transactions, the last of which handed out producer ids, a process that was halted at once has lost none. */
    @Test
    void aDamagedFileIsSaidWithAWayOut() throws Exception {
        Files.write(dir.resolve("broken.mv.db"), new byte[20_000]);
        assertThatThrownBy(() -> Database.open(DatabaseSettings.h2File(dir.resolve("broken"))))
                .hasMessageContaining("Move the file away");
    }

    @Test
    @SecondTier
    void whatWasCommittedSurvivesAHaltedProcess() throws Exception {
        Process process = crash(300);
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.exitValue()).as(said).isEqualTo(9);
        long handedOut = Long.parseLong(said.strip().lines().reduce((a, b) -> b).orElseThrow());
        try (Database database = Database.open(settings())) {
            assertThat(database.<Integer>call(e -> new TopicRepository(e).topics().size())).isEqualTo(300);
            assertThat(database.<Long>callDurably(e -> new ClusterRepository(e).takeProducerIds(0, 1))).isEqualTo(handedOut + 1000);
        }
    }

    private Process crash(int topics) throws Exception {
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return new ProcessBuilder(CheapJvm.command("-cp", path, Crash.class.getName(),
            dir.resolve("milena").toString(), String.valueOf(topics))).start();
    }

    @Test
    void aDurableCallSyncsTheFile() {
        CountingFile.register();
        try (Database database = Database.open(DatabaseSettings.url("jdbc:h2:counting:" + dir.resolve("counted"), "milena", ""))) {
            int before = CountingFile.SYNCS.get();
            database.callDurably(e -> new ClusterRepository(e).newIncarnation(1, 0));
            assertThat(CountingFile.SYNCS.get()).isGreaterThan(before);
        }
    }

    @Test
    void afterAFullDiskItGoesOnAsSoonAsThereIsSpace() throws Exception {
        CountingFile.register();
        try (Database database = Database.open(DatabaseSettings.url("jdbc:h2:counting:" + dir.resolve("full"), "milena", ""))) {
            add(database, "before");
            runFull(database);
            add(database, "after");
            assertThat(names(database)).containsExactlyInAnyOrder("before", "after");
            try (FileChannel file = FileChannel.open(dir.resolve("full.mv.db"), StandardOpenOption.WRITE)) {
                assertThatThrownBy(file::tryLock).as("between two calls it is ours as before").isInstanceOf(OverlappingFileLockException.class);
            }
        }
    }

    @Test
    void aTransactionThatAFullDiskInterruptsFailsAndNoLaterOne() {
        CountingFile.register();
        try (Database database = Database.open(DatabaseSettings.url("jdbc:h2:counting:" + dir.resolve("full"), "milena", ""))) {
            assertThatThrownBy(() -> database.call(interrupted -> {
                runFull(database);
                add(database, "meanwhile");
                return new TopicRepository(interrupted).topics();
            })).isInstanceOf(PersistenceException.class);
            add(database, "after");
            assertThat(names(database)).containsExactlyInAnyOrder("meanwhile", "after");
        }
    }

    private static void runFull(Database database) {
        CountingFile.full = true;
        try {
            assertThatThrownBy(() -> add(database, "refused")).hasStackTraceContaining("No space left on device");
        } finally {
            CountingFile.full = false;
        }
    }

    private static void add(Database database, String name) {
        database.callDurably(entities -> {
            new TopicRepository(entities).add(new Topic(UUID.randomUUID(), name, false, false));
            return null;
        });
    }

    private static List<String> names(Database database) {
        return database.call(entities -> new TopicRepository(entities).topics().stream().map(Topic::getName).toList());
    }

    @Test
    @SecondTier
    void aSecondBrokerOnTheSameFileIsToldSo() throws Exception {
        try (Database database = Database.open(settings())) {
            database.ping();
            Process other = crash(1);
            assertThat(other.waitFor(120, TimeUnit.SECONDS)).isTrue();
            assertThat(new String(other.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("The metadata database (jdbc:h2:file:" + dir.resolve("milena") + ") can't be opened: ")
                .contains("The file is locked");
            assertThat(other.exitValue()).isEqualTo(1);
        }
    }

    @Test
    void closingReleasesTheFileAndEveryThread() throws Exception {
        try (Database database = Database.open(settings())) {
            database.ping();
        }
        // Another process may take it: the lock is the operating system's.
        Process process = crash(1);
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isEqualTo(9);
        assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
            .noneMatch(name -> name.startsWith("H2") || name.startsWith("MVStore") || name.contains("h2"));
    }

    /** The first release had its history of migrations in another table. */
    @ParameterizedTest
    @ValueSource(strings = {"delete from \"milena_migration\" where \"version\" > '1'", "drop table \"milena_migration\""})
    void aDatabaseOfAnEarlierVersionIsBroughtUpToDateAndKeepsItsTopics(String toEarlierHistory) throws Exception {
        UUID id = UUID.randomUUID();
        try (Database database = Database.open(settings())) {
            database.call(e -> {
                new TopicRepository(e).add(new Topic(id, "t", false, false));
                return null;
            });
            database.call(e -> {
                e.createNativeQuery("update \"milena_migration\" set \"checksum\" = 1").executeUpdate(); // the scripts' text may change
                List.of("milena_deleted_topic", "milena_token", "milena_credential", "milena_identity", "milena_secret", "milena_user",
                        "milena_audit", "milena_controller", "milena_change", "milena_member")
                    .forEach(table -> e.createNativeQuery("drop table " + table).executeUpdate());
                return e.createNativeQuery(toEarlierHistory).executeUpdate();
            });
        }
        try (Database database = Database.open(settings())) {
            database.call(e -> {
                TopicRepository topics = new TopicRepository(e);
                topics.delete(topics.topic(id).orElseThrow());
                return null;
            });
            assertThat(database.<List<DeletedTopic>>call(e -> new TopicRepository(e).deleted())).singleElement()
                .satisfies(deleted -> assertThat(deleted.getName()).isEqualTo("t"));
        }
    }

    /** H2 commits each statement of a migration by itself. */
    @Test
    @SecondTier
    void whereverAFirstStartIsKilledTheNextOneHasTheWholeSchema() throws Exception {
        CountingFile.register();
        List<?> whole;
        try (Database database = Database.open(settings())) {
            whole = schema(database);
        }
        boolean killed = true;
        for (int writes = 1; killed; writes++) {
            killed = killed(writes);
            Files.copy(dir.resolve("killed-" + writes + ".mv.db"), dir.resolve("left-" + writes + ".mv.db"));
            try (Database database = Database.open(DatabaseSettings.h2File(dir.resolve("left-" + writes)))) {
                assertThat(schema(database)).as("killed after %d writes", writes).isEqualTo(whole);
            }
        }
    }

    private boolean killed(int writes) {
        CountingFile.ROOM.set(writes);
        try (Database database = Database.open(DatabaseSettings.url("jdbc:h2:counting:" + dir.resolve("killed-" + writes), "milena", ""))) {
            return CountingFile.ROOM.get() < 0;
        } catch (DatabaseException e) {
            return true;
        } finally {
            CountingFile.ROOM.set(Integer.MAX_VALUE);
        }
    }

    private static List<?> schema(Database database) {
        return database.call(entities -> entities.createNativeQuery("select table_name || ' ' || constraint_type || ' ' || count(*) "
            + "from information_schema.table_constraints group by table_name, constraint_type order by 1", String.class).getResultList());
    }

    @Test
    void aDirectoryThatCantBeIsNamed() {
        assertThatThrownBy(() -> Database.open(DatabaseSettings.h2File(Path.of("/proc/nowhere/m")))).isInstanceOf(DatabaseException.class)
            .hasMessageStartingWith("The metadata database (jdbc:h2:file:/proc/nowhere/m) can't be opened: ");
    }
}
