package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;

/** The process dies after a compaction and before the next checkpoint, or the power fails. */
class CompactionCrashTest {

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogFixture fixture = new LogFixture(disk, Path.of("/logs"));

    @Test
    void aTopicThatIsCompactedByDefaultKeepsWhatSurvived() throws Exception {
        survives(Map.of(), Map.of(), () -> { });
    }

    @Test
    void soDoesOneThatIsNoLongerCompacted() throws Exception {
        survives(Map.of("cleanup.policy", "compact"), Map.of("cleanup.policy", "delete"), () -> { });
    }

    /** Its newer value was on disk already, but not the marker that commits it. */
    @Test
    void aPowerCutLeavesEachKeyAValue() throws Exception {
        open();
        SegmentedLog log = fixture.log();
        log.append(MemoryRecords.withRecords(Compression.NONE, value("old")).buffer(), AppendOrigin.CLIENT, 0);
        LogFixture.admitted(log, MemoryRecords.withTransactionalRecords(Compression.NONE, 5, (short) 0, 0, value("new")).buffer());
        log.rollIfDue(fixture.now.addAndGet(604_800_001));
        log.flush();
        fixture.commit(5, 0, 0);
        assertThat(fixture.manager.cleanOnce(log.directory())).isTrue();

        disk.powerCut(new Random() {
            @Override
            public int nextInt(int bound) {
                return 0; // nothing but what was synced
            }
        });
        open();

        assertThat(LogFixture.fetch(fixture.log(), 0, 4096, fixture.log().stableOffset()).records()).isNotEmpty();
    }

    /** It compacts, too, and knows nothing of the file that says whether a log may have gaps. */
    @Test
    void soDoesWhatApacheKafkaCompactedInBetween() throws Exception {
        survives(Map.of("cleanup.policy", "compact"), Map.of(), () -> {
            Map<Path, byte[]> image = disk.image();
            image.put(Path.of("/logs/orders-0/milena-uncompacted"), new byte[0]);
            disk.restore(image);
        });
    }

    private SimpleRecord value(String value) {
        return new SimpleRecord(fixture.now.get(), "k".getBytes(), value.getBytes());
    }

    private void open() {
        fixture.config = new LogConfig(2000, 604_800_000, 0, 10 << 20, 256, Long.MAX_VALUE, Long.MAX_VALUE, -1, -1, 60_000,
                false, true, 86_400_000, 0, Long.MAX_VALUE, 0.1, 1 << 20, 1, "producer", -1, 9, 3,
                TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false);
        fixture.open();
        fixture.manager.compactWith(LogCleaner.factory(() -> new CleanerSettings(1 << 20, 0.9, 8192, Double.MAX_VALUE), ms -> { }));
    }

    private void survives(Map<String, String> before, Map<String, String> after, Runnable meanwhile) throws Exception {
        open();
        SegmentedLog log = fixture.log();
        fixture.manager.saveTopicConfigs(LogFixture.TOPIC_ID, before);
        for (int i = 0; i < 200; i++) {
            log.append(MemoryRecords.withRecords(Compression.NONE,
                    new SimpleRecord(fixture.now.get(), ("k" + i % 7).getBytes(), ("v" + i).getBytes())).buffer(), AppendOrigin.CLIENT, 0);
        }
        assertThat(fixture.manager.cleanOnce(log.directory())).isTrue();
        fixture.manager.saveTopicConfigs(LogFixture.TOPIC_ID, after);
        List<String> survivors = LogFixture.contents(log);
        assertThat(survivors).hasSizeLessThan(100).endsWith("199=v199");

        disk.kill();
        meanwhile.run();
        fixture.open();

        assertThat(fixture.manager.failure(LogFixture.TP)).isEmpty();
        assertThat(LogFixture.contents(fixture.log())).isEqualTo(survivors);
    }
}
