package org.milena.records;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;

/** Finds the newest records of a topic without blocking: by offset within a partition, and by timestamp across partitions. */
public final class NewestRecords {

    /** Bounds the scan of a partition that consists mostly of gaps, to this many offsets for each record wanted. */
    private static final long MAX_OFFSETS_PER_RECORD = 22_000;

    private final TopicReader reader;
    private final Executor executor;
    private final int limit;

    /** @param limit the number of records wanted; fewer are returned if they exceed {@link RecordQuery#MAX_SHOWN_BYTES} */
    public NewestRecords(TopicReader reader, Executor executor, int limit) {
        this.reader = reader;
        this.executor = executor;
        this.limit = limit;
    }

    /** Returns the newest record last. Partitions are read one after the other, which bounds the memory needed. */
    public CompletionStage<List<Message>> of(List<Integer> partitions) {
        CompletionStage<List<Message>> all = CompletableFuture.completedStage(List.of());
        for (int partition : partitions) {
            all = all.thenCompose(kept -> of(partition).thenApply(more -> merge(kept, more)));
        }
        return all;
    }

    private List<Message> merge(List<Message> some, List<Message> others) {
        Suffix newest = new Suffix();
        Stream.concat(some.stream(), others.stream()).sorted(Message.BY_TIME).forEach(newest::add);
        return newest.list();
    }

    private CompletionStage<List<Message>> of(int partition) {
        return reader.offsets(partition).thenCompose(offsets -> {
            long end = reader.committed() ? offsets.stableEnd() : offsets.end();
            long start = Math.max(offsets.first(), end - limit * MAX_OFFSETS_PER_RECORD);
            return scan(new PartitionCursor(partition, start, end, true, limit), new Suffix(), List.of());
        });
    }

    /**
     * @param window the records of the cursor's current window so far
     * @param newer  the records of the windows already read
     */
    private CompletionStage<List<Message>> scan(PartitionCursor cursor, Suffix window, List<Message> newer) {
        if (cursor.isDone()) {
            return CompletableFuture.completedStage(newer);
        }
        return reader.read(cursor.partition(), cursor.fetchOffset(), cursor.fetchLimit()).thenComposeAsync(page -> {
            cursor.advance(page).forEach(stored -> window.add(new Message(cursor.partition(), stored)));
            if (!cursor.isBetweenWindows()) {
                return scan(cursor, window, newer);
            }
            newer.forEach(window::add);
            return window.full ? CompletableFuture.completedStage(window.list()) : scan(cursor, new Suffix(), window.list());
        }, executor);
    }

    /** Keeps the records added last, within the limits on count and size. */
    private final class Suffix {

        private final Deque<Message> kept = new ArrayDeque<>();
        private long bytes;
        private boolean full;

        void add(Message message) {
            kept.add(message);
            bytes += message.payloadBytes();
            while (kept.size() > limit || bytes > RecordQuery.MAX_SHOWN_BYTES && kept.size() > 1) {
                bytes -= kept.remove().payloadBytes();
                full = true;
            }
            full |= kept.size() == limit;
        }

        List<Message> list() {
            return List.copyOf(kept);
        }
    }
}
