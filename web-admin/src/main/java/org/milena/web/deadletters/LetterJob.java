package org.milena.web.deadletters;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.records.content.ContentReader;
import org.milena.web.deadletters.LetterLog.Chunk;
import org.milena.web.deadletters.LetterLog.Found;
import org.milena.web.deadletters.LetterSelection.Place;

/**
 * Replays or discards a {@link LetterSelection}. It ends at the offsets that the partitions have when it begins, so a record that fails again is not
 * replayed a second time. The broker closes each dead letter once, so jobs may overlap, also on different servers.
 *
 * <p>One thread runs a job. Others may read its progress, wait for it and stop it.
 */
public final class LetterJob implements Runnable {

    private static final System.Logger LOG = System.getLogger(LetterJob.class.getName());
    /** Bounds the memory that single dead letters take until they are closed. */
    private static final long MAX_COLLECTED_BYTES = 8 << 20;

    /** What happens to the dead letters. */
    public enum Action { REPLAY, DISCARD }

    /** The state of a job. */
    public enum State {
        RUNNING, DONE,
        /** The user or the time limit has stopped it. */
        STOPPED,
        FAILED,
        /** It stopped because closed and open dead letters would alternate too often to be stored. */
        SCATTERED
    }

    /**
     * The progress or the outcome of a job.
     *
     * @param closed       the dead letters that this job has replayed or discarded
     * @param unreplayable they stay open because of an {@link DeadLetter.Obstacle}
     * @param inUse        they stay open because a consumer of the dead-letter queue holds them
     * @param notOpen      the selected places without an open dead letter
     * @param unsearched   they stay open because the search could not examine them completely
     * @param undecided    they may have been closed too, by a request that failed without a known outcome
     * @param problem      why it failed, or else why the first dead letter is in use; null if neither applies
     */
    public record Report(Action action, State state, long closed, long unreplayable, long inUse, long notOpen, long unsearched, long undecided,
                         String problem) {

        /** Whether a selected dead letter may still be open. */
        public boolean isIncomplete() {
            return state == State.STOPPED || unreplayable + inUse + unsearched > 0;
        }
    }

    private final LetterSources sources;
    private final Caller caller;
    private final String topic;
    private final Action action;
    private final LetterSelection selection;
    private final LetterFilter.Matcher matcher;
    private final LetterCloser closer;
    private final CountDownLatch finished = new CountDownLatch(1);
    /** Where each partition continues. */
    private final Map<Integer, Long> positions;
    private BooleanSupplier timeIsUp = () -> false;
    private LetterCursor until;
    private volatile State state = State.RUNNING;
    private volatile boolean stopRequested;
    private volatile long unsearched;
    private volatile RuntimeException failure;

    /** @param content decodes the topic's keys and values for a search */
    public LetterJob(LetterSources sources, Caller caller, String topic, Action action, LetterSelection selection, ContentReader content) {
        this.sources = sources;
        this.caller = caller;
        this.topic = topic;
        this.action = action;
        this.selection = selection;
        this.matcher = selection.filter().matcher(content);
        this.closer = new LetterCloser(sources, caller, topic, action == Action.REPLAY, this::stopsWithinChunk);
        this.positions = new HashMap<>(selection.from().offsets());
    }

    /** Runs until a condition holds, but not before it has made some progress. A job from {@link #next} does the rest. */
    public void runUntil(BooleanSupplier condition) {
        timeIsUp = condition;
        run();
    }

    private boolean stopsWithinChunk() {
        return stopRequested || (closer.tally().closed() > 0 && timeIsUp.getAsBoolean());
    }

    @Override
    public void run() {
        try {
            LetterLog log = new LetterLog(sources, caller, topic);
            until = log.limit(selection.until());
            boolean done = closeSelected(log);
            closer.authorize();
            if (done && lacksPartition(log)) {
                throw log.unavailable().get(0);
            }
            state = done ? State.DONE : State.STOPPED;
        } catch (OperationException e) {
            failure = e;
            state = e.error().equals(LetterCloser.SCATTERED) ? State.SCATTERED : State.FAILED;
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Cannot close the dead letters of " + topic, e);
            failure = e;
            state = State.FAILED;
        } finally {
            finished.countDown();
        }
    }

    private boolean closeSelected(LetterLog log) {
        try {
            return selection.places() == null ? closeMatching(log) : closePlaces(log);
        } catch (OperationException e) {
            if (e.error().endsWith("AUTHORIZATION_FAILED")) {
                closer.authorize(); // A refused read is not audited, and names a lesser right than the job needs.
            }
            throw e;
        }
    }

    private boolean lacksPartition(LetterLog log) {
        return !log.unavailable().isEmpty()
                && (selection.places() == null || !selection.places().stream().map(Place::partition).allMatch(log.partitions()::contains));
    }

    private boolean closeMatching(LetterLog log) {
        boolean hasProgress = false;
        for (int partition : log.partitions()) {
            long end = Math.min(log.end(partition), until.of(partition));
            long position = log.skipClosed(partition, selection.from().of(partition));
            while (position < end) {
                if (stopRequested || (hasProgress && timeIsUp.getAsBoolean())) {
                    return false;
                }
                Chunk chunk = log.read(partition, position, RecordQuery.MAX_RECORDS, /* includeClosed */ false);
                if (!closer.close(chunk.letters().stream()
                        .filter(found -> found.letter().record().offset() < end && matcher.matches(found.letter())).toList())) {
                    return false;
                }
                position = log.skipClosed(partition, chunk.next());
                positions.put(partition, position);
                unsearched = matcher.unsearched();
                hasProgress = true;
            }
        }
        return true;
    }

    private boolean closePlaces(LetterLog log) {
        for (int partition : log.partitions()) {
            List<Found> collected = new ArrayList<>();
            for (Place place : selection.places()) {
                if (place.partition() == partition) {
                    log.read(partition, place.offset(), 1, /* includeClosed */ false).letters().stream()
                            .filter(found -> found.letter().record().offset() == place.offset()).forEach(collected::add);
                }
                if (collected.stream().mapToLong(found -> found.letter().bytes()).sum() > MAX_COLLECTED_BYTES && !flush(collected)) {
                    return false;
                }
            }
            if (!flush(collected)) {
                return false;
            }
        }
        return true;
    }

    private boolean flush(List<Found> collected) {
        boolean done = closer.close(collected);
        collected.clear();
        return done;
    }

    /** Asks the job to stop after its current batch. */
    void stop() {
        stopRequested = true;
    }

    /** Waits until the job has ended, for at most the given time. */
    void await(long millis) {
        try {
            if (!finished.await(millis, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, () -> "The job for the dead letters of " + topic + " continues");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public Report report() {
        State current = state;
        LetterCloser.Tally tally = closer.tally();
        boolean hasSeenAllPlaces = current == State.DONE && selection.places() != null;
        long notOpen = hasSeenAllPlaces ? selection.places().size() - tally.closed() - tally.unreplayable() - tally.inUse() : 0;
        return new Report(action, current, tally.closed(), tally.unreplayable(), tally.inUse(), notOpen, unsearched, tally.undecided(),
                failure != null ? Objects.requireNonNullElse(failure.getMessage(), failure.toString()) : tally.refusal());
    }

    /** Empty unless the job has failed or is {@link State#SCATTERED}. */
    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /** What is left of the selection. Only the thread that has run the job may call it. */
    public LetterSelection next() {
        return new LetterSelection(selection.places(), selection.filter(), new LetterCursor(positions), until);
    }
}
