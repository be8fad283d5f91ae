package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.channel.RecvByteBufAllocator.Handle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.RemoteLogConfig.Mode;

/** The power fails at any step while the local start offset moves. The log start offset stays, and the local records have no gap. */
class RemoteTierCrashTest {

    private static final long PRODUCER = 7;
    private static final int RECORDS = 30;
    private static final int RECORDS_PER_EPOCH = 8;
    private static final long LOG_START = 2;

    private SimulatedDisk disk;
    private LogFixture fixture;
    private long steps;
    private long lastStep;

    private void step() throws IOException {
        if (steps++ >= lastStep) {
            throw new IOException("The process is dead");
        }
    }

    private SegmentedLog start() {
        lastStep = Long.MAX_VALUE;
        disk.fault((operation, file) -> step());
        fixture = new LogFixture(new DelegatingDisk(disk) {
            @Override
            public Handle open(Path file, Mode mode) throws IOException {
                step();
                return super.open(file, mode);
            }

            @Override
            public void delete(Path path) throws IOException {
                step();
                super.delete(path);
            }
        }, Path.of("/data"));
        fixture.config = LogConfigs.of(BrokerConfig.of(Map.of()), Map.of("remote.storage.enable", "true", "local.retention.bytes", "1",
                "retention.ms", "-1", "segment.ms", "4"), false);
        fixture.open();
        return fixture.log();
    }

    /** A log on the disk with five records in each segment, four leader epochs, and a start offset that only the memory knows. */
    private SegmentedLog filledLog() {
        disk = new SimulatedDisk();
        SegmentedLog log = start();
        for (int i = 0; i < RECORDS; i++) {
            fixture.now.incrementAndGet();
            log.append(fixture.idempotent(PRODUCER, 0, i, "v" + i), AppendOrigin.CLIENT, i / RECORDS_PER_EPOCH);
        }
        log.flush();
        log.advanceLogStart(LOG_START);
        return log;
    }

    /** Returns the local start offsets that were found after the crashes. */
    private Set<Long> crashAtEachStep(Consumer<SegmentedLog> prepare, Consumer<SegmentedLog> change, Consumer<SegmentedLog> check) {
        Set<Long> localStarts = new TreeSet<>();
        boolean isDead = true;
        for (int step = 0; isDead; step++) {
            for (int seed = 0; seed < 3; seed++) {
                SegmentedLog log = filledLog();
                prepare.accept(log);
                steps = 0;
                lastStep = step;
                Throwable failure = catchThrowable(() -> change.accept(log));
                isDead = steps > step;
                assertThat(failure == null || isDead).as(String.valueOf(failure)).isTrue();
                disk.powerCut(new Random(seed));
                SegmentedLog recovered = start();
                assertThatCode(() -> check.accept(recovered)).as("a power cut before step %d, seed %d", step, seed).doesNotThrowAnyException();
                localStarts.add(recovered.localStartOffset());
            }
        }
        return localStarts;
    }

    private static void assertLocalRecords(SegmentedLog log, long end) {
        assertThat(log.logStartOffset()).isLessThanOrEqualTo(LOG_START);
        assertThat(log.logEndOffset()).isEqualTo(end);
        assertThat(LogFixture.contents(log, log.localStartOffset()))
                .isEqualTo(LongStream.range(log.localStartOffset(), end).mapToObj(offset -> offset + "=v" + offset).toList());
        LongStream.range(LOG_START, Math.min(end, RECORDS))
                .forEach(offset -> assertThat(log.epochForOffset(offset)).hasValue((int) offset / RECORDS_PER_EPOCH));
    }

    @Test
    void whileUploadedSegmentsAreDeleted() {
        assertThat(crashAtEachStep(log -> { }, log -> log.tier().deleteUploaded(() -> 22, false), log -> {
            assertLocalRecords(log, RECORDS);
            assertThat(log.activeProducers()).singleElement().extracting(ProducerState::lastSequence).isEqualTo(RECORDS - 1);
        })).containsExactly(0L, 20L);
    }

    /** An older snapshot would keep a transaction open whose marker has left the disk, and none would let a retry be written twice. */
    @Test
    void theProducersOfDeletedSegmentsAreKept() {
        assertThat(crashAtEachStep(log -> {
            fixture.now.addAndGet(10);
            log.append(fixture.idempotent(PRODUCER + 1, 0, 0, "last"), AppendOrigin.CLIENT, RECORDS / RECORDS_PER_EPOCH);
        }, log -> log.tier().deleteUploaded(() -> RECORDS, false), log -> assertThat(log.activeProducers())
                .filteredOn(producer -> producer.producerId() == PRODUCER).extracting(ProducerState::lastSequence).containsExactly(RECORDS - 1)))
                .contains((long) RECORDS);
    }

    @Test
    void whileAReplicaSkipsToTheEndOfTheRemoteRecords() {
        ProducerEntry producer = new ProducerEntry(PRODUCER);
        producer.epoch = 0;
        producer.addBatch(99, 99, 0, LogFixture.START_MS);
        EpochHistory epochs = new EpochHistory(IntStream.range(0, 10)
                .mapToObj(epoch -> new EpochHistory.Entry(epoch, (long) epoch * RECORDS_PER_EPOCH)).toList()).slice(LOG_START, 100);
        ReplicaStart start = new ReplicaStart(LOG_START, 100, epochs, ByteBuffer.wrap(ProducerSnapshots.encode(List.of(producer))));

        assertThat(crashAtEachStep(log -> log.tier().deleteUploaded(() -> 10, false), log -> log.tier().skipTo(start, RECORDS), log -> {
            boolean hasSkipped = log.localStartOffset() == 100;
            assertLocalRecords(log, hasSkipped ? 100 : RECORDS);
            assertThat(log.latestEpoch()).hasValue(hasSkipped ? 9 : 3);
            assertThat(log.activeProducers()).singleElement().extracting(ProducerState::lastSequence).isEqualTo(hasSkipped ? 99 : RECORDS - 1);
        })).containsExactly(10L, 100L);
    }

    /** The log must not claim that the bucket has records which were never uploaded, nor give up its start offset. */
    @Test
    void whileAFollowerTruncatesBelowItsLocalStart() {
        assertThat(crashAtEachStep(log -> log.tier().deleteUploaded(() -> 10, false), log -> log.truncateTo(7), log -> {
            assertThat(log.localStartOffset()).isLessThanOrEqualTo(10);
            assertLocalRecords(log, log.logEndOffset());
        })).contains(10L, LOG_START);
    }

    @Test
    void nothingIsDeletedThatIsNotUploadedOrNotCommitted() {
        SegmentedLog log = filledLog();
        log.enforceRetention(Long.MAX_VALUE / 2, Long.MAX_VALUE);
        log.tier().deleteUploaded(() -> 4, true);
        assertThat(log.localStartOffset()).isEqualTo(LOG_START);

        log.boundBy(() -> 14);
        log.tier().deleteUploaded(() -> RECORDS, true);
        assertThat(log.localStartOffset()).isEqualTo(10);
    }
}
