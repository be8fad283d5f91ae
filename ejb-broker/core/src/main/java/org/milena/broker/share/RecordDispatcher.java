package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;
import static org.milena.broker.share.RankedOffsets.NO_PRIORITY;
import static org.milena.broker.share.RecordState.ACQUIRED;
import static org.milena.broker.share.RecordState.AVAILABLE;
import static org.milena.broker.share.RecordState.FINISHED;
import static org.milena.protocol.jms.JmsFields.DEFAULT_PRIORITY;
import static org.milena.protocol.jms.JmsFields.MAX_PRIORITY;

import java.util.Iterator;
import java.util.function.Consumer;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.share.WaitingRecords.Stage;

/**
 * Decides which records of a share-partition a fetch gets: those with the highest priority and the lowest offsets that may be
 * delivered. Not thread-safe.
 *
 * <p>Without a selector or an option that reads records, a fetch locks the gaps of the run map and no record is read. With any of them, a record
 * is first {@linkplain #admit admitted} to the waiting records, in the order of the log, and a fetch takes those that are ready.
 *
 * <p>Waiting records beyond their own limit count against the lock limit. The number of records that the leader knows is therefore bounded by the sum
 * of both limits, and those that it knows can always be delivered.
 */
final class RecordDispatcher {

    private final UnfinishedRecords records;
    private final RunMap runs;
    private final WaitingRecords waiting;
    private ShareGroupConfig config;
    private int maxWaiting;
    private long redeliveries;
    private long selectorFailures;

    RecordDispatcher(UnfinishedRecords records) {
        this.records = records;
        this.runs = records.runs;
        this.waiting = records.waiting;
    }

    void configure(ShareGroupConfig current, int waitingLimit) {
        config = current;
        maxWaiting = waitingLimit;
    }

    long redeliveries() {
        return redeliveries;
    }

    long selectorFailures() {
        return selectorFailures;
    }

    int maxWaiting() {
        return maxWaiting;
    }

    /** The number of waiting records that count against the lock limit. */
    long excessWaiting() {
        return Math.max(0, waiting.size() - waiting.size(Stage.UNREAD) - maxWaiting);
    }

    /** How many ready records can be locked. */
    private long unusedLocks() {
        return Math.max(0, config.maxRecordLocks() - runs.unfinished());
    }

    /** How many records can be locked that are not known yet. */
    private long freeLocks() {
        return Math.max(0, unusedLocks() - excessWaiting());
    }

    /** Whether all locks are in use, and records wait for one. */
    boolean lacksLocks(long bound) {
        boolean hasMore = records.firstUnread() < bound || waiting.size(Stage.READY) + waiting.size(Stage.BLOCKED) > 0;
        return unusedLocks() == 0 && runs.count(AVAILABLE) == 0 && hasMore;
    }

    /** Null without a selector. Available runs are neither examined nor ranked, so they are parked for a selector and among priorities. */
    private SelectorCursor cursor(Fetcher fetcher, long nowMs) {
        if (runs.count(AVAILABLE) > 0 && (fetcher.selector() != null || waiting.priorities.differ())) {
            records.parkAvailable();
        }
        records.followed.skipFinished();
        return fetcher.selector() == null ? null : waiting.cursors.of(fetcher.member(), fetcher.selector(), waiting.size(), nowMs);
    }

    /** Visits the members whose {@link #kindOfWork} may have changed since the last call. */
    void takeMembersWithNews(Consumer<String> visitor) {
        for (Iterator<String> members = waiting.membersWithNews.iterator(); members.hasNext(); members.remove()) {
            visitor.accept(members.next());
        }
    }

    /**
     * The same object for fetches that have the same work: those without a selector, and those for which one index has nothing. Null for a fetch that
     * may have work of its own.
     */
    Object kindOfWork(Fetcher fetcher) {
        if (!fetcher.awaited().isEmpty() || records.followed.hasOffers(fetcher)) {
            return null;
        }
        return fetcher.selector() == null ? this : waiting.cursors.indexWithoutCandidates(fetcher.member(), fetcher.selector());
    }

    private boolean admits(SelectorCursor cursor) {
        return cursor != null || records.mode.readsRecords();
    }

    private long admissionRoom(Acquisition acquisition) {
        return acquisition.looksAhead() ? records.lookAhead.room() : freeLocks();
    }

