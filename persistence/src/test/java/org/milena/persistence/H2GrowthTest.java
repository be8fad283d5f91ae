package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/** Tests a burst of changes to an H2 file: the cost of a change must not grow with earlier ones, and space is reused only where that is safe. */
@SecondTier
class H2GrowthTest {

    private static final int CHANGES = 300;

    @TempDir
    Path dir;

    private static void addTopic(Database database, int number) {
        database.callDurably(entities -> {
            new TopicRepository(entities).add(new Topic(UUID.randomUUID(), "t" + number, false, false));
            return null;
        });
    }

    private static int session(Database database) {
        return database.call(entities -> (Integer) entities.createNativeQuery("select session_id()", Integer.class).getSingleResult());
    }

    @Test
    void aBurstOfChangesReusesTheConnectionAndKeepsTheFileSmall() throws Exception {
        try (Database database = Database.open(DatabaseSettings.h2File(dir.resolve("m")))) {
            addTopic(database, 0);
            int session = session(database);
            for (int i = 1; i < CHANGES; i++) {
                addTopic(database, i);
            }
            assertThat(session(database)).as("a new connection would have a new session id").isEqualTo(session);
            assertThat(Files.size(dir.resolve("m.mv.db"))).as("bytes for %d topics", CHANGES).isLessThan(3 << 19);
        }
    }

    /** A power cut during a change: the path for the resulting database file, and the number of topics committed before the cut. */
    private record Cut(Path file, int topics) {
    }

    @Test
    void aPowerCutLosesNoCommittedChange() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        assertSurvivesPowerCuts("seed " + seed, blocks -> random.nextInt(CHANGES / 8) == 0, () -> PowerCutFile.afterPowerCut(random));
    }

    /** H2 checks only these two blocks to decide whether a write is complete. */
    @Test
    void aWriteWithOnlyItsFirstAndLastBlockOnDiskCorruptsNothing() throws Exception {
        assertSurvivesPowerCuts("ends", blocks -> blocks > 3, () -> PowerCutFile.afterPowerCut((block, last) -> block == 0 || block == last));
    }

    private void assertSurvivesPowerCuts(String name, IntPredicate shouldCut, Supplier<byte[]> diskImage) throws Exception {
        int[] committed = new int[1];
        List<Cut> cuts = new ArrayList<>();
        List<byte[]> diskImages = new ArrayList<>();
        PowerCutFile.register(blocks -> {
            if (committed[0] > 50 && (Seeds.isLongRun() || cuts.size() < 3) && shouldCut.test(blocks)) {
                cuts.add(new Cut(dir.resolve("cut-" + cuts.size()), committed[0]));
                diskImages.add(diskImage.get());
            }
        });
        try (Database database = Database.open(DatabaseSettings.url("jdbc:h2:file:powercut:" + dir.resolve("m"), "milena", ""))) {
            for (int i = 0; i < CHANGES; i++) {
                addTopic(database, i);
                committed[0]++;
            }
        }
        assertThat(cuts).isNotEmpty();
        for (int i = 0; i < cuts.size(); i++) {
            Cut cut = cuts.get(i);
            Files.write(Path.of(cut.file + ".mv.db"), diskImages.get(i));
            try (Database database = Database.open(DatabaseSettings.h2File(cut.file))) {
                assertThat(database.<Integer>call(e -> new TopicRepository(e).topics().size())).as("cut %d, %s", i, name)
                    .isBetween(cut.topics, cut.topics + 1);
            }
        }
    }
}
