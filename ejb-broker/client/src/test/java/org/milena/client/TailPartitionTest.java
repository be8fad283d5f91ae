package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.client.TailPartition.GRACE_NANOS;
import static org.milena.client.TailPartition.IN_DOUBT_NANOS;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.milena.client.TopicTail.Progress;

/** What a tail passes on from a log with open transactions, and when. The first letter of a record's text is its destination. */
class TailPartitionTest {

    private static final long NONE = RecordBatch.NO_PRODUCER_ID;
    private static final int MAX_RECORDS = 10;
    private static final long MAX_BYTES = MAX_RECORDS * record(0, "a1").sizeInMemory();

    /** @param text null for a marker */
    private record Entry(long producerId, String text, boolean committed) {
    }

    private final List<Entry> log = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private long nowNanos;
    private TailPartition tail = tailFrom(0);

    private TailPartition tailFrom(long offset) {
        return new TailPartition(offset, MAX_BYTES, record -> text(record).substring(0, 1), record -> received.add(text(record)), nowNanos);
    }

    private static ConsumedRecord record(long offset, String text) {
        return new ConsumedRecord("t", 0, offset, offset + 1, 0, null, text.getBytes(StandardCharsets.UTF_8), List.of(), null);
    }

    private static String text(ConsumedRecord record) {
        return new String(record.value(), StandardCharsets.UTF_8);
    }

    private void append(long producerId, String... texts) {
        for (String text : texts) {
            log.add(new Entry(producerId, text, false));
        }
    }

    private void end(long producerId, boolean committed) {
        log.add(new Entry(producerId, null, committed));
    }

    /** The response begins before the offset that the tail needs, as it does when tails share it. */
    private void fetch(int maxEntries) {
        nowNanos++;
        int next = (int) Math.min(log.size(), tail.nextOffset() + maxEntries);
        for (int offset = (int) Math.max(0, tail.nextOffset() - 2); offset < next; offset++) {
            Entry entry = log.get(offset);
            if (entry.text == null) {
                tail.marker(offset, entry.producerId, entry.committed, nowNanos);
            } else {
                tail.read(record(offset, entry.text), entry.producerId, nowNanos);
            }
        }
        tail.endOfResponse(next, log.size(), nowNanos);
    }

    private void catchUp() {
        do {
            fetch(3);
        } while (tail.nextOffset() < log.size());
    }

    private static String[] series(String destination, int count) {
        return IntStream.range(0, count).mapToObj(i -> destination + i).toArray(String[]::new);
    }

    @Test
    void anOpenTransactionHoldsUpOnlyItsOwnDestinationAndOnlyForTheGrace() {
        append(7, "a1");
        append(NONE, "a2", "b1");
        catchUp();
        assertThat(received).containsExactly("b1");
        assertThat(tail.progress("a", log.size())).isEqualTo(Progress.BEHIND);
        assertThat(tail.progress("b", log.size())).isEqualTo(Progress.COMPLETE);

        nowNanos += GRACE_NANOS;
        catchUp();
        assertThat(received).containsExactly("b1", "a2");
        assertThat(tail.progress("a", log.size())).isEqualTo(Progress.UNDECIDED);

        nowNanos += IN_DOUBT_NANOS;
        append(NONE, "a3");
        catchUp();
        end(7, true);
        catchUp();
        assertThat(received).containsExactly("b1", "a2", "a3", "a1");
        assertThat(tail.progress("a", log.size())).isEqualTo(Progress.COMPLETE);
    }

    @Test
    void aSendersRecordsKeepTheirOrderWhenItsMarkersAreLate() {
        append(7, "a1");
        append(8, "a2");
        append(NONE, "a3");
        end(8, true);
        catchUp();
        assertThat(received).isEmpty();
        end(7, true);
        catchUp();
        assertThat(received).containsExactly("a1", "a2", "a3");
    }

    @Test
    void neitherABacklogNorAnOutageUsesUpTheGrace() {
        append(7, "a1");
        append(NONE, "a2", "b1", "b2");
        fetch(2);
        nowNanos += 2 * IN_DOUBT_NANOS;
        fetch(1);
        tail.failed(ClientException.of("The leader has changed", Errors.NOT_LEADER_OR_FOLLOWER), ClientConfig.DEFAULT, nowNanos);
        catchUp();
        end(7, true);
        catchUp();
        assertThat(received).containsExactly("b1", "b2", "a1", "a2");
        assertThat(tail.failure()).isNull();
    }

    @Test
    void aTransactionThatWasOpenAtTheStartGivesOnlyItsLaterRecords() {
        append(7, "a1");
        append(8, "a2");
        tail = tailFrom(log.size());
        append(7, "a3");
        end(8, true);
        end(7, true);
        catchUp();
        assertThat(received).containsExactly("a3");
    }

    @Test
    void recordsBeyondTheMemoryLimitOvertakeAtOnce() {
        append(7, "a-");
        append(NONE, series("a", MAX_RECORDS));
        append(NONE, "ax", "ay");
        catchUp();
        assertThat(received).containsExactly("a0", "a1");
    }

    @Test
    void aLargeTransactionIsReadAgainAfterItsCommit() {
        append(7, series("a", 5 * MAX_RECORDS));
        catchUp();
        end(7, true);
        append(NONE, "ax");
        fetch(2);
        assertThat(received).isEmpty();
        assertThat(tail.nextOffset()).isZero();
        catchUp();
        assertThat(received).startsWith(series("a", 5 * MAX_RECORDS)).endsWith("ax").hasSize(5 * MAX_RECORDS + 1);
    }

    @Test
    void aLaterMarkerDoesNotCommitRecordsWhoseOwnMarkerWasDeleted() {
        append(7, "a1");
        catchUp();
        end(7, false);
        append(7, "a2");
        end(7, true);
        tail.continueAt(2, nowNanos);
        catchUp();
        assertThat(received).containsExactly("a2");
    }

    @Test
    void eachCommittedRecordOfARandomLogComesOnceAndInItsProducersOrder() {
        Random random = new Random(71);
        List<List<String>> open = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<String> committed = new ArrayList<>();
        for (int step = 0; step < 5_000; step++) {
            int producer = random.nextInt(open.size() + 1);
            String text = (random.nextBoolean() ? "a" : "b") + producer + "-" + step;
            if (producer == open.size()) {
                append(NONE, text);
                committed.add(text);
            } else if (random.nextInt(8) > 0) {
                append(producer, text);
                open.get(producer).add(text);
            } else {
                boolean commit = random.nextBoolean();
                end(producer, commit);
                committed.addAll(commit ? open.get(producer) : List.of());
                open.get(producer).clear();
            }
            if (random.nextInt(4) == 0) {
                nowNanos += random.nextLong(GRACE_NANOS);
                fetch(1 + random.nextInt(40));
            }
        }
        IntStream.range(0, open.size()).forEach(producer -> end(producer, false));
        catchUp();
        assertThat(received).hasSameSizeAs(committed);
        for (String prefix : List.of("a0", "a1", "a2", "a3", "b0", "b1", "b2", "b3")) {
            assertThat(received.stream().filter(text -> text.startsWith(prefix)).toList())
                    .isEqualTo(committed.stream().filter(text -> text.startsWith(prefix)).toList());
        }
    }
}