    /** {@link OffsetTable#NONE} while nothing can be admitted. */
    private long nextToAdmit(long room) {
        return room > 0 && !records.changes.areMany() ? records.firstUnread() : NONE;
    }

    /** The highest priority of the waiting records that the member can acquire, or {@link RankedOffsets#NO_PRIORITY}. */
    private int topPriority(Fetcher fetcher, SelectorCursor cursor) {
        if (!waiting.priorities.differ()) {
            return DEFAULT_PRIORITY;
        }
        int priority = MAX_PRIORITY;
        while (priority != NO_PRIORITY && nextWaiting(fetcher, cursor, priority, 0) == NONE) {
            priority--;
        }
        return priority;
    }

    /** The first ready record or follower of a priority from an offset on. */
    private long nextWaiting(Fetcher fetcher, SelectorCursor cursor, int priority, long from) {
        return priority == NO_PRIORITY ? NONE : Math.min(nextReady(cursor, priority, from), records.followed.next(fetcher, priority, from));
    }

    private long nextReady(SelectorCursor cursor, int priority, long from) {
        return cursor == null ? waiting.priorities.nextReady(priority, from) : cursor.nextMatch(priority, from);
    }

    /** What to read before the fetch acquires records; null for nothing. A selector must have seen all ready records before it can rank them. */
    LookAhead.Step lookAhead(Fetcher fetcher, long bound, long nowMs) {
        LookAhead.Step step = records.lookAhead.beforeFetch(bound);
        if (fetcher.selector() == null || !waiting.priorities.differ()) {
            return step;
        }
        long unexamined = cursor(fetcher, nowMs).nextUnexamined(0);
        return unexamined < (step == null ? bound : step.offset()) ? new LookAhead.Step(unexamined, true) : step;
    }

    /** Where a fetch begins if it is the turn of the keys behind a busy one; else {@link OffsetTable#NONE}. */
    long takeOtherKeysTurn(Fetcher fetcher) {
        long from = records.lookAhead.takeOtherKeysTurn();
        return from == NONE || !mayTurnToOtherKeys(fetcher) ? NONE : nextWaiting(fetcher, null, topPriority(fetcher, null), from);
    }

    /** A read has acquired records. */
    void fetched(Acquisition acquisition) {
        if (!acquisition.skipsBusyKeys() && !acquisition.isComplete() && mayTurnToOtherKeys(acquisition.fetcher())) {
            records.lookAhead.turnToOtherKeys(Math.min(waiting.next(Stage.READY, acquisition.lastOffset()), records.firstUnread()));
        }
    }

    /** Redeliveries come first, and a member that follows its keys gets the records in the order of the log. */
    private boolean mayTurnToOtherKeys(Fetcher fetcher) {
        boolean isPlain = fetcher.selector() == null && !fetcher.follows();
        return isPlain && waiting.size(Stage.BLOCKED) > 0 && runs.count(AVAILABLE) == 0;
    }

    /** The first offset that a member's fetch must read if the log has it; {@link Long#MAX_VALUE} if there is none. */
    long nextOffset(Fetcher fetcher, long nowMs) {
        if (awaitsWrite() || fetcher.awaited().stream().anyMatch(this::isPending)) {
            return NONE;
        }
        SelectorCursor cursor = cursor(fetcher, nowMs);
        long next = unusedLocks() == 0 ? NONE
                : Math.min(nextWaiting(fetcher, cursor, topPriority(fetcher, cursor), 0), cursor == null ? NONE : cursor.nextUnexamined(0));
        long unclaimed = runs.firstUnclaimed();
        if (!admits(cursor) && freeLocks() > 0) {
            return Math.min(next, unclaimed);
        }
        Run available = runs.next(AVAILABLE, unclaimed);
        return Math.min(Math.min(next, available == null ? NONE : available.first), admits(cursor) ? nextToAdmit(freeLocks()) : NONE);
    }

    private boolean isPending(AwaitedOutcome awaited) {
        Run run = runs.at(awaited.offset());
        return run != null && run.state == RecordState.PENDING && run.pending.producerId == awaited.producerId();
    }

    /** Whether the search for higher priorities has to pause until a write has taken the changes. */
    boolean awaitsWrite() {
        return records.mode.prioritized() && records.changes.areMany();
    }

