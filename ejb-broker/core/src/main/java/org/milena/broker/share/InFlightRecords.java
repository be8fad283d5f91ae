package org.milena.broker.share;

import static org.milena.broker.share.RecordState.ACQUIRED;
import static org.milena.broker.share.RecordState.ARCHIVING;
import static org.milena.broker.share.RecordState.AVAILABLE;
import static org.milena.broker.share.RecordState.BACKOFF;
import static org.milena.broker.share.RecordState.FINISHED;
import static org.milena.broker.share.RecordState.PENDING;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.group.share.state.PendingRange;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;

/**
 * The state machine of a share-partition: every transition between {@link RecordState}s. It performs no I/O, takes the time as an argument, and
 * collects the changes that must become durable. Not thread-safe.
 *
 * <p>The lock limit bounds the number of unfinished records, not their distance from the start offset as in Kafka. One slow or in-doubt record
 * therefore occupies one lock and never stops the partition.
 */
final class InFlightRecords {

    /**
     * Added to the durable delivery count of a rejected record whose dead letter is not written yet. The count then exceeds every delivery limit, so
     * the next leader writes the dead letter instead of delivering the record.
     */
    static final int REJECTED_COUNT = 1 << 12;
    /** With more unwritten changes than this, the next write carries the whole state instead. */
    private static final int MAX_CHANGES = 4096;

    private final RunMap runs;
    private ShareGroupConfig config;
    private List<StateRange> changes = new ArrayList<>();
    private boolean writeAll;
    /** No lock or backoff ends earlier. */
    private long nextDeadlineMs = Long.MAX_VALUE;

    private long accepted;
    private long released;
    private long rejected;
    private long lockTimeouts;
    private long redeliveries;
    private long exhausted;
    private long deadLetters;

    InFlightRecords(ShareState state, ShareGroupConfig config) {
        this.config = config;
        this.runs = new RunMap(state.startOffset());
        state.ranges().stream().filter(StateRange::finished).forEach(range -> skip(range.firstOffset(), range.lastOffset()));
        changes.clear();
        writeAll = false;
        for (PendingRange range : state.pending()) {
            PendingAcknowledgement pending = PendingAcknowledgement.loaded(range.producerId());
            for (Run run : unclaimed(range.firstOffset(), range.lastOffset())) {
                run.deliveryCount = range.deliveryCount();
                run.pending = pending;
                runs.move(run, PENDING);
            }
        }
        state.ranges().stream().filter(range -> !range.finished()).forEach(this::loadAvailable);
    }

    private void loadAvailable(StateRange range) {
        for (Run run : unclaimed(range.firstOffset(), range.lastOffset())) {
            run.deliveryCount = range.deliveryCount() % REJECTED_COUNT;
            if (range.deliveryCount() >= config.deliveryCountLimit()) {
                archive(run, range.deliveryCount() >= REJECTED_COUNT);
            }
        }
    }

    void configure(ShareGroupConfig current) {
        config = current;
    }

    long startOffset() {
        return runs.startOffset();
    }

    long count(RecordState state) {
        return runs.count(state);
    }

    long nextDeadlineMs() {
        return nextDeadlineMs;
    }

    /** Whether nothing would be lost or delayed if the state were dropped and loaded again. */
    boolean isIdle() {
        return runs.unfinished() == runs.count(AVAILABLE) && !hasChanges();
    }

    // ---- acquiring

    /** The first offset that can be acquired if the log has it; {@link Long#MAX_VALUE} at the lock limit if there is nothing to redeliver. */
    long nextOffset() {
        long offset = runs.firstUnclaimed();
        if (freeLocks() > 0) {
            return offset;
        }
        Run available = runs.next(AVAILABLE, offset);
        return available == null ? Long.MAX_VALUE : available.first;
    }

    private long freeLocks() {
        return Math.max(0, config.maxRecordLocks() - runs.unfinished());
    }

