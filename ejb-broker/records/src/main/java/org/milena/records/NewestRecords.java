package org.milena.records;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Finds the newest records of a topic without blocking: by offset within a partition, and by timestamp across partitions. Used once. */
public final class NewestRecords {

    /** Bounds the scan of a partition that consists mostly of gaps, to this many offsets for each record wanted. */
    private static final long MAX_OFFSETS_PER_RECORD = 22_000;

    private final TopicReader reader;
    private final Executor executor;
    private final int limit;
    private final SearchResults findings;
    private final List<PartitionCursor> cursors = new ArrayList<>();
    private final List<PartitionCursor> bounded = new ArrayList<>();

    /**
     * A page of records.
     *
     * @param records   the newest last
     * @param older     where the next older page ends in each partition; empty if there is none
     * @param truncated a limit on memory or on scanned offsets may have left out records that belong to this page
     */
    public record Page(List<Message> records, List<Position> older, boolean truncated) {
    }

    /** @param limit the number of records wanted */
    public NewestRecords(TopicReader reader, Executor executor, int limit) {
        this.reader = reader;
        this.executor = executor;
        this.limit = limit;
        this.findings = new SearchResults(true, limit);
    }

    /** Reads the newest records of these partitions. */
    public CompletionStage<Page> of(List<Integer> partitions) {
        return before(partitions.stream().map(partition -> new Position(partition, Long.MAX_VALUE, false)).toList());
    }

    /** Reads the newest records below these offsets. Partitions are read one after the other, which bounds the memory needed. */
    public CompletionStage<Page> before(List<Position> ends) {
        CompletionStage<Void> all = CompletableFuture.completedStage(null);
        for (Position end : ends) {
            all = all.thenCompose(done -> scan(end));
        }
        return all.thenApply(done -> page());
    }

    private CompletionStage<Void> scan(Position before) {
        return reader.offsets(before.partition()).thenCompose(offsets -> {
            long end = Math.min(before.offset(), reader.committed() ? offsets.stableEnd() : offsets.end());
            long start = Math.max(offsets.first(), end - limit * MAX_OFFSETS_PER_RECORD);
            PartitionCursor cursor = new PartitionCursor(before.partition(), start, end, true, limit);
            cursors.add(cursor);
            if (start > offsets.first()) {
                bounded.add(cursor);
            }
            return scan(cursor);
        });
    }

    private CompletionStage<Void> scan(PartitionCursor cursor) {
        if (!findings.needsMoreFrom(cursor)) {
            return CompletableFuture.completedStage(null);
        }
        return reader.read(cursor.partition(), cursor.fetchOffset(), cursor.fetchLimit()).thenComposeAsync(page -> {
            cursor.advance(page).forEach(stored -> findings.add(new Message(cursor.partition(), stored)));
            return scan(cursor);
        }, executor);
    }

    private Page page() {
        boolean more = !bounded.isEmpty() || cursors.stream().anyMatch(findings::hasMore);
        List<Position> older = cursors.stream().map(cursor -> new Position(cursor.partition(), findings.boundary(cursor), false)).toList();
        boolean truncated = findings.isShortened() || !bounded.stream().allMatch(findings::hasMore);
        return new Page(findings.list(false), more ? older : List.of(), truncated);
    }
}