    // ---- admitting

    /** The first offset of a batch whose record must be inspected for this fetch; beyond the batch if there is none. */
    long firstToInspect(Acquisition acquisition, long batchFirst, long nowMs) {
        Fetcher fetcher = acquisition.fetcher();
        SelectorCursor cursor = cursor(fetcher, nowMs);
        long unread = admits(cursor) ? nextToAdmit(admissionRoom(acquisition)) : NONE;
        long first = unread < batchFirst ? NONE : unread;
        if (cursor == null) {
            return first;
        }
        if (records.followed.hasOffers(fetcher) && !acquisition.looksAhead()) { // A cursor knows only ready records.
            first = Math.min(first, nextWaiting(fetcher, cursor, topPriority(fetcher, cursor), batchFirst));
        }
        return Math.min(first, cursor.nextUnexamined(batchFirst));
    }

    /** Admits the inspected records as far as the limits allow, and shows them to the fetch's selector. */
    void admit(Acquisition acquisition, InspectedRecords inspected, long nowMs) {
        cursor(acquisition.fetcher(), nowMs); // It may park available runs.
        skipMissing(inspected);
        long wallMs = records.wallMs();
        for (int index = 0; index < inspected.size() && admissionRoom(acquisition) > 0;) {
            long offset = inspected.offset(index);
            long unread = records.firstUnread();
            if (unread < offset) {
                break;
            } else if (unread > offset) {
                index++;
            } else if (runs.firstGap() == offset) {
                index = admitNew(acquisition, inspected, index, wallMs);
            } else {
                admitStored(inspected, index++, wallMs);
            }
        }
        for (int index = 0; index < inspected.size() && !inspected.indexedNames().isEmpty(); index++) {
            if (waiting.get(inspected.offset(index)) != null) {
                waiting.cursors.index(inspected, index);
            }
        }
        SelectorCursor cursor = cursor(acquisition.fetcher(), nowMs);
        if (cursor != null) {
            cursor.examined(inspected);
            selectorFailures += inspected.selectorFailures();
        }
    }

    private void skipMissing(InspectedRecords inspected) {
        long expected = inspected.firstOffset();
        for (int index = 0; index <= inspected.size(); index++) {
            long offset = index < inspected.size() ? inspected.offset(index) : inspected.lastOffset() + 1;
            if (offset > expected) {
                records.skip(expected, offset - 1);
            }
            expected = offset + 1;
        }
    }

    /** Admits the records of one gap, and returns the index after them. */
    private int admitNew(Acquisition acquisition, InspectedRecords inspected, int from, long wallMs) {
        long first = inspected.offset(from);
        long last = runs.endOfGap(first);
        int index = from;
        for (; index < inspected.size() && inspected.offset(index) <= last && admissionRoom(acquisition) > 0; index++) {
            enter(inspected, index, 0, 0, wallMs);
        }
        runs.pass(first, inspected.offset(index - 1));
        return index;
    }

    private void admitStored(InspectedRecords inspected, int index, long wallMs) {
        long offset = inspected.offset(index);
        if (records.unlinked.remove(offset, offset, null) == 0) {
            WaitingRecords.Entry entry = waiting.get(offset);
            waiting.remove(offset, offset);
            enter(inspected, index, entry.deliveryCount(), entry.dueMs(), wallMs);
            return;
        }
        boolean isFinished = records.next(offset) != offset;
        if (!isFinished) {
            noteJmsFields(inspected, index, wallMs);
        }
        Run run = runs.at(offset);
        boolean mayBePassed = records.mode.passesDelayed() && !isFinished && run != null && OperatorLocks.holds(run) && run.deliveryCount == 0;
        if (records.mode.ordered() && inspected.hasKey(index)
                && !(mayBePassed && records.notDue.keeps(offset, inspected.keyHash(index), run.dueMs, wallMs))) {
            records.keys.add(offset, inspected.keyHash(index));
            if (isFinished) { // perhaps not durably: the next write frees the key
                records.changes.add(StateRange.finished(offset, offset));
            }
        }
    }

    private void noteJmsFields(InspectedRecords inspected, int index, long wallMs) {
        if (records.mode.prioritized()) {
            waiting.priorities.set(inspected.offset(index), inspected.priority(index));
        }
        records.expiry.add(inspected.offset(index), inspected.expirationMs(index), wallMs);
    }

