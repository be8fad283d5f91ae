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

/** A burst of changes: what each costs must not grow with those before it, and space is used again only where that is safe. */
@SecondTier
class H2GrowthTest {

    private static final int CHANGES = 300;

    @TempDir
    Path dir;

    private static void add(Database database, int number) {
        database.callDurably(entities -> {
            new TopicRepository(entities).add(new Topic(UUID.randomUUID(), "t" + number, false, false));
            return null;
        });
    }

    private static int session(Database database) {
        return database.call(entities -> (Integer) entities.createNativeQuery("select session_id()", Integer.class).getSingleResult());
    }

    @Test
    void aBurstOfChangesOpensNoConnectionForEachAndFillsNoDisk() throws Exception {
        try (Database database = Database.open(DatabaseSettings.h2File(dir.resolve("m")))) {
            add(database, 0);
            int session = session(database);
            for (int i = 1; i < CHANGES; i++) {
                add(database, i);
            }
            assertThat(session(database)).as("sessions are numbered").isEqualTo(session);
            assertThat(Files.size(dir.resolve("m.mv.db"))).as("bytes for %d topics", CHANGES).isLessThan(3 << 19);
        }
    }

    /** The database as the disk holds it after a power cut in the middle of a change. */
    private record Cut(Path file, int topics) {
    }

    @Test
    void noPowerCutTakesAChangeThatWasMade() throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        powerCuts("seed " + seed, blocks -> random.nextInt(CHANGES / 8) == 0, () -> PowerCutFile.afterPowerCut(random));
    }

    /** These two say to H2 that a change is whole. */
    @Test
    void theFirstAndTheLastBlockAloneMakeNoChange() throws Exception {
        powerCuts("ends", blocks -> blocks > 3, () -> PowerCutFile.afterPowerCut((block, last) -> block == 0 || block == last));
    }

    private void powerCuts(String name, IntPredicate now, Supplier<byte[]> disk) throws Exception {
        int[] made = new int[1];
        List<Cut> cuts = new ArrayList<>();
        List<byte[]> disks = new ArrayList<>();
        PowerCutFile.register(blocks -> {
            if (made[0] > 50 && (Seeds.isLongRun() || cuts.size() < 3) && now.test(blocks)) {
                cuts.add(new Cut(dir.resolve("cut-" + cuts.size()), made[0]));
                disks.add(disk.get());
            }
        });
        try (Database database = Database.open(DatabaseSettings.url("jdbc:h2:file:powercut:" + dir.resolve("m"), "milena", ""))) {
            for (int i = 0; i < CHANGES; i++) {
                add(database, i);
                made[0]++;
            }
        }
        assertThat(cuts).isNotEmpty();
        for (int i = 0; i < cuts.size(); i++) {
            Cut cut = cuts.get(i);
            Files.write(Path.of(cut.file + ".mv.db"), disks.get(i));
            try (Database database = Database.open(DatabaseSettings.h2File(cut.file))) {
                assertThat(database.<Integer>call(e -> new TopicRepository(e).topics().size())).as("cut %d, %s", i, name)
                    .isBetween(cut.topics, cut.topics + 1);
            }
        }
    }
}
