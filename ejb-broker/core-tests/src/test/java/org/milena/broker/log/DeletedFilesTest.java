package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The files of what was deleted go when {@code file.delete.delay.ms} is over, long before the next round of retention. */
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

    private void everySecond() {
        everySecond(false);
    }

    private void everySecond(boolean isScarce) {
        fixture.manager.directories().forEach(directory -> fixture.manager.keepSpace(directory, isScarce));
    }

    private List<Path> deleted() {
        return disk.image().keySet().stream().filter(file -> file.toString().matches(".*(-delete/|\\.deleted).*")).toList();
    }

    @Test
    void aTopicsAfterTheDelay() {
        fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        fixture.now.addAndGet(fixture.config.fileDeleteDelayMs() - 1);
        everySecond();
        assertThat(deleted()).isNotEmpty();
        fixture.now.incrementAndGet();
        everySecond();
        assertThat(deleted()).isEmpty();
        assertThat(disk.list(DIR)).noneMatch(path -> path.toString().endsWith(LogNames.DELETE_DIRECTORY));
    }

    @Test
    void aSegmentsAfterTheDelay() {
        fixture.manager.enforceRetention();
        everySecond();
        assertThat(deleted()).isNotEmpty();
        fixture.now.addAndGet(fixture.config.fileDeleteDelayMs());
        everySecond();
        assertThat(deleted()).isEmpty();
    }

    /** Where nobody can write, an operator who has set a shorter retention, or deleted records, waits for the space. */
    @Test
    void atOnceWhereSpaceIsScarce() {
        everySecond(true);
        assertThat(deleted()).isEmpty();
        assertThat(fixture.log().size()).isLessThanOrEqualTo(fixture.config.retentionBytes() + fixture.config.segmentBytes());
    }

    /** The newest segment, too, as nothing in it is left to be read. */
    @Test
    void allOfALogWithoutRecords() {
        long end = fixture.log().logEndOffset();
        fixture.log().advanceLogStart(end);
        fixture.manager.enforceRetention();
        assertThat(fixture.log().size()).isZero();
        assertThat(fixture.append("next").lastOffset()).isEqualTo(end);
    }

    /** Nobody reads them any more. */
    @Test
    void atOnceAfterARestart() {
        fixture.manager.enforceRetention();
        disk.kill();
        fixture.open();
        everySecond();
        assertThat(deleted()).as("of segments").isEmpty();
        fixture.manager.delete(LogFixture.TP, LogFixture.TOPIC_ID);
        disk.kill();
        fixture.open();
        everySecond();
        assertThat(deleted()).as("of topics").isEmpty();
    }
}