    /** The header decides only about the first delivery. Its time is stored, so that the next leader need not read the record. */
    private void enter(InspectedRecords inspected, int index, int deliveryCount, long storedDueMs, long wallMs) {
        long offset = inspected.offset(index);
        long dueMs = storedDueMs;
        if (records.mode.delayed() && deliveryCount == 0 && storedDueMs == 0 && inspected.dueMs(index) > wallMs) {
            dueMs = inspected.dueMs(index);
            records.changes.add(StateRange.waiting(offset, offset, 0, dueMs));
        }
        noteJmsFields(inspected, index, wallMs);
        boolean isOrdered = records.mode.ordered() && inspected.hasKey(index);
        if (isOrdered && records.mode.passesDelayed() && deliveryCount == 0 && inspected.dueMs(index) != 0) {
            isOrdered = !records.notDue.keeps(offset, inspected.keyHash(index), dueMs, wallMs);
        }
        long predecessor = isOrdered ? records.keys.add(offset, inspected.keyHash(index)) : NONE;
        if (predecessor != NONE) {
            waiting.add(offset, Stage.BLOCKED, deliveryCount, dueMs);
            records.followed.admitted(offset, predecessor);
        } else {
            waiting.addUnblocked(offset, deliveryCount, dueMs, wallMs);
        }
    }

    // ---- acquiring

    /**
     * Acquires what the limits allow of the batch with these offsets.
     *
     * @param inspected null if no record of the batch was inspected for this fetch
     */
    void acquire(Acquisition acquisition, long batchFirst, long batchLast, InspectedRecords inspected, long nowMs) {
        records.expiry.removeExpired(nowMs, config.maxRecordLocks());
        Fetcher fetcher = acquisition.fetcher();
        SelectorCursor cursor = cursor(fetcher, nowMs);
        if (acquisition.count() == 0) {
            acquisition.setPriority(topPriority(fetcher, cursor));
            acquisition.setTakesExpired(records.expiry.takesReports());
            boolean mayBeMisplaced = records.mode.prioritized() && !acquisition.skipsBusyKeys(); // if the record that it came for is gone
            if (mayBeMisplaced && nextWaiting(fetcher, cursor, acquisition.priority(), 0) < batchFirst) {
                acquisition.stop();
            }
        }
        long batchSize = batchLast - batchFirst + 1;
        long offset = cursor == null ? records.next(batchFirst) : nextWaiting(fetcher, cursor, acquisition.priority(), batchFirst);
        while (offset <= batchLast && acquisition.room() > 0 && keepsPriority(acquisition, cursor)) {
            Run run = runs.at(offset);
            long last;
            if (run == null ? offset < runs.startOffset() : run.state == FINISHED) {
                long to = Math.min(batchLast, run == null ? runs.startOffset() - 1 : run.last);
                long ready = nextReady(cursor, acquisition.priority(), offset);
                long follower = records.followed.next(fetcher, acquisition.priority(), offset);
                if (Math.min(ready, follower) > to || unusedLocks() == 0) {
                    last = to;
                } else if (follower < ready) {
                    acquireFollower(acquisition, follower, inspected, batchSize, nowMs);
                    last = follower;
                } else {
                    last = acquireReady(acquisition, cursor, ready, to, batchSize, nowMs);
                }
            } else {
                last = Math.min(batchLast, run == null ? runs.endOfGap(offset) : run.last);
                long wanted = Math.min(last - offset + 1, acquisition.room());
                long size = run == null ? newRecords(acquisition, wanted) : run.state != AVAILABLE ? 0
                        : redeliveries(acquisition, run.deliveryCount, wanted, Math.max(batchSize, run.firstDeliverySize));
                if (size > 0) {
                    lock(run == null ? runs.add(offset, offset + size - 1) : runs.carve(offset, offset + size - 1).get(0), acquisition, false, nowMs);
                }
            }
            offset = cursor == null ? last + 1 : nextWaiting(fetcher, cursor, acquisition.priority(), last + 1);
        }
        if (runs.count(AVAILABLE) == 0 && (unusedLocks() == 0 || freeLocks() == 0 && waiting.size(Stage.READY) == 0)) {
            acquisition.stop();
        }
    }

