package org.milena.records;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.records.TopicReader.Found;

/** Reads on in partitions, one after the other, until there are enough records or no more. */
public final class RecordWalk {

    /** So an answer comes soon, also where little of much is to be shown: the caller can read on. */
    private static final int MOST_PAGES = 50;

    private final TopicReader reader;
    private final Executor threads;
    private final List<Position> positions;
    private final int most;
    private final List<Found> found = new ArrayList<>();
    private long bytes;
    private int pages;

    /** @param most as many records at most */
    public RecordWalk(TopicReader reader, Executor threads, List<Position> from, int most) {
        this.reader = reader;
        this.threads = threads;
        this.positions = new ArrayList<>(from);
        this.most = most;
    }

    public CompletionStage<RecordWalk> read() {
        for (int i = 0; i < positions.size(); i++) {
            if (!positions.get(i).end() && found.size() < most && bytes < RecordQuery.MAX_SHOWN_BYTES && pages < MOST_PAGES) {
                int at = i;
                return reader.read(positions.get(i).partition(), positions.get(i).offset(), most - found.size())
                        .thenComposeAsync(page -> add(at, page), threads);
            }
        }
        return CompletableFuture.completedStage(this);
    }

    private CompletionStage<RecordWalk> add(int at, RecordPage page) {
        int partition = positions.get(at).partition();
        page.records().stream().map(record -> new Found(partition, record)).forEach(record -> {
            found.add(record);
            bytes += record.bytes();
        });
        pages++;
        positions.set(at, new Position(partition, page.next(), page.next() >= page.end()));
        return read();
    }

    public List<Found> found() {
        return found;
    }

    /** Where to read on. */
    public List<Position> positions() {
        return positions;
    }

    public boolean isAtEnd() {
        return positions.stream().allMatch(Position::end);
    }
}
