package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** Whatever finds the disk full leaves everything as it was, keeps the directory online, and works once there is space. */
class NoSpaceTest {

    /** Where the same operations repeat for each append, only a long run fills the disk at every one. */
    private static final int STRIDE = Seeds.isLongRun() ? 1 : 5;
    private static final Path DIR = Path.of("/logs");
    private static final Map<String, Map<String, Map<String, String>>> SETTINGS = Map.of("broker", Map.of("", Map.of("retention.ms", "1")));

    private SimulatedDisk disk;
    private TightDisk tight;
    private LogFixture fixture;
    private final List<String> expected = new ArrayList<>();

    private void start() {
        disk = new SimulatedDisk();
        tight = new TightDisk(disk);
        start(tight);
    }

    private void start(Disk with) {
        fixture = new LogFixture(with, DIR);
        fixture.config = LogFixture.config(600);
        fixture.open();
        expected.clear();
    }

    private void restart(boolean cleanly) {
        if (cleanly) {
            fixture.close();
        }
        disk.kill();
        fixture.open();
        assertThat(fixture.manager.failure(LogFixture.TP)).isEmpty();
    }

    private LogDirectory directory() {
        return fixture.manager.directories().get(0);
    }

    private void isOnline(String when) {
        assertThat(directory().failure()).as(when).isEmpty();
    }

    /** The broker's own work in the background. */
    private void housekeeping() {
        fixture.manager.keepSpace(directory(), false);
        fixture.manager.checkpoint();
        fixture.manager.flushDirty();
    }

    private void append(int sequence, String when) {
        String value = "value " + sequence;
        ByteBuffer batch = fixture.idempotent(9, 0, sequence, value);
        try {
            expected.add(fixture.log().append(batch, AppendOrigin.CLIENT, 0).firstOffset() + "=" + value);
        } catch (NotEnoughReplicasException e) {
            assertThat(e).hasMessage("Log directory /logs is full: an append to orders-0 must wait until space is freed; nothing was appended");
            assertThat(LogFixture.contents(fixture.log())).as(when + ": readable").isEqualTo(expected);
            isOnline(when);
            tight.free();
            housekeeping();
            expected.add(fixture.log().append(fixture.idempotent(9, 0, sequence, value), AppendOrigin.CLIENT, 0).firstOffset() + "=" + value);
        }
    }

    private void abort(int producer) {
        int epoch = 0;
        long before = fixture.log().logEndOffset();
        try {
            LogFixture.admitted(fixture.log(), fixture.transactional(producer, epoch, 0, "aborted"));
            fixture.abort(producer, epoch, 0);
        } catch (NotEnoughReplicasException e) {
            tight.free();
            housekeeping();
            if (fixture.log().logEndOffset() == before) {
                LogFixture.admitted(fixture.log(), fixture.transactional(producer, epoch, 0, "aborted"));
            }
            fixture.abort(producer, epoch, 0);
        }
    }

    private boolean appendAll(long fullAfter, boolean cleanly) {
        start();
        String when = "full after " + fullAfter + " operations, " + (cleanly ? "stopped" : "killed");
        append(0, when);
        tight.fullAfter(fullAfter);
        for (int i = 1; i < 24; i++) {
            append(i, when);
            if (i % 6 == 0) {
                housekeeping();
                isOnline(when);
            }
        }
        if (cleanly) {
            fixture.manager.close();
        }
        boolean refused = tight.free();
        restart(false);
        assertThat(LogFixture.contents(fixture.log())).as(when).isEqualTo(expected);
        assertThat(fixture.log().append(fixture.idempotent(9, 0, 23, "value 23"), AppendOrigin.CLIENT, 0).duplicate()).as(when).isTrue();
        return refused;
    }

    @Test
    void appendsRollsAndCheckpoints() {
        boolean refused = true;
        for (long step = 0; refused; step += STRIDE) {
            refused = appendAll(step, step % 2 == 0);
        }
    }

    @Test
    void abortedTransactions() {
        boolean refused = true;
        for (long step = 0; refused; step += STRIDE) {
            start();
            fixture.append("first");
            tight.fullAfter(step);
            for (int producer = 1; producer < 9; producer++) {
                abort(producer);
                housekeeping();
            }
            refused = tight.free();
            String when = "full after " + step + " operations";
            isOnline(when);
            for (boolean cleanly : new boolean[] {false, true, true}) {
                assertThat(fixture.log().abortedTransactions(0, fixture.log().logEndOffset())).as(when).extracting(t -> t.producerId())
                        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
                restart(cleanly);
            }
        }
    }