    /** Acquires what the limits allow of the batch with these offsets. */
    void acquire(Acquisition acquisition, long batchFirst, long batchLast, long nowMs) {
        long offset = Math.max(batchFirst, runs.startOffset());
        while (offset <= batchLast && acquisition.room() > 0) {
            Run run = runs.at(offset);
            if (run != null && run.state != AVAILABLE) {
                offset = run.last + 1;
                continue;
            }
            long last = Math.min(batchLast, run == null ? runs.endOfGap(offset) : run.last);
            long wanted = Math.min(last - offset + 1, acquisition.room());
            long size = run == null ? newRecords(acquisition, wanted) : redeliveries(acquisition, run, wanted, batchLast - batchFirst + 1);
            if (size > 0) {
                lock(run == null ? runs.add(offset, offset + size - 1) : runs.carve(offset, offset + size - 1).get(0), acquisition, nowMs);
            }
            offset = last + 1;
        }
        if (freeLocks() == 0 && runs.count(AVAILABLE) == 0) {
            acquisition.stop();
        }
    }

    /** A fetch that has records already does not begin a batch that it cannot complete, because the batch would be sent twice. */
    private long newRecords(Acquisition acquisition, long wanted) {
        if (wanted > freeLocks() && acquisition.count() > 0 && !acquisition.isExact()) {
            acquisition.stop();
            return 0;
        }
        return Math.min(wanted, freeLocks());
    }

    /**
     * As in Kafka, late redeliveries come in ever smaller portions and the last one alone. A record that crashes its consumer then does not take its
     * neighbours to the delivery limit.
     */
    private long redeliveries(Acquisition acquisition, Run run, long wanted, long batchSize) {
        int limit = config.deliveryCountLimit();
        int threshold = Math.max(2, (limit + 1) / 2);
        if (run.deliveryCount < threshold) {
            return wanted;
        }
        acquisition.stop();
        if (acquisition.count() > 0) {
            return 0;
        }
        return run.deliveryCount >= limit - 1 ? 1 : Math.max(1, Math.min(wanted, batchSize >> (run.deliveryCount - threshold + 1)));
    }

    private void lock(Run run, Acquisition acquisition, long nowMs) {
        if (run.deliveryCount++ > 0) {
            redeliveries += run.size();
        }
        run.member = acquisition.member();
        run.awaitsDeadLetter = false;
        runs.move(run, ACQUIRED);
        setDeadline(run, nowMs + config.recordLockDurationMs());
        acquisition.add(run.first, run.last, run.deliveryCount);
        runs.mergeAcquired(run);
    }

    /** Takes back an acquisition that the member has not received. It does not count as a delivery. */
    void undo(Acquisition acquisition) {
        for (AcquiredRecords range : acquisition.ranges()) {
            for (Run run : runs.carve(range.firstOffset(), range.lastOffset())) {
                if (run.isHeldBy(acquisition.member()) && run.deliveryCount == range.deliveryCount()) {
                    releaseUncounted(run);
                }
            }
        }
    }

    /** Needs no write, because the durable count does not include a delivery in progress. */
    private void releaseUncounted(Run run) {
        run.deliveryCount--;
        runs.move(run, AVAILABLE);
    }

    /** Finishes offsets that have no record to deliver: deleted, compacted or aborted ones, and markers. Those that are in use are left alone. */
    void skip(long first, long last) {
        unclaimed(first, last).forEach(this::finish);
    }

    /** The available runs in a range, after adding runs for its undelivered offsets. */
    private List<Run> unclaimed(long from, long last) {
        long first = Math.max(from, runs.startOffset());
        if (first > last) {
            return List.of();
        }
        for (long offset = first; offset <= last;) {
            Run run = runs.at(offset);
            offset = (run != null ? run : runs.add(offset, Math.min(last, runs.endOfGap(offset)))).last + 1;
        }
        List<Run> found = runs.carve(first, last);
        found.removeIf(run -> run.state != AVAILABLE);
        return found;
    }

