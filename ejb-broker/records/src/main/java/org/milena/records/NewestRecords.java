package org.milena.records;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.records.TopicReader.Found;

/**
 * Finds the newest records of a topic. Offsets have gaps, where records were compacted or transactions ended: so it looks back from the end,
 * further each time, until there are enough.
 */
public final class NewestRecords {

    private static final int WIDER = 4;
    /** With four times the width each time, the last look spans four million offsets for a hundred records. */
    private static final int MOST_LOOKS = 8;
    private static final Comparator<Found> BY_TIME = Comparator.comparing((Found found) -> found.record().timestamp()).thenComparing(Found::partition)
            .thenComparing(found -> found.record().offset());

    private final TopicReader reader;
    private final Executor threads;
    private final int most;

    /** @param most as many records at most; fewer when they are large */
    public NewestRecords(TopicReader reader, Executor threads, int most) {
        this.reader = reader;
        this.threads = threads;
        this.most = most;
    }

    /** The newest last. */
    public CompletionStage<List<Found>> of(List<Integer> partitions) {
        CompletionStage<List<Found>> all = CompletableFuture.completedStage(List.of());
        for (int partition : partitions) { // one after the other: so many at most are in memory
            all = all.thenCompose(kept -> of(partition).thenApply(more -> newest(kept, more)));
        }
        return all;
    }

    private List<Found> newest(List<Found> some, List<Found> others) {
        List<Found> all = new ArrayList<>(some);
        all.addAll(others);
        all.sort(BY_TIME);
        Tail tail = new Tail();
        all.forEach(tail::add);
        return tail.list();
    }

    private CompletionStage<List<Found>> of(int partition) {
        return reader.offsets(partition).thenCompose(offsets -> {
            long end = reader.committed() ? offsets.stableEnd() : offsets.end();
            return back(partition, offsets.first(), end, most, List.of(), 1);
        });
    }

    /** @param later what was found behind {@code end} */
    private CompletionStage<List<Found>> back(int partition, long first, long end, long width, List<Found> later, int looks) {
        long from = Math.max(first, end - width);
        Tail tail = new Tail();
        return between(partition, from, end, tail).thenCompose(done -> {
            later.forEach(tail::add);
            return tail.isFull() || from == first || looks == MOST_LOOKS ? CompletableFuture.completedStage(tail.list())
                    : back(partition, first, from, width * WIDER, tail.list(), looks + 1);
        });
    }

    private CompletionStage<Void> between(int partition, long from, long end, Tail tail) {
        return from >= end ? CompletableFuture.completedStage(null)
                : reader.read(partition, from, RecordQuery.MAX_RECORDS).thenComposeAsync(page -> {
                    page.records().stream().filter(record -> record.offset() < end).forEach(record -> tail.add(new Found(partition, record)));
                    return between(partition, page.next() > from ? page.next() : end, end, tail);
                }, threads);
    }

    /** Keeps the last records that it is given. */
    private final class Tail {

        private final Deque<Found> kept = new ArrayDeque<>();
        private long bytes;
        private boolean full;

        void add(Found record) {
            kept.add(record);
            bytes += record.bytes();
            while (kept.size() > most || bytes > RecordQuery.MAX_SHOWN_BYTES && kept.size() > 1) {
                bytes -= kept.remove().bytes();
                full = true;
            }
            full |= kept.size() == most;
        }

        boolean isFull() {
            return full;
        }

        List<Found> list() {
            return List.copyOf(kept);
        }
    }
}
