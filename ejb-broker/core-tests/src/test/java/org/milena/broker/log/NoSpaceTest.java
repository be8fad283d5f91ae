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

/** Tests that an operation that fails on a full disk changes nothing, leaves the log directory online, and succeeds once space is freed. */
class NoSpaceTest {

    /** Each append repeats the same disk operations, so only a long run lets the disk fill up at every one of them. */
    private static final int STRIDE = Seeds.isLongRun() ? 1 : 5;
    private static final Path DIR = Path.of("/logs");
    private static final Map<String, Map<String, Map<String, String>>> SETTINGS = Map.of("broker", Map.of("", Map.of("retention.ms", "1")));

    private SimulatedDisk disk;
    private FillableDisk fillable;
    private LogFixture fixture;
    private final List<String> expected = new ArrayList<>();

    private void start() {
        disk = new SimulatedDisk();
        fillable = new FillableDisk(disk);
        start(fillable);
    }

    private void start(Disk logDisk) {
        fixture = new LogFixture(logDisk, DIR);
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

    private void assertOnline(String scenario) {
        assertThat(directory().failure()).as(scenario).isEmpty();
    }

    /** Runs the broker's periodic background tasks. */
    private void housekeeping() {
        fixture.manager.keepSpace(directory(), false);
        fixture.manager.checkpoint();
        fixture.manager.flushDirty();
    }

    private void append(int sequence, String scenario) {
        String value = "value " + sequence;
        ByteBuffer batch = fixture.idempotent(9, 0, sequence, value);
        try {
            expected.add(fixture.log().append(batch, AppendOrigin.CLIENT, 0).firstOffset() + "=" + value);
        } catch (NotEnoughReplicasException e) {
            assertThat(e).hasMessage("Log directory /logs is full: an append to orders-0 must wait until space is freed; nothing was appended");
            assertThat(LogFixture.contents(fixture.log())).as(scenario + ": readable").isEqualTo(expected);
            assertOnline(scenario);
            fillable.free();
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
            fillable.free();
            housekeeping();
            if (fixture.log().logEndOffset() == before) {
                LogFixture.admitted(fixture.log(), fixture.transactional(producer, epoch, 0, "aborted"));
            }
            fixture.abort(producer, epoch, 0);
        }
    }

    private boolean appendAll(long fullAfter, boolean cleanly) {
        start();
        String scenario = "full after " + fullAfter + " operations, " + (cleanly ? "stopped" : "killed");
        append(0, scenario);
        fillable.fullAfter(fullAfter);
        for (int i = 1; i < 24; i++) {
            append(i, scenario);
            if (i % 6 == 0) {
                housekeeping();
                assertOnline(scenario);
            }
        }
        if (cleanly) {
            fixture.manager.close();
        }
        boolean ranOutOfSpace = fillable.free();
        restart(false);
        assertThat(LogFixture.contents(fixture.log())).as(scenario).isEqualTo(expected);
        assertThat(fixture.log().append(fixture.idempotent(9, 0, 23, "value 23"), AppendOrigin.CLIENT, 0).duplicate()).as(scenario).isTrue();
        return ranOutOfSpace;
    }

    @Test
    void appendsRollsAndCheckpointsSurviveAFullDisk() {
        boolean ranOutOfSpace = true;
        for (long step = 0; ranOutOfSpace; step += STRIDE) {
            ranOutOfSpace = appendAll(step, step % 2 == 0);
        }
    }

    @Test
    void abortedTransactionsSurviveAFullDisk() {
        boolean ranOutOfSpace = true;
        for (long step = 0; ranOutOfSpace; step += STRIDE) {
            start();
            fixture.append("first");
            fillable.fullAfter(step);
            for (int producer = 1; producer < 9; producer++) {
                abort(producer);
                housekeeping();
            }
            ranOutOfSpace = fillable.free();
            String scenario = "full after " + step + " operations";
            assertOnline(scenario);
            for (boolean cleanly : new boolean[] {false, true, true}) {
                assertThat(fixture.log().abortedTransactions(0, fixture.log().logEndOffset())).as(scenario).extracting(t -> t.producerId())
                        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
                restart(cleanly);
            }
        }
    }

    @Test
    void logCreationCanBeRetriedAfterAFullDisk() {
        TopicPartition other = new TopicPartition("other", 0);
        Uuid id = new Uuid(1, 1);
        boolean ranOutOfSpace = true;
        for (long step = 0; ranOutOfSpace; step++) {
            start();
            fixture.append("first");
            fillable.fullAfter(step);
            ranOutOfSpace = false;
            try {
                fixture.manager.getOrCreate(other, id, fixture.config, true);
            } catch (NoSpaceException e) {
                ranOutOfSpace = true;
                assertThat(e).hasMessage("Log directory /logs is full: creating the log of other-0 must wait until space is freed");
                assertThat(disk.list(DIR)).as("no partially created log").doesNotContain(DIR.resolve("other-0"));
                assertThatThrownBy(() -> fixture.manager.getOrCreate(other, id, fixture.config, true))
                        .hasMessage("Log directory /logs is full: the log of other-0 can't be created until there is space");
            }
            assertOnline("full after " + step + " operations");
            fillable.free();
            housekeeping();
            fixture.manager.getOrCreate(other, id, fixture.config, true);
            restart(false);
            assertThat(fixture.manager.log(other)).get().extracting(PartitionLog::topicId).isEqualTo(id);
        }
    }

    /** The broker retries the failed writes itself, without a second request. */
    @Test
    void configFilesAreWrittenOnceSpaceIsFreed() {
        for (long step = 0; step < 3; step++) {
            start();
            fixture.append("first");
            fillable.fullAfter(step);
            assertThatThrownBy(() -> fixture.manager.saveTopicConfigs(LogFixture.TOPIC_ID, Map.of("retention.ms", "1")))
                    .isInstanceOf(NoSpaceException.class);
            fillable.fullAfter(step);
            assertThatThrownBy(() -> fixture.manager.saveSettings(directory(), SETTINGS)).isInstanceOf(NoSpaceException.class);
            fillable.free();
            fixture.manager.keepSpace(directory(), false);
            restart(false);
            assertThat(fixture.manager.savedSettings()).isEqualTo(SETTINGS);
            assertThat(fixture.manager.found()).singleElement().extracting(found -> found.configs().orElseThrow())
                    .isEqualTo(Map.of("retention.ms", "1"));
        }
    }

    @Test
    void topicDeletionCompletesOnceSpaceIsFreed() {
        boolean ranOutOfSpace = true;
        for (long step = 0; ranOutOfSpace; step++) {
            start();
            fixture.append("old");
            fillable.fullAfter(step);
            ranOutOfSpace = false;
            try {
                fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
            } catch (KafkaStorageException e) {
                ranOutOfSpace = true;
                assertThat(e).hasMessage("Log directory /logs is full: deleting the log of orders-0 must wait until space is freed");
            }
            assertOnline("full after " + step + " operations");
            fillable.free();
            fixture.manager.keepSpace(directory(), false);
            fixture.append("new");
            assertThat(LogFixture.contents(fixture.log())).containsExactly("0=new");
        }
    }

    /** Deletion needs some space itself, which the reserve provides when the disk is completely full. */
    @Test
    void theReserveIsReleasedForDeletionAndRecreated() throws IOException {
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
        assertThat(directory().full()).as("the released reserve does not count as free space").isTrue();
        fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        assertOnline("after the deletions");
        disk.capacity(disk.used() + SpaceReserve.REQUIRED_FREE_BYTES);
        fixture.manager.keepSpace(directory(), false);
        assertThat(directory().full()).isFalse();
        assertThat(disk.size(DIR.resolve(SpaceReserve.NAME))).isEqualTo(SpaceReserve.BYTES);
    }

    @Test
    void anIncompleteReserveIsDeletedAtStartup() throws IOException {
        disk = new SimulatedDisk();
        start(disk);
        disk.replace(DIR.resolve(SpaceReserve.NAME), new byte[SpaceReserve.BYTES / 2], true);
        disk.capacity(disk.used());
        restart(false);
        assertThat(disk.exists(DIR.resolve(SpaceReserve.NAME))).isFalse();
    }

    @Test
    void noReserveIsCreatedOnANearlyFullDisk() {
        start();
        disk.capacity(disk.used() + SpaceReserve.REQUIRED_FREE_BYTES - 1);
        fixture.manager.keepSpace(directory(), false);
        assertThat(disk.exists(DIR.resolve(SpaceReserve.NAME))).isFalse();
        assertThat(directory().full()).isFalse();
    }

    /** A failed fsync is never treated as a full disk, regardless of its message, because it may have lost an unknown amount of data. */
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