    // ---- acknowledging

    /**
     * Applies all of the acknowledgements or none. Offsets below the start offset are ignored. The release of a pending record takes effect
     * only if its transaction aborts.
     *
     * @param acknowledgements ascending and disjoint
     */
    void acknowledge(String member, List<Acknowledgement> acknowledgements, long nowMs) {
        for (Acknowledgement each : acknowledgements) {
            if (each.type().renews() && !config.renewEnabled()) {
                throw new InvalidRecordStateException("Renewing record locks is disabled for this group by share.renew.acknowledge.enable");
            }
            if (each.lastOffset() >= runs.endOffset() && !runs.all().isEmpty()) {
                throw new InvalidRequestException("Offset " + each.lastOffset() + " is past the last offset that has been delivered");
            }
            requireAll(Math.max(each.firstOffset(), runs.startOffset()), each.lastOffset(),
                    run -> run.isHeldBy(member) || run.awaitsReleaseBy(member) && (each.type().releases() || each.type().renews()));
        }
        for (Acknowledgement each : acknowledgements) {
            for (Run run : runs.carve(each.firstOffset(), each.lastOffset())) {
                if (run.state != PENDING) {
                    apply(run, each.type(), nowMs);
                } else if (each.type().releases()) {
                    run.releaseOnAbort = each.type();
                }
            }
        }
    }

    private void requireAll(long first, long last, Predicate<Run> held) {
        for (long offset = first; offset <= last;) {
            Run run = runs.at(offset);
            if (run == null || !held.test(run)) {
                throw new InvalidRecordStateException("Offset " + offset + " is not acquired by this member. Its lock may have expired.");
            }
            offset = run.last + 1;
        }
    }

    private void apply(Run run, Acknowledgement.Type type, long nowMs) {
        switch (type) {
            case ACCEPT -> {
                accepted += run.size();
                finish(run);
            }
            case RELEASE -> {
                released += run.size();
                deliveryFailed(run);
            }
            case RELEASE_UNCOUNTED -> releaseUncounted(run);
            case REJECT -> {
                rejected += run.size();
                archive(run, true);
            }
            case RENEW, RENEW_FOR_DEAD_LETTER -> {
                run.awaitsDeadLetter = type == Acknowledgement.Type.RENEW_FOR_DEAD_LETTER;
                setDeadline(run, nowMs + config.recordLockDurationMs());
            }
            default -> finish(run);
        }
    }

    /** Releases all locks of a member whose session has ended. */
    void releaseAll(String member) {
        matching(each -> each.awaitsReleaseBy(member)).forEach(run -> run.releaseOnAbort = Acknowledgement.Type.RELEASE);
        for (Run run : matching(each -> each.isHeldBy(member))) {
            released += run.size();
            deliveryFailed(run);
        }
    }

    /** Ends the locks and backoffs that are due. */
    void expire(long nowMs) {
        if (nowMs < nextDeadlineMs) {
            return;
        }
        nextDeadlineMs = Long.MAX_VALUE;
        for (Run run : matching(each -> each.state == ACQUIRED || each.state == BACKOFF)) {
            if (run.deadlineMs > nowMs) {
                setDeadline(run, run.deadlineMs);
            } else if (run.state == BACKOFF) {
                runs.move(run, AVAILABLE);
            } else {
                lockTimeouts += run.size();
                deliveryFailed(run);
            }
        }
    }

    private List<Run> matching(Predicate<Run> condition) {
        return runs.all().stream().filter(condition).toList();
    }

    private void setDeadline(Run run, long deadlineMs) {
        run.deadlineMs = deadlineMs;
        nextDeadlineMs = Math.min(nextDeadlineMs, deadlineMs);
    }

    private void deliveryFailed(Run run) {
        if (run.deliveryCount >= config.deliveryCountLimit()) {
            exhausted += run.size();
            archive(run, false);
        } else {
            runs.move(run, AVAILABLE);
            changed(durable(run));
        }
    }

