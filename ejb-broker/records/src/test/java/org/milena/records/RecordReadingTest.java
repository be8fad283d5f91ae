package org.milena.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests reading a topic forwards page by page, and reading its newest records. */
class RecordReadingTest {

    private static final Executor SAME_THREAD = Runnable::run;

    private final StoredPartitions stored = new StoredPartitions();

    private ForwardScan scan(int limit, Position... from) {
        return new ForwardScan(stored.reader(), SAME_THREAD, List.of(from), limit).read().toCompletableFuture().join();
    }

    private static Position at(int partition, long offset) {
        return new Position(partition, offset, false);
    }

    private static List<String> offsets(List<Message> found) {
        return found.stream().map(record -> record.partition() + ":" + record.stored().offset()).toList();
    }

    @Test
    void readsPartitionsInOrderAndReturnsTheNextPositions() {
        IntStream.range(0, 5).forEach(i -> stored.add(0, i, i, 1).add(1, i * 2L, i, 1));
        ForwardScan first = scan(7, at(0, 1), at(1, 0));
        assertThat(offsets(first.found())).containsExactly("0:1", "0:2", "0:3", "0:4", "1:0", "1:2", "1:4");
        assertThat(first.isAtEnd()).isFalse();
        assertThat(first.positions()).containsExactly(new Position(0, 5, true), at(1, 5));
        ForwardScan rest = scan(7, at(0, 5), at(1, 5));
        assertThat(offsets(rest.found())).containsExactly("1:6", "1:8");
        assertThat(rest.isAtEnd()).isTrue();
    }

    @Test
    void aResultIsLimitedInBytes() {
        IntStream.range(0, 30).forEach(i -> stored.add(0, i, i, 1 << 20));
        ForwardScan scan = scan(1000, at(0, 0));
        assertThat(scan.found()).hasSizeBetween(8, 10);
        assertThat(scan.isAtEnd()).isFalse();
    }

    private List<String> newest(int limit, Integer... partitions) {
        return offsets(new NewestRecords(stored.reader(), SAME_THREAD, limit).of(List.of(partitions)).toCompletableFuture().join().records());
    }

    private NewestRecords.Page before(int limit, List<Position> ends) {
        return new NewestRecords(stored.reader(), SAME_THREAD, limit).before(ends).toCompletableFuture().join();
    }

    @Test
    void pagesToOlderRecordsAndReportsTheLimitThatEndedAPage() {
        stored.add(0, 0, 10, 1).add(0, 1, 40, 1).add(1, 0, 20, 1).add(1, 1, 30, 1).add(2, 0, 1, 1).endOffset(2, 30_000);
        NewestRecords.Page first = before(3, List.of(at(0, 2), at(1, 2)));
        NewestRecords.Page second = before(3, first.older());
        assertThat(first.truncated()).isFalse();
        assertThat(offsets(second.records())).containsExactly("0:0");
        assertThat(second.older()).isEmpty();

        NewestRecords.Page gap = before(1, List.of(at(2, 30_000)));
        assertThat(gap.truncated()).isTrue();
        assertThat(offsets(before(1, gap.older()).records())).containsExactly("2:0");
    }

    @Test
    void findsTheNewestOfAllPartitionsByTime() {
        stored.add(0, 0, 10, 1).add(0, 1, 40, 1).add(1, 0, 20, 1).add(1, 1, 30, 1).endOffset(2, 0);
        assertThat(newest(3, 0, 1, 2)).containsExactly("1:0", "1:1", "0:1");
        assertThat(newest(10, 0, 1, 2)).containsExactly("0:0", "1:0", "1:1", "0:1");
    }

    @Test
    void findsTheNewestRecordsAcrossOffsetGaps() {
        stored.add(0, 3, 1, 1).add(0, 5, 2, 1).add(0, 1000, 3, 1).endOffset(0, 5000);
        assertThat(newest(2, 0)).containsExactly("0:5", "0:1000");
        assertThat(newest(3, 0)).containsExactly("0:3", "0:5", "0:1000");
    }

    @Test
    void crossesALongGapInFewReadsAndStopsAtTheScanLimit() {
        stored.add(0, 0, 1, 1).endOffset(0, 20_000).add(1, 0, 1, 1).endOffset(1, 1_000_000);
        assertThat(newest(1, 0, 1)).containsExactly("0:0");
        assertThat(stored.reads).isLessThanOrEqualTo(30);
    }

    @Test
    void keepsOnlyTheNewestOfRecordsThatExceedTheByteLimit() {
        IntStream.range(0, 20).forEach(i -> stored.add(0, i, i, 3 << 20));
        assertThat(newest(10, 0)).containsExactly("0:18", "0:19");
    }
}
