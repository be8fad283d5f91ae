package org.milena.broker.share;

import static org.milena.broker.share.RecordState.ACQUIRED;
import static org.milena.broker.share.RecordState.ARCHIVING;
import static org.milena.broker.share.RecordState.AVAILABLE;
import static org.milena.broker.share.RecordState.FINISHED;
import static org.milena.broker.share.RecordState.PENDING;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.group.share.state.DeadLetterAttempt;
import org.milena.broker.group.share.state.PendingRange;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.group.share.state.StateUpdate;
import org.milena.broker.share.Run.Failure;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * The state machine of a share-partition: every transition between {@link RecordState}s, except the acquisitions, which are left to the
 * {@link RecordDispatcher}. It performs no I/O, takes the time as an argument, and collects the changes that must become durable. Not thread-safe.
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

    private final UnfinishedRecords records;
    private final RunMap runs;
    private final RecordDispatcher dispatcher;
    private final ArchivingRecords archiving;
    private ShareGroupConfig config;

    private long accepted;
    private long released;
    private long rejected;
    private long lockTimeouts;
    private long exhausted;
    private long skipped;

    /** @param wallClock in milliseconds, for due times. All other times are on the monotonic clock */
    InFlightRecords(ShareState state, ShareGroupConfig config, LongSupplier wallClock) {
        this.records = new UnfinishedRecords(state.startOffset(), config.queue(), wallClock);
        this.runs = records.runs;
        this.dispatcher = new RecordDispatcher(records);
        this.archiving = new ArchivingRecords(records, state.attempt() == null ? 0 : state.attempt().number());
        this.skipped = state.skipped();
        configure(config, config.queue().maxWaiting());
        List<StateRange> failed = StateRestorer.restore(state, records, config.deliveryCountLimit());
        for (PendingRange range : state.pending()) {
            PendingAcknowledgement pending = PendingAcknowledgement.loaded(range.producerId());
            OperatorLocks.resume(this, range, pending);
            for (Run run : claimUnread(range.firstOffset(), range.lastOffset())) {
                run.deliveryCount = range.deliveryCount();
                run.pending = pending;
                run.follows = records.mode.ordered(); // as far as this leader knows
                runs.move(run, PENDING);
            }
        }
        if (state.attempt() != null && state.attempt().isOpenIn(state)) {
            resume(state.attempt());
        }
        for (StateRange range : failed) {
            Failure failure = range.deliveryCount() < REJECTED_COUNT ? Failure.DELIVERY_LIMIT
                    : range.dueMs() == StateRange.BY_OPERATOR ? Failure.OPERATOR : Failure.REJECTED;
            claimUnread(range.firstOffset(), range.lastOffset()).forEach(run -> archive(run, failure));
        }
    }

    /** The last leader may have copied these records, so they must not be delivered. */
    private void resume(DeadLetterAttempt attempt) {
        Failure failure = Failure.values()[attempt.cause()];
        archiving.setAttempt(attempt);
        if (failure == Failure.EXPIRED) {
            records.expiry.setTarget(attempt.topic());
        }
        for (StateRange range : attempt.ranges()) {
            for (Run run : claimUnread(range.firstOffset(), range.lastOffset())) {
                run.failure = failure;
                runs.move(run, ARCHIVING);
            }
        }
    }

    /** Claims records whose keys and priorities may not be known yet. */
    List<Run> claimUnread(long first, long last) {
        List<Run> claimed = records.claim(first, last);
        if (records.mode.ordered() || records.mode.prioritized()) {
            claimed.forEach(run -> LongStream.rangeClosed(run.first, run.last).forEach(records.unlinked::add));
        }
        return claimed;
    }

    /** @param maxWaiting how many records may wait without a lock */
    void configure(ShareGroupConfig current, int maxWaiting) {
        config = current;
        dispatcher.configure(current, maxWaiting);
    }

    /** Whether an option that decides how records are admitted has been switched since the state was loaded, so that it must be loaded again. */
    boolean isOutdated() {
        return !config.queue().admitsLike(records.mode);
    }

    UnfinishedRecords unfinished() {
        return records;
    }

    RecordDispatcher dispatcher() {
        return dispatcher;
    }

    ArchivingRecords archiving() {
        return archiving;
    }

    long startOffset() {
        return records.startOffset();
    }

    long count(RecordState state) {
        return runs.count(state);
    }

    /** When to call {@link #expire}. */
    long nextDeadlineMs(long nowMs) {
        return records.waiting.size() == 0 ? runs.nextDeadlineMs()
                : Math.min(runs.nextDeadlineMs(), records.waiting.nextPromotionMs(nowMs, records.wallMs()));
    }

    /** Whether nothing would be lost, delayed or missing from the statistics if the state were dropped. */
    boolean isIdle() {
        if (records.mode.delayed() && !records.expiry.isEnabled()) {
            return false; // A new record may have an invalid time, and the expiry sweep loads only the share-partitions of JMS again.
        }
        return runs.unfinished() == runs.count(AVAILABLE) && records.waiting.size() == 0 && awaitingRedelivery() == 0 && !hasChanges()
                && records.expiry.isEmpty() && !records.lookAhead.isAhead();
    }

    /** Whether records wait for earlier ones of their keys, and none is ready. */
    boolean waitsOnlyForKeys() {
        return records.waiting.size(Stage.BLOCKED) > 0 && records.waiting.size(Stage.READY) == 0;
    }

    /** Takes back an acquisition that the member has not received. It does not count as a delivery. */
    void undo(Acquisition acquisition) {
        for (AcquiredRecords range : acquisition.ranges()) {
            for (Run run : runs.carve(range.firstOffset(), range.lastOffset())) {
                if (run.isHeldBy(acquisition.member()) && run.deliveryCount == range.deliveryCount()) {
                    releaseUncounted(run, 0);
                }
            }
        }
    }

    /** Needs no write, because the durable count does not include a delivery in progress. The next leader does not know of the backoff. */
    private void releaseUncounted(Run run, long backoffMs) {
        run.deliveryCount--;
        makeAvailable(run, backoffMs == 0 ? 0 : records.wallMs() + backoffMs);
    }

    private void makeAvailable(Run run, long dueMs) {
        records.followed.failed(run);
        if (dueMs == 0 && !run.follows) {
            runs.move(run, AVAILABLE);
        } else {
            records.park(run, dueMs);
        }
    }

    /** Finishes offsets that have no record to deliver: compacted or aborted ones, and markers. Those that are in use are left alone. */
    void skip(long first, long last) {
        records.skip(first, last);
    }

    /** Finishes and counts the offsets that have been deleted from the log, unless they are in use. */
    void skipDeleted(long logStartOffset) {
        if (Math.min(Math.min(runs.firstUnclaimed(), records.waiting.next(0)), records.unlinked.next(0)) < logStartOffset) {
            long count = records.skip(0, logStartOffset - 1);
            skipped += count;
            if (count > 0) {
                records.changes.wantWrite();
            }
        }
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
            requireAll(Math.max(each.firstOffset(), startOffset()), each.lastOffset(),
                    run -> run.isHeldBy(member) || run.awaitsReleaseBy(member) && (each.type().releases() || each.type().renews()));
        }
        requireKeyOrder(acknowledgements.stream().filter(each -> each.type() == Acknowledgement.Type.ACCEPT).toList());
        for (Acknowledgement each : acknowledgements) {
            for (Run run : runs.carve(each.firstOffset(), each.lastOffset())) {
                if (run.state != PENDING) {
                    apply(run, each.type(), each.backoffMs(), nowMs);
                } else if (each.type().releases()) {
                    run.releaseOnAbort = each.type();
                    records.followed.failed(run);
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

    /** @param accepted ascending and disjoint */
    private void requireKeyOrder(List<Acknowledgement> accepted) {
        if (!records.mode.ordered()) {
            return;
        }
        LongPredicate isAccepted = offset -> Acknowledgement.includes(accepted, offset);
        for (Acknowledgement range : accepted) {
            for (Run run : runs.carve(range.firstOffset(), range.lastOffset())) {
                for (long offset = run.first; run.follows && run.state == ACQUIRED && offset <= run.last; offset++) {
                    if (!records.followed.mayAccept(offset, isAccepted)) {
                        throw new InvalidRecordStateException("Offset " + offset + " cannot be accepted before the earlier records of its key");
                    }
                }
            }
        }
    }

    private void apply(Run run, Acknowledgement.Type type, int backoffMs, long nowMs) {
        switch (type) {
            case ACCEPT -> {
                accepted += run.size();
                records.finish(run);
            }
            case RELEASE -> {
                released += run.size();
                deliveryFailed(run, Math.max(backoffMs, config.queue().backoffAfter(run.deliveryCount)));
            }
            case RELEASE_UNCOUNTED -> releaseUncounted(run, backoffMs);
            case REJECT -> {
                rejected += run.size();
                archive(run, Failure.REJECTED);
            }
            case EXPIRE -> {
                if (!records.expiry.removeReported(run)) {
                    deliveryFailed(run, 0);
                }
            }
            case RENEW, RENEW_FOR_DEAD_LETTER -> {
                run.awaitsDeadLetter = type == Acknowledgement.Type.RENEW_FOR_DEAD_LETTER;
                runs.setDeadline(run, nowMs + config.recordLockDurationMs());
            }
            default -> records.finish(run);
        }
    }

    /** Releases all locks of a member whose session has ended. There is no backoff, because it may not have processed the records at all. */
    void releaseAll(String member) {
        matching(each -> each.awaitsReleaseBy(member)).forEach(run -> run.releaseOnAbort = Acknowledgement.Type.RELEASE);
        for (Run run : matching(each -> each.isHeldBy(member))) {
            released += run.size();
            deliveryFailed(run, 0);
        }
        records.waiting.cursors.drop(member);
        records.followed.forget(member);
    }

    /** Ends the locks and the waits that are due. */
    void expire(long nowMs) {
        for (Run run : runs.takeExpired(nowMs)) {
            lockTimeouts += run.size();
            deliveryFailed(run, config.queue().backoffAfter(run.deliveryCount));
        }
        if (records.waiting.size() > 0) {
            long wallMs = records.wallMs();
            records.notDue.joinDue(wallMs);
            records.waiting.promote(nowMs, wallMs);
        }
    }

    /** Grows whenever a delivery ends. */
    long endedDeliveries() {
        return accepted + released + rejected + lockTimeouts;
    }

    private List<Run> matching(Predicate<Run> condition) {
        return runs.all().stream().filter(condition).toList();
    }

    private void deliveryFailed(Run run, long backoffMs) {
        if (run.deliveryCount >= config.deliveryCountLimit()) {
            exhausted += run.size();
            archive(run, Failure.DELIVERY_LIMIT);
        } else {
            long dueMs = backoffMs == 0 ? 0 : records.wallMs() + backoffMs;
            records.changes.add(StateRange.waiting(run.first, run.last, run.deliveryCount, dueMs));
            makeAvailable(run, dueMs);
        }
    }

    private void archive(Run run, Failure failure) {
        records.followed.failed(run);
        if (config.deadLetterTopic() == null) {
            records.archived(run);
        } else {
            run.failure = failure;
            runs.move(run, ARCHIVING);
            records.changes.add(StateRange.waiting(run.first, run.last, run.deliveryCount + (failure == Failure.DELIVERY_LIMIT ? 0 : REJECTED_COUNT),
                    failure == Failure.OPERATOR ? StateRange.BY_OPERATOR : 0));
        }
    }

    // ---- operators

    /** See {@link QueueBrowser#deliverNow}. */
    void deliverNow(long offset) {
        requireUnused(offset);
        records.notDue.joinNow(offset);
        WaitingRecords.Entry entry = records.waiting.get(offset);
        if (entry == null && (runs.at(offset) != null || !records.mode.delayed())) {
            return;
        }
        int deliveryCount = entry == null ? 0 : entry.deliveryCount();
        Stage stage = entry == null ? Stage.UNREAD : entry.stage();
        if (entry == null) {
            runs.pass(offset, offset);
        }
        records.waiting.remove(offset, offset);
        boolean keepsStage = records.mode.ordered() ? stage != Stage.DELAYED : records.mode.prioritized() && stage == Stage.UNREAD;
        records.waiting.add(offset, keepsStage ? stage : Stage.READY, deliveryCount, StateRange.BY_OPERATOR);
        records.changes.add(StateRange.waiting(offset, offset, deliveryCount, StateRange.BY_OPERATOR));
    }

    /** See {@link QueueBrowser#moveToDeadLetters}. */
    void moveToDeadLetters(long offset, String topic) {
        if (config.deadLetterTopic() == null || config.deadLetterTopic().equals(topic)) {
            throw new InvalidRequestException("The group has no dead-letter topic for " + topic + ". Set " + ShareKeys.DEAD_LETTER_TOPIC + " first.");
        }
        requireUnused(offset);
        WaitingRecords.Entry entry = records.waiting.get(offset);
        boolean unread = entry == null ? runs.at(offset) == null : entry.stage() == Stage.UNREAD;
        (unread ? claimUnread(offset, offset) : records.claim(offset, offset)).forEach(run -> archive(run, Failure.OPERATOR));
    }

    void requireUnused(long offset) {
        Run run = runs.at(offset);
        String state = records.next(offset) != offset ? "is finished" : run == null ? null : switch (run.state) {
            case ACQUIRED -> OperatorLocks.holds(run) ? "is being moved by an operator" : "is being processed by member " + run.member;
            case PENDING -> "is accepted in a transaction that has not ended";
            case ARCHIVING -> "awaits its dead letter";
            case AVAILABLE, FINISHED -> null;
        };
        if (state != null) {
            throw new InvalidRecordStateException("The record at offset " + offset + " " + state);
        }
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
        requireKeyOrder(ranges);
        Pinned pinned = new Pinned(new ArrayList<>(), Collections.newSetFromMap(new IdentityHashMap<>(2)));
        for (Acknowledgement range : ranges) {
            for (Run run : runs.carve(range.firstOffset(), range.lastOffset())) {
                if (run.state == ACQUIRED) {
                    run.pending = acknowledgement;
                    run.releaseOnAbort = acknowledgement.onAbort.awaitsRelease() ? null : Acknowledgement.Type.RELEASE;
                    runs.move(run, PENDING);
                    if (run.releaseOnAbort != null) { // The member will not report a rollback, so no record may follow before the outcome is known.
                        records.followed.failed(run);
                    }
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
                    runs.setDeadline(run, run.deadlineMs);
                }
            }
        }
    }

    /** The offsets whose outcomes {@link #resolve} needs. */
    List<StateRange> pending() {
        return matching(run -> run.state == PENDING).stream().map(run -> StateRange.available(run.first, run.last, 0)).toList();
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
        if (OperatorLocks.holds(run)) {
            OperatorLocks.release(records, run);
            return;
        }
        PendingAcknowledgement pending = run.pending;
        pending.releaseDeadlineMs = Math.min(pending.releaseDeadlineMs, nowMs + config.recordLockDurationMs());
        if (run.releaseOnAbort == null && nowMs < pending.releaseDeadlineMs) {
            return;
        }
        apply(run, run.releaseOnAbort == null ? Acknowledgement.Type.RELEASE : run.releaseOnAbort, pending.onAbort.backoffMs(), nowMs);
    }

    /** Also finishes available and waiting records, which a transaction has committed whose acknowledgement reached the coordinator late. */
    private void commit(long first, long last) {
        if (last < startOffset()) {
            return;
        }
        accepted += records.waiting.remove(first, last);
        for (Run run : runs.carve(first, last)) {
            if (run.state == PENDING || run.state == AVAILABLE) {
                accepted += run.size();
                runs.move(run, FINISHED);
                if (records.waiting.size() > 0) {
                    records.changes.wantWrite(); // only the leader's writes move ranges to pages
                }
            }
        }
        records.durablyFinished(first, last);
    }

    // ---- durable state

    boolean hasChanges() {
        return !records.changes.isEmpty();
    }

    /**
     * Returns what has changed since the last call. It must be passed to {@link #written} or {@link #notWritten} before the next call.
     *
     * @param mayUsePages whether every coordinator knows pages
     */
    StateUpdate takeUpdate(boolean mayUsePages) {
        long startOffset = startOffset();
        return new StateUpdate(startOffset, records.changes.take(startOffset), skipped, mayUsePages && records.waiting.size() > 0,
                archiving.attempt());
    }

    void written(StateUpdate update) {
        if (records.mode.readsRecords()) {
            records.durablyFinished(0, update.startOffset() - 1);
            update.changes().stream().filter(StateRange::finished).forEach(range -> records.durablyFinished(range.firstOffset(), range.lastOffset()));
        }
    }

    void notWritten(StateUpdate update) {
        update.changes().forEach(records.changes::add);
        records.changes.wantWrite();
    }

    private long awaitingRedelivery() {
        return records.waiting.redeliveries() + (runs.count(AVAILABLE) == 0 ? 0
                : matching(run -> run.state == AVAILABLE && run.deliveryCount > 0).stream().mapToLong(Run::size).sum());
    }

    SharePartitionStatistics statistics(String groupId, TopicPartition partition) {
        long heldForDeadLetter = matching(run -> run.state == ACQUIRED && run.awaitsDeadLetter).stream().mapToLong(Run::size).sum();
        return new SharePartitionStatistics(groupId, partition, (int) (runs.count(ACQUIRED) - heldForDeadLetter), (int) runs.count(PENDING),
                (int) awaitingRedelivery(), (int) (runs.count(ARCHIVING) + heldForDeadLetter), config.maxRecordLocks(), accepted, released,
                rejected, lockTimeouts, dispatcher.redeliveries(), exhausted, archiving.deadLetters(), waitingStatistics());
    }

    WaitingStatistics waitingStatistics() {
        WaitingRecords waiting = records.waiting;
        long nextDueMs = waiting.earliestDueMs();
        return new WaitingStatistics(waiting.size(Stage.DELAYED), waiting.size(Stage.BLOCKED), waiting.size(Stage.READY), waiting.withoutValidTime(),
                nextDueMs == OffsetTable.NONE ? -1 : nextDueMs, dispatcher.maxWaiting(),
                dispatcher.maxWaiting() > 0 && dispatcher.excessWaiting() > 0, dispatcher.selectorFailures(), skipped);
    }
}