    private void archive(Run run, boolean byMember) {
        if (config.deadLetterTopic() == null) {
            finish(run);
        } else {
            run.rejected = byMember;
            runs.move(run, ARCHIVING);
            changed(durable(run));
        }
    }

    private void finish(Run run) {
        changed(StateRange.finished(run.first, run.last));
        runs.move(run, FINISHED);
    }

    // ---- transactions

    /**
     * The records that one call to the coordinator has made pending.
     *
     * @param ranges  with their delivery counts
     * @param parties more than one if the call repeats earlier ones
     */
    record Pinned(List<StateRange> ranges, Set<PendingAcknowledgement> parties) {
    }

    /** Makes all of the records pending, or none. Those that the same transaction has made pending already count as held. */
    Pinned pin(String member, List<Acknowledgement> ranges, PendingAcknowledgement acknowledgement) {
        for (Acknowledgement range : ranges) {
            requireAll(range.firstOffset(), range.lastOffset(), run -> run.isHeldBy(member) || run.state == PENDING && member.equals(run.member)
                    && run.pending.producerId == acknowledgement.producerId && run.pending.producerEpoch == acknowledgement.producerEpoch);
        }
        Pinned pinned = new Pinned(new ArrayList<>(), Collections.newSetFromMap(new IdentityHashMap<>(2)));
        for (Acknowledgement range : ranges) {
            for (Run run : runs.carve(range.firstOffset(), range.lastOffset())) {
                if (run.state == ACQUIRED) {
                    run.pending = acknowledgement;
                    run.releaseOnAbort = acknowledgement.onAbort.awaitsRelease() ? null : Acknowledgement.Type.RELEASE;
                    runs.move(run, PENDING);
                }
                pinned.ranges().add(StateRange.available(run.first, run.last, run.deliveryCount));
                pinned.parties().add(run.pending);
            }
        }
        pinned.parties().forEach(party -> party.callsInFlight++);
        return pinned;
    }

    /**
     * The call to the coordinator has completed. If it is certain that nothing was written, the member holds its locks again.
     *
     * @param nextRead the number that the next read of the durable state will have
     */
    void pinCompleted(Pinned pinned, boolean mayBeWritten, long nextRead) {
        for (PendingAcknowledgement party : pinned.parties()) {
            party.callsInFlight--;
            party.mayBeWritten |= mayBeWritten;
            party.firstConclusiveRead = nextRead;
            if (party.callsInFlight == 0 && !party.mayBeWritten) {
                for (Run run : matching(each -> each.state == PENDING && each.pending == party)) {
                    runs.move(run, ACQUIRED);
                    setDeadline(run, run.deadlineMs);
                }
            }
        }
    }

    /**
     * Applies the outcomes of the transactions that a read of the durable state shows to have ended.
     *
     * @return whether there were any
     */
    boolean resolve(ShareState state, long read, long nowMs) {
        long before = runs.count(PENDING);
        commit(0, state.startOffset() - 1);
        state.ranges().stream().filter(StateRange::finished).forEach(range -> commit(range.firstOffset(), range.lastOffset()));
        Set<Run> undecided = Collections.newSetFromMap(new IdentityHashMap<>());
        state.pending().forEach(range -> undecided.addAll(runs.carve(range.firstOffset(), range.lastOffset())));
        for (Run run : matching(each -> each.state == PENDING && each.pending.isShownBy(read) && !undecided.contains(each))) {
            aborted(run, nowMs);
        }
        return runs.count(PENDING) < before;
    }

    /** A durable delivery count never decreases, so the run stays pending until the member's release, for at most one lock duration. */
    private void aborted(Run run, long nowMs) {
        PendingAcknowledgement pending = run.pending;
        pending.releaseDeadlineMs = Math.min(pending.releaseDeadlineMs, nowMs + config.recordLockDurationMs());
        if (run.releaseOnAbort == null && nowMs < pending.releaseDeadlineMs) {
            return;
        }
        apply(run, run.releaseOnAbort == null ? Acknowledgement.Type.RELEASE : run.releaseOnAbort, nowMs);
        if (run.state == AVAILABLE && pending.onAbort.backoffMs() > 0) {
            runs.move(run, BACKOFF);
            setDeadline(run, nowMs + pending.onAbort.backoffMs());
        }
    }

