package org.milena.records;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;

/**
 * Reads partitions forwards, one after the other, until it has enough records or has reached the end of every partition. It does not block. An
 * instance is used for one read only.
 */
public final class ForwardScan {

    /** Limits the duration of a read if pages contain few visible records. The caller can continue from {@link #positions}. */
    private static final int MAX_PAGES = 50;

    private final TopicReader reader;
    private final Executor executor;
    private final List<Position> positions;
    private final int limit;
    private final List<Message> found = new ArrayList<>();
    private long bytes;
    private int pages;

    /** @param limit the maximum number of records */
    public ForwardScan(TopicReader reader, Executor executor, List<Position> startPositions, int limit) {
        this.reader = reader;
        this.executor = executor;
        this.positions = new ArrayList<>(startPositions);
        this.limit = limit;
    }

    /** Starts the scan. The stage completes with this instance, whose {@link #found} and {@link #positions} then hold the result. */
    public CompletionStage<ForwardScan> read() {
        for (int i = 0; i < positions.size(); i++) {
            if (!positions.get(i).end() && found.size() < limit && bytes < RecordQuery.MAX_SHOWN_BYTES && pages < MAX_PAGES) {
                int index = i;
                return reader.read(positions.get(i).partition(), positions.get(i).offset(), limit - found.size())
                        .thenComposeAsync(page -> add(index, page), executor);
            }
        }
        return CompletableFuture.completedStage(this);
    }

    private CompletionStage<ForwardScan> add(int index, RecordPage page) {
        int partition = positions.get(index).partition();
        page.records().stream().map(record -> new Message(partition, record)).forEach(record -> {
            found.add(record);
            bytes += record.payloadBytes();
        });
        pages++;
        positions.set(index, new Position(partition, page.next(), page.next() >= page.end()));
        return read();
    }

    /** Returns the records that were read, grouped by partition and in offset order within each partition. */
    public List<Message> found() {
        return found;
    }

    /** Returns the position in each partition from which a later read continues. */
    public List<Position> positions() {
        return positions;
    }

    /** Returns whether the scan has reached the end of every partition. */
    public boolean isAtEnd() {
        return positions.stream().allMatch(Position::end);
    }
}