    /** Ends the acquisition if the next record to deliver has another priority than its records. */
    private boolean keepsPriority(Acquisition acquisition, SelectorCursor cursor) {
        int top = acquisition.count() == 0 ? acquisition.priority() : topPriority(acquisition.fetcher(), cursor);
        if (top != acquisition.priority() && top != NO_PRIORITY) {
            acquisition.stop();
        }
        return top == acquisition.priority() && top != NO_PRIORITY;
    }

    /** Acquires consecutive ready records from the first one on, and returns the last offset that it has dealt with. */
    private long acquireReady(Acquisition acquisition, SelectorCursor cursor, long first, long to, long batchSize, long nowMs) {
        boolean mayRaisePriority = acquisition.fetcher().follows() && waiting.priorities.differ(); // by a follower of any of these
        long room = mayRaisePriority ? 1 : Math.min(acquisition.room(), unusedLocks());
        int deliveryCount = waiting.deliveryCount(first);
        long last = first;
        while (last < to && last - first + 1 < room && nextReady(cursor, acquisition.priority(), last + 1) == last + 1
                && waiting.deliveryCount(last + 1) == deliveryCount) {
            last++;
        }
        long size = redeliveries(acquisition, deliveryCount, last - first + 1, batchSize);
        if (size > 0) {
            lock(records.unpark(first, first + size - 1, deliveryCount), acquisition, false, nowMs);
        }
        return last;
    }

    /** A follower that the member's selector does not match waits until it is the first of its key. */
    private void acquireFollower(Acquisition acquisition, long offset, InspectedRecords inspected, long batchSize, long nowMs) {
        if (acquisition.fetcher().selector() != null) {
            int index = inspected == null ? -1 : inspected.indexOf(offset);
            if (index < 0) {
                acquisition.stop();
                return;
            }
            if (!inspected.matches(index)) {
                records.followed.withdraw(offset);
                return;
            }
        }
        int deliveryCount = waiting.get(offset).deliveryCount();
        if (redeliveries(acquisition, deliveryCount, 1, batchSize) > 0) {
            lock(records.unpark(offset, offset, deliveryCount), acquisition, true, nowMs);
        }
    }

    /** A fetch that has records already does not begin a batch that it cannot complete, because the batch would be sent twice. */
    private long newRecords(Acquisition acquisition, long wanted) {
        if (records.mode.readsRecords()) {
            return 0;
        }
        if (acquisition.portionDeliveryCount() > 0 || wanted > freeLocks() && acquisition.count() > 0 && !acquisition.isExact()) {
            acquisition.stop();
            return 0;
        }
        return Math.min(wanted, freeLocks());
    }

    /**
     * As in Kafka, late redeliveries come in ever smaller portions and the last one alone. A record that crashes its consumer then does not take its
     * neighbours to the delivery limit. A portion may span batches, and has only records with the same delivery count.
     *
     * @param wholeSize what is halved: the number of records in their first delivery, or at least in their batch
     */
    private long redeliveries(Acquisition acquisition, int deliveryCount, long wanted, long wholeSize) {
        int limit = config.deliveryCountLimit();
        int threshold = Math.max(2, (limit + 1) / 2);
        boolean isLate = deliveryCount >= threshold;
        if (isLate && acquisition.count() == 0) {
            acquisition.limitToPortion(deliveryCount, deliveryCount >= limit - 1 ? 1 : Math.max(1, wholeSize >> (deliveryCount - threshold + 1)));
        }
        if (acquisition.portionDeliveryCount() != (isLate ? deliveryCount : 0)) {
            acquisition.stop();
        }
        return Math.min(wanted, acquisition.room());
    }

    private void lock(Run run, Acquisition acquisition, boolean follows, long nowMs) {
        if (run.deliveryCount++ > 0) {
            redeliveries += run.size();
        }
        run.member = acquisition.member();
        run.awaitsDeadLetter = false;
        run.follows = follows;
        runs.move(run, ACQUIRED);
        runs.setDeadline(run, nowMs + config.recordLockDurationMs());
        acquisition.add(run.first, run.last, run.deliveryCount, follows);
        if (acquisition.fetcher().follows()) {
            records.followed.acquired(run);
        }
        Run merged = runs.mergeAcquired(run);
        if (merged.deliveryCount == 1) {
            merged.firstDeliverySize = merged.size();
        }
    }
}