    /** Also finishes available records, which a transaction has committed whose acknowledgement reached the coordinator late. */
    private void commit(long first, long last) {
        if (last >= runs.startOffset()) {
            for (Run run : runs.carve(first, last)) {
                if (run.state == PENDING || run.state == AVAILABLE || run.state == BACKOFF) {
                    accepted += run.size();
                    runs.move(run, FINISHED);
                }
            }
        }
    }

    // ---- dead letters

    /** A copy of the first archiving run at or after the offset, or else of the very first; null if there is none. */
    Run nextArchiving(long offset) {
        Run run = runs.next(ARCHIVING, offset);
        long first = run == null ? 0 : offset;
        run = run == null ? runs.next(ARCHIVING, 0) : run;
        if (run == null) {
            return null;
        }
        Run copy = new Run(Math.max(first, run.first), run.last, ARCHIVING, run.deliveryCount);
        copy.rejected = run.rejected;
        return copy;
    }

    /** The dead letters of these offsets are written, or none are needed. */
    void archived(long first, long last, int letters) {
        deadLetters += letters;
        runs.carve(first, last).stream().filter(run -> run.state == ARCHIVING).toList().forEach(this::finish);
    }

    // ---- durable state

    boolean hasChanges() {
        return writeAll || !changes.isEmpty();
    }

    /** Returns what has changed since the last call, at or above the start offset. */
    List<StateRange> takeChanges() {
        List<StateRange> taken = changes;
        if (writeAll) {
            runs.all().stream().map(InFlightRecords::durable).filter(range -> range.finished() || range.deliveryCount() > 0).forEach(taken::add);
        }
        taken.removeIf(range -> range.lastOffset() < runs.startOffset());
        changes = new ArrayList<>();
        writeAll = false;
        return taken;
    }

    /** Makes the next write carry the whole state, because changes may have been lost. */
    void changeAll() {
        writeAll = true;
        changes.clear();
    }

    private void changed(StateRange change) {
        if (changes.size() >= MAX_CHANGES) {
            changeAll();
        } else if (!writeAll) {
            changes.add(change);
        }
    }

    /** A delivery that is still in progress is not counted. */
    private static StateRange durable(Run run) {
        return switch (run.state) {
            case FINISHED -> StateRange.finished(run.first, run.last);
            case ACQUIRED, PENDING -> StateRange.available(run.first, run.last, Math.max(0, run.deliveryCount - 1));
            case ARCHIVING -> StateRange.available(run.first, run.last, run.deliveryCount + (run.rejected ? REJECTED_COUNT : 0));
            case AVAILABLE, BACKOFF -> StateRange.available(run.first, run.last, run.deliveryCount);
        };
    }

    SharePartitionStatistics statistics(String groupId, TopicPartition partition) {
        long awaitingRedelivery = runs.count(BACKOFF) + (runs.count(AVAILABLE) == 0 ? 0
                : matching(run -> run.state == AVAILABLE && run.deliveryCount > 0).stream().mapToLong(Run::size).sum());
        long heldForDeadLetter = matching(run -> run.state == ACQUIRED && run.awaitsDeadLetter).stream().mapToLong(Run::size).sum();
        return new SharePartitionStatistics(groupId, partition, (int) (runs.count(ACQUIRED) - heldForDeadLetter), (int) runs.count(PENDING),
                (int) awaitingRedelivery, (int) (runs.count(ARCHIVING) + heldForDeadLetter), config.maxRecordLocks(), accepted, released, rejected,
                lockTimeouts, redeliveries, exhausted, deadLetters);
    }
}
