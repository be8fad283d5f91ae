package org.milena.records;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;
import org.milena.records.filter.RecordMatcher;

/**
 * A search through the partitions of a topic. It goes on where it is least far in time, so that what it has found is soon right, and ends when no
 * partition can have a record any more that belongs before the last one found.
 */
public final class Search {

    private static final int MAX_ATTEMPTS = 5;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int MAX_PROBLEMS = 10;

    /** What a search is doing. */
    public enum State {
        /** Others are being done. */
        WAITING,
        RUNNING,
        DONE,
        CANCELLED,
        /** Nothing could be read. */
        FAILED;

        public boolean isEnd() {
            return this != WAITING && this != RUNNING;
        }
    }

    /**
     * How far a search is.
     *
     * @param passed       offsets that it has behind it
     * @param total        offsets that there are; it may end long before
     * @param records      how many it has looked at
     * @param bytes        of their keys and values
     * @param found        how many it keeps
     * @param shortened    it would keep more, but they are too long
     * @param heldBack     offsets at the ends of the partitions that can't be read yet, because a transaction is open
     * @param failures     records of which the expression can't say anything; they were not found
     * @param firstFailure where and why; null when there is none
     * @param problems     what could not be read
     */
    public record Progress(State state, long passed, long total, long records, long bytes, int found, boolean shortened, long heldBack,
            long failures, String firstFailure, List<String> problems) {

        /** 0 to 100. */
        public int percent() {
            return state == State.DONE ? 100 : total == 0 ? 0 : (int) Math.min(99, passed * 100 / total);
        }
    }

    private final String id = UUID.randomUUID().toString();
    private final String user;
    private final SearchQuery query;
    private final RecordSource source;
    private final RecordMatcher matcher;
    private final Instant started;
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<PartitionCursor> cursors = new ArrayList<>();
    private boolean prepared;
    private int attempts;

    private volatile State state = State.WAITING;
    private volatile Instant ended;
    private volatile Findings findings;
    /** Written by the thread that searches, always as a whole. */
    private volatile Progress counted = new Progress(State.WAITING, 0, 0, 0, 0, 0, false, 0, 0, null, List.of());

    Search(String user, SearchQuery query, RecordSource source, ContentReader reader, Instant started) throws ExpressionException {
        this.user = user;
        this.query = query;
        this.source = source;
        this.started = started;
        this.matcher = new RecordMatcher(query.filter(), reader, () -> state == State.CANCELLED);
        this.findings = new Findings(order(false), query.limit());
    }

    /** By time over several partitions, by offset within one. */
    private Comparator<Message> order(boolean single) {
        Comparator<Message> order = single ? Message.BY_OFFSET : Message.BY_TIME;
        return query.isBackward() ? order.reversed() : order;
    }

    public String id() {
        return id;
    }

    public String user() {
        return user;
    }

    public SearchQuery query() {
        return query;
    }

    public Instant started() {
        return started;
    }

    public State state() {
        return state;
    }

    /** How long it took, or takes already. */
    public Duration duration() {
        return Duration.between(started, ended == null ? Instant.now() : ended);
    }

    /** Waits until it has ended, or for so long. */
    public void await(long millis) throws InterruptedException {
        end.await(millis, TimeUnit.MILLISECONDS);
    }

    /** What was found so far, in the order of the search. */
    public List<Message> messages() {
        return findings.list();
    }

    public Progress progress() {
        Progress now = counted;
        Findings found = findings;
        return new Progress(state, now.passed, now.total, now.records, now.bytes, found.size(), found.isShortened(), now.heldBack, now.failures,
                now.firstFailure, now.problems);
    }

    /** About what it keeps in memory. */
    int memory() {
        return findings.bytes();
    }

    /** What was found remains. */
    public void cancel() {
        change(State.CANCELLED);
    }

    /** Ends it with the reason. */
    void fail(String reason) {
        count(0, List.of(), reason);
        change(State.FAILED);
    }

    /** False when it had ended before. */
    private synchronized boolean change(State next) {
        if (state.isEnd()) {
            return false;
        }
        ended = next.isEnd() ? Instant.now() : null;
        state = next;
        if (next.isEnd()) {
            end.countDown();
        }
        return true;
    }

    /**
     * Goes on with the search.
     *
     * @param hadItsTurn asked after each page: whether others wait, and this one has had its turn
     * @return whether it is to go on later
     */
    boolean advance(BooleanSupplier hadItsTurn, Pace pace, LongSupplier nanoTime) throws InterruptedException {
        if (!change(State.RUNNING)) {
            return false;
        }
        try {
            if (!prepared) {
                prepare();
                prepared = true;
            }
            for (PartitionCursor next = next(); next != null; next = next()) {
                long begun = nanoTime.getAsLong();
                read(next);
                pace.rest(attempts > 0 ? RETRY_NANOS : nanoTime.getAsLong() - begun);
                if (state == State.CANCELLED) {
                    return false;
                }
                if (hadItsTurn.getAsBoolean()) {
                    return change(State.WAITING);
                }
            }
            change(cursors.isEmpty() && !counted.problems.isEmpty() ? State.FAILED : State.DONE);
        } catch (OperationException e) {
            fail(e.getMessage());
        }
        return false;
    }