    @Test
    void newLogs() {
        TopicPartition other = new TopicPartition("other", 0);
        Uuid id = new Uuid(1, 1);
        boolean refused = true;
        for (long step = 0; refused; step++) {
            start();
            fixture.append("first");
            tight.fullAfter(step);
            refused = false;
            try {
                fixture.manager.getOrCreate(other, id, fixture.config, true);
            } catch (NoSpaceException e) {
                refused = true;
                assertThat(e).hasMessage("Log directory /logs is full: creating the log of other-0 must wait until space is freed");
                assertThat(disk.list(DIR)).as("nothing half-made").doesNotContain(DIR.resolve("other-0"));
                assertThatThrownBy(() -> fixture.manager.getOrCreate(other, id, fixture.config, true))
                        .hasMessage("Log directory /logs is full: the log of other-0 can't be created until there is space");
            }
            isOnline("full after " + step + " operations");
            tight.free();
            housekeeping();
            fixture.manager.getOrCreate(other, id, fixture.config, true);
            restart(false);
            assertThat(fixture.manager.log(other)).get().extracting(PartitionLog::topicId).isEqualTo(id);
        }
    }

    /** What can't be written now is written by the broker itself, without a second request. */
    @Test
    void settingsBesideTheLogs() {
        for (long step = 0; step < 3; step++) {
            start();
            fixture.append("first");
            tight.fullAfter(step);
            assertThatThrownBy(() -> fixture.manager.saveTopicConfigs(LogFixture.TOPIC_ID, Map.of("retention.ms", "1")))
                    .isInstanceOf(NoSpaceException.class);
            tight.fullAfter(step);
            assertThatThrownBy(() -> fixture.manager.saveSettings(directory(), SETTINGS)).isInstanceOf(NoSpaceException.class);
            tight.free();
            fixture.manager.keepSpace(directory(), false);
            restart(false);
            assertThat(fixture.manager.savedSettings()).isEqualTo(SETTINGS);
            assertThat(fixture.manager.found()).singleElement().extracting(found -> found.configs().orElseThrow())
                    .isEqualTo(Map.of("retention.ms", "1"));
        }
    }

    @Test
    void deletionOfATopic() {
        boolean refused = true;
        for (long step = 0; refused; step++) {
            start();
            fixture.append("old");
            tight.fullAfter(step);
            refused = false;
            try {
                fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
            } catch (KafkaStorageException e) {
                refused = true;
                assertThat(e).hasMessage("Log directory /logs is full: deleting the log of orders-0 must wait until space is freed");
            }
            isOnline("full after " + step + " operations");
            tight.free();
            fixture.manager.keepSpace(directory(), false);
            fixture.append("new");
            assertThat(LogFixture.contents(fixture.log())).containsExactly("0=new");
        }
    }

    /** With no byte left: the reserve has the space that deleting needs. */
    @Test
    void theReserveIsGivenUpToDeleteAndMadeAgain() throws IOException {
        disk = new SimulatedDisk();
        start(disk);
        for (int i = 0; i < 20; i++) {
            append(i, "with space");
        }
        fixture.manager.keepSpace(directory(), false);
        assertThat(disk.size(DIR.resolve(SpaceReserve.NAME))).isEqualTo(SpaceReserve.BYTES);
        disk.capacity(disk.used());
        fixture.log().advanceLogStart(15);
        directory().keepLogStarts();
        assertThat(directory().full()).isTrue();
        assertThat(disk.exists(DIR.resolve(SpaceReserve.NAME))).isFalse();
        assertThat(fixture.manager.log(LogFixture.TP).orElseThrow().enforceRetention(fixture.now.get(), Long.MAX_VALUE)).isPositive();
        fixture.manager.keepSpace(directory(), false);
        assertThat(directory().full()).as("what was given up is no new space").isTrue();
        fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        isOnline("after the deletions");
        disk.capacity(disk.used() + SpaceReserve.ENOUGH);
        fixture.manager.keepSpace(directory(), false);
        assertThat(directory().full()).isFalse();
        assertThat(disk.size(DIR.resolve(SpaceReserve.NAME))).isEqualTo(SpaceReserve.BYTES);
    }

    @Test
    void noReserveIsTakenFromADiskThatIsNearlyFull() {
        start();
        disk.capacity(disk.used() + SpaceReserve.ENOUGH - 1);
        fixture.manager.keepSpace(directory(), false);
        assertThat(disk.exists(DIR.resolve(SpaceReserve.NAME))).isFalse();
        assertThat(directory().full()).isFalse();
    }

    /** A failed fsync is no matter of space, whatever it says: nobody knows what it has lost. */
    @Test
    void afterAFailedFsyncTheDirectoryIsOffline() {
        start();
        fixture.append("first");
        disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.FORCE) {
                throw new IOException("No space left on device");
            }
        });
        assertThatThrownBy(() -> fixture.log().flush()).isInstanceOf(KafkaStorageException.class).isNotInstanceOf(NoSpaceException.class);
        assertThat(directory().online()).isFalse();
    }
}
