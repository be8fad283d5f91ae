package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that files of deleted topics and segments are removed after {@code file.delete.delay.ms}, without waiting for the next retention check. */
class DeletedFilesTest {

    private static final Path DIR = Path.of("/logs");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogFixture fixture = new LogFixture(disk, DIR);

    @BeforeEach
    void open() {
        fixture.config = LogFixture.config(400, Long.MAX_VALUE, 400, -1);
        fixture.open();
        for (int i = 0; i < 20; i++) {
            fixture.append("value " + i);
        }
    }

    private void runHousekeeping() {
        runHousekeeping(false);
    }

    private void runHousekeeping(boolean isSpaceScarce) {
        fixture.manager.directories().forEach(directory -> fixture.manager.keepSpace(directory, isSpaceScarce));
    }

    private List<Path> filesPendingDeletion() {
        return disk.image().keySet().stream().filter(file -> file.toString().matches(".*(-delete/|\\d\\.\\w+\\.deleted).*")).toList();
    }

    @Test
    void aDeletedTopicsFilesAreRemovedAfterTheDelay() {
        fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        fixture.now.addAndGet(fixture.config.fileDeleteDelayMs() - 1);
        runHousekeeping();
        assertThat(filesPendingDeletion()).isNotEmpty();
        fixture.now.incrementAndGet();
        runHousekeeping();
        assertThat(filesPendingDeletion()).isEmpty();
        assertThat(disk.list(DIR)).noneMatch(path -> path.toString().endsWith(LogNames.DELETE_DIRECTORY));
    }

    @Test
    void aDeletedSegmentsFilesAreRemovedAfterTheDelay() {
        fixture.manager.enforceRetention();
        runHousekeeping();
        assertThat(filesPendingDeletion()).isNotEmpty();
        fixture.now.addAndGet(fixture.config.fileDeleteDelayMs());
        runHousekeeping();
        assertThat(filesPendingDeletion()).isEmpty();
    }

    /** While clients cannot write, an operator who has shortened the retention or deleted records needs the space immediately. */
    @Test
    void filesAreRemovedImmediatelyWhenSpaceIsScarce() {
        runHousekeeping(true);
        assertThat(filesPendingDeletion()).isEmpty();
        assertThat(fixture.log().size()).isLessThanOrEqualTo(fixture.config.retentionBytes() + fixture.config.segmentBytes());
    }

    /** This includes the active segment, because it has no readable records left. */
    @Test
    void allSegmentsOfALogWithoutRecordsAreDeleted() {
        long end = fixture.log().logEndOffset();
        fixture.log().advanceLogStart(end);
        fixture.manager.enforceRetention();
        assertThat(fixture.log().size()).isZero();
        assertThat(fixture.append("next").lastOffset()).isEqualTo(end);
    }

    /** No read of these files can be in progress after a restart. */
    @Test
    void filesAreRemovedImmediatelyAfterARestart() {
        fixture.manager.enforceRetention();
        disk.kill();
        fixture.open();
        runHousekeeping();
        assertThat(filesPendingDeletion()).as("of segments").isEmpty();
        fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        disk.kill();
        fixture.open();
        runHousekeeping();
        assertThat(filesPendingDeletion()).as("of topics").isEmpty();
    }
}