    private void prepare() throws InterruptedException {
        List<Integer> existing = source.partitions();
        List<Integer> wanted = query.partitions().isEmpty() ? existing : List.copyOf(query.partitions());
        findings = new Findings(order(wanted.size() == 1), query.limit());
        long total = 0;
        long heldBack = 0;
        for (int partition : wanted) {
            if (state == State.CANCELLED) {
                return;
            }
            if (!existing.contains(partition)) {
                count(0, List.of(), "The topic has no partition " + partition);
                continue;
            }
            try {
                Offsets offsets = source.offsets(partition);
                PartitionCursor cursor = cursor(partition, offsets);
                cursors.add(cursor);
                total += cursor.total();
                heldBack += offsets.end() - offsets.stableEnd();
            } catch (OperationException e) {
                count(0, List.of(), e.getMessage());
            }
        }
        counted = new Progress(state, 0, total, 0, 0, 0, false, heldBack, 0, null, counted.problems);
    }

    private PartitionCursor cursor(int partition, Offsets offsets) throws InterruptedException {
        long first = offsets.first();
        if (query.start() == SearchQuery.Start.OFFSET) {
            first = Math.max(first, query.offset());
        } else if (query.start() == SearchQuery.Start.TIME) {
            first = Math.max(first, source.offsetAt(partition, query.since()));
        }
        long end = query.until() == null ? offsets.stableEnd() : Math.min(offsets.stableEnd(), source.offsetAt(partition, query.until()));
        int pageSize = query.filter().isEmpty() ? Math.min(query.limit(), RecordQuery.MAX_RECORDS) : RecordQuery.MAX_RECORDS;
        return new PartitionCursor(partition, Math.min(first, end), end, query.isBackward(), pageSize);
    }

    /** The partition to go on with; null when there is nothing more to be found. */
    private PartitionCursor next() {
        PartitionCursor next = null;
        for (PartitionCursor cursor : cursors) {
            if (!cursor.isDone()) {
                if (cursor.isNew()) {
                    return cursor;
                }
                if (next == null || isBefore(cursor.reachedTime(), next.reachedTime())) {
                    next = cursor;
                }
            }
        }
        return next != null && findings.isFull() && isBehindFindings(next) ? null : next;
    }

    private boolean isBehindFindings(PartitionCursor cursor) {
        StoredRecord last = findings.last().stored();
        return cursors.size() == 1 ? isBefore(last.offset(), cursor.reachedOffset())
                : !isBefore(cursor.reachedTime(), last.timestamp().toEpochMilli());
    }

    private boolean isBefore(long one, long other) {
        return query.isBackward() ? one > other : one < other;
    }

    private void read(PartitionCursor cursor) throws InterruptedException {
        long passed = cursor.passed();
        List<StoredRecord> page = List.of();
        String problem = null;
        try {
            page = source.read(cursor);
            attempts = 0;
        } catch (OperationException e) {
            attempts = e.retriable() && attempts < MAX_ATTEMPTS ? attempts + 1 : 0;
            if (attempts == 0) {
                problem = e.getMessage();
                cursors.remove(cursor);
            }
        }
        for (StoredRecord stored : page) {
            if (isInTime(stored) && matcher.matches(cursor.partition(), stored)) {
                findings.add(new Message(cursor.partition(), stored));
            }
        }
        count(cursor.passed() - passed, page, problem);
    }

    /** Timestamps need not rise with the offsets. */
    private boolean isInTime(StoredRecord stored) {
        return (query.start() != SearchQuery.Start.TIME || !stored.timestamp().isBefore(query.since()))
                && (query.until() == null || stored.timestamp().isBefore(query.until()));
    }

    private void count(long passed, List<StoredRecord> page, String problem) {
        Progress before = counted;
        long bytes = 0;
        for (StoredRecord stored : page) {
            bytes += Math.max(0, stored.keyBytes()) + Math.max(0, stored.valueBytes());
        }
        List<String> problems = before.problems;
        if (problem != null && problems.size() < MAX_PROBLEMS) {
            problems = new ArrayList<>(problems);
            problems.add(problem);
        }
        counted = new Progress(state, before.passed + passed, before.total, before.records + page.size(), before.bytes + bytes, 0, false,
                before.heldBack,
                matcher.failures(), matcher.firstFailure(), List.copyOf(problems));
    }
}
