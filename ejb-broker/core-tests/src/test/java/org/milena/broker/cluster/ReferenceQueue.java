package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.BROWSING;
import static org.milena.broker.cluster.Invariant.KEY_ORDER;
import static org.milena.broker.cluster.Invariant.NOT_EARLY;
import static org.milena.broker.cluster.Invariant.PRIORITY;
import static org.milena.broker.cluster.Invariant.QUEUE;
import static org.milena.broker.cluster.Invariant.SELECTION;
import static org.milena.broker.cluster.Invariant.XA;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The reference model of one partition of a queue. It is given the records and then the observed events in their order, and throws at the first
 * event that a correct queue could not have produced. It shares no code with the broker.
 *
 * <p>A request may take effect although its response is lost. The model therefore keeps for each record what <em>may</em> have happened, from the
 * moment a request is sent, and what <em>has</em> happened, from the moment it is confirmed. A delivery needs a possible reason, and must not
 * contradict anything that was confirmed before its fetch was sent.
 */
final class ReferenceQueue {

    /** The due time of a record whose header is not a time. */
    static final long NEVER = Long.MAX_VALUE;

    static final int DEFAULT_PRIORITY = 4;

    /** The group's configs. */
    record Rules(boolean delayed, boolean ordered, long backoffMs, long maxBackoffMs, long lockMs, int deliveryLimit, boolean hasDeadLetters,
                 boolean passesDelayed) {

        long backoffAfter(int deliveries) {
            return Math.max(backoffMs, Math.min(maxBackoffMs, backoffMs << deliveries - 1));
        }
    }

    /** A record that the group may read. The key and the colour, which is the header that selectors test, may be null. */
    record Job(long offset, String key, String colour, long dueMs, int priority) {

        Job(long offset, String key, String colour, long dueMs) {
            this(offset, key, colour, dueMs, DEFAULT_PRIORITY);
        }
    }

    /** A point in the history: its position among all events, and the wall clock. */
    record Moment(long tick, long ms) {
    }

    /**
     * A broker's response with one record.
     *
     * @param term          identifies the leader's process and epoch. It is null for a leader that has been replaced, which may deliver from an
     *                      outdated state, but cannot store an acknowledgement
     * @param deadLetterEnd no replica of the dead-letter topic had a record at or beyond this offset
     */
    record Delivery(long offset, int count, String member, Predicate<String> selector, Moment requested, Moment served, Object term,
                    long deadLetterEnd) {
    }

    /** A row of the operator's listing. {@code dueMs} is 0 unless the record waits for a time. */
    record Row(long offset, int deliveries, long dueMs) {
    }

    /** A confirmed backoff. If it has a term, it ends with that term. */
    private record Pause(long confirmedAt, long untilMs, Object term, int nextCount) {
    }

    /** What is known of one record. The fields that end in "At" are ticks. */
    private static final class Fate {
        final Job job;
        final Fate previousOfKey;
        final List<Pause> pauses = new ArrayList<>();
        Delivery last;
        final Set<String> members = new HashSet<>();
        int highestCount;
        boolean mayBeAccepted;
        boolean mayBeRejected;
        boolean mayBeExpedited;
        boolean isExpedited;
        int expeditesInFlight;
        long expeditedAt;
        long acknowledgedAt;
        long preparedAt = NEVER;
        long finishedAt = NEVER;
        long overtakenAt = NEVER;
        long deadLetterBefore = NEVER;

        Fate(Job job, Fate previousOfKey) {
            this.job = job;
            this.previousOfKey = previousOfKey;
        }
    }

    private final Rules rules;
    private final NavigableMap<Long, Fate> records = new TreeMap<>();
    private final Set<String> keysWithPassable = new HashSet<>();
    private final Map<String, Long> sessionOpenedAt = new HashMap<>();

    /** @param jobs in the order of their offsets */
    ReferenceQueue(Rules rules, List<Job> jobs) {
        this.rules = rules;
        Map<String, Fate> lastOfKey = new HashMap<>();
        for (Job job : jobs) {
            Fate fate = new Fate(job, rules.ordered && job.key != null && !isPassable(job) ? lastOfKey.get(job.key) : null);
            records.put(job.offset, fate);
            if (isPassable(job)) {
                keysWithPassable.add(job.key);
            } else {
                lastOfKey.put(job.key, fate);
            }
        }
    }

    /** Its place in its key depends on when a leader reads it, so the model does not order it. */
    private boolean isPassable(Job job) {
        return rules.passesDelayed && rules.ordered && rules.delayed && job.key != null && job.dueMs != 0;
    }

    /** Checks a delivery. An offset without a job is a marker or an aborted record, which members skip. */
    void delivered(Delivery delivery) {
        delivered(delivery, false);
    }

    /** @param follows whether the broker has marked the record as one whose member may still hold the earlier ones of its key */
    void delivered(Delivery delivery, boolean follows) {
        Fate fate = records.get(delivery.offset);
        if (fate == null) {
            return;
        }
        String what = "offset " + delivery.offset + " is delivered to " + delivery.member + " at " + delivery.served.ms;
        QUEUE.check(delivery.count >= 1 && delivery.count <= Math.min(rules.deliveryLimit, fate.highestCount + 1),
                () -> what + " with delivery count " + delivery.count + " after " + fate.highestCount);
        SELECTION.check(delivery.selector.test(fate.job.colour), () -> what + ", whose selector does not match " + fate.job);
        NOT_EARLY.check(fate.mayBeExpedited || dueMs(fate) <= delivery.served.ms, () -> what + ", but is due at " + fate.job.dueMs);
        if (follows) {
            checkHeldByMember(fate, delivery, what);
        } else {
            checkEarlierOfKey(fate, delivery, what);
        }
        fate.members.add(delivery.member);
        if (delivery.term != null) {
            long asOf = delivery.requested.tick;
            QUEUE.check(fate.finishedAt > asOf, () -> what + " after it was accepted, rejected or moved");
            KEY_ORDER.check(fate.overtakenAt > asOf, () -> what + " after a later record of its key");
            XA.check(fate.preparedAt > asOf, () -> what + " while its acknowledgement is prepared");
            checkPauses(fate, delivery, what);
            fate.last = delivery;
        }
        fate.highestCount = Math.max(fate.highestCount, delivery.count);
    }

    /**
     * Checks a delivery or a row of a listing under {@code read_committed}.
     *
     * @param decidedAt     the offset of the marker of the record's transaction, or the record's own if it has none
     * @param highWatermark of the broker, after it has responded
     */
    void shownAsCommitted(long offset, long decidedAt, long highWatermark) {
        QUEUE.check(records.containsKey(offset), () -> "offset " + offset + " is shown, but is a marker or aborted");
        QUEUE.check(decidedAt < highWatermark, () -> "offset " + offset + " is shown before its marker at " + decidedAt + " is committed");
    }

    /** The earlier records of the key must be finished, and so must never come back. Those before an overtaken one have been checked. */
    private void checkEarlierOfKey(Fate fate, Delivery delivery, String what) {
        for (Fate each = fate.previousOfKey; each != null && each.overtakenAt == NEVER; each = each.previousOfKey) {
            Job earlier = each.job;
            boolean isHeld = each.preparedAt != NEVER && !each.mayBeAccepted || isLocked(each, delivery, 0);
            KEY_ORDER.check(mayBeFinished(each) && !isHeld, () -> what + " while " + earlier + " is unfinished");
            each.overtakenAt = delivery.served.tick;
            each.deadLetterBefore = delivery.deadLetterEnd;
        }
    }

    /** Each earlier record of the key must be finished, or have gone to this member and to no other since. */
    private void checkHeldByMember(Fate fate, Delivery delivery, String what) {
        for (Fate each = fate.previousOfKey; each != null && each.overtakenAt == NEVER; each = each.previousOfKey) {
            Job earlier = each.job;
            boolean wentToAnother = each.last != null && each.last.term.equals(delivery.term) && !each.last.member.equals(delivery.member);
            boolean isHeld = each.members.contains(delivery.member) && !wentToAnother;
            KEY_ORDER.check(isHeld || mayBeFinished(each), () -> what + ", which does not hold " + earlier);
        }
    }

    /**
     * Checks the first delivery of a record in a group with priorities, before {@link #delivered}. No record that waits for nothing may outrank it.
     *
     * @param visibleEnd     the records below it could be read when the fetch was sent
     * @param followsAborted such a record waits until the leader has stored that the aborted one of its key is finished
     */
    void ranked(Delivery delivery, long visibleEnd, Predicate<Job> followsAborted) {
        Fate chosen = records.get(delivery.offset);
        if (chosen == null) {
            return;
        }
        for (Fate other : records.headMap(visibleEnd).values()) {
            boolean isUntouched = other.highestCount == 0 && !other.mayBeRejected && !other.mayBeExpedited;
            boolean isReady = other.previousOfKey == null && !keysWithPassable.contains(other.job.key) && dueMs(other) == 0
                    && delivery.selector.test(other.job.colour);
            PRIORITY.check(other.job.priority <= chosen.job.priority || !isUntouched || !isReady || rules.ordered && followsAborted.test(other.job),
                    () -> chosen.job + " is delivered to " + delivery.member + " before " + other.job);
        }
    }

    /** An acceptance has been confirmed, or its branch has voted to commit. */
    private void checkAcceptedInOrder(Fate fate) {
        Fate earlier = fate.previousOfKey;
        KEY_ORDER.check(earlier == null || mayBeFinished(earlier) || earlier.preparedAt != NEVER,
                () -> fate.job + " is accepted before " + earlier.job);
    }

    /** Like {@link #finished}, for an acceptance. */
    void accepted(long offset, Moment now) {
        checkAcceptedInOrder(records.get(offset));
        finished(offset, now);
    }

    private void checkPauses(Fate fate, Delivery delivery, String what) {
        QUEUE.check(!isLocked(fate, delivery, 0), () -> what + " while " + fate.last.member + " holds its lock");
        if (fate.last != null && !mayBeExpeditedSince(fate, fate.last.requested)) {
            NOT_EARLY.check(!isLocked(fate, delivery, rules.backoffAfter(fate.last.count)), () -> what + " in the backoff after a lock timeout");
        }
        for (Pause pause : fate.pauses) {
            if (pause.confirmedAt < delivery.requested.tick && (pause.term == null || pause.term.equals(delivery.term))) {
                NOT_EARLY.check(delivery.served.ms >= pause.untilMs, () -> what + ", but its backoff lasts until " + pause.untilMs);
                QUEUE.check(delivery.count >= pause.nextCount, () -> what + " with delivery count " + delivery.count + ", which lacks a release");
            }
        }
    }

    /** Whether the last member to get the record has done nothing with it, and its lock plus {@code extraMs} cannot have run out. */
    private boolean isLocked(Fate fate, Delivery at, long extraMs) {
        Delivery last = fate.last;
        return last != null && last.term.equals(at.term) && !fate.mayBeAccepted && !fate.mayBeRejected
                && Math.max(fate.acknowledgedAt, sessionOpenedAt.getOrDefault(last.member, 0L)) < last.requested.tick
                && at.served.ms < last.requested.ms + rules.lockMs + extraMs;
    }

    private static boolean mayBeExpeditedSince(Fate fate, Moment moment) {
        return fate.expeditesInFlight > 0 || fate.expeditedAt > moment.tick;
    }

    private long dueMs(Fate fate) {
        return rules.delayed ? fate.job.dueMs : 0;
    }

    private boolean mayBeFinished(Fate fate) {
        return fate.mayBeAccepted || mayHaveFailed(fate);
    }

    private boolean mayHaveFailed(Fate fate) {
        return fate.mayBeRejected || fate.highestCount >= rules.deliveryLimit;
    }

    /** A member's request for a new session has reached a broker, which releases what the member holds, without a backoff. */
    void sessionOpened(String member, Moment now) {
        sessionOpenedAt.put(member, now.tick);
    }

    /** A release, or an acknowledgement in a transaction, is on its way. */
    void releasing(long offset, Moment now) {
        records.get(offset).acknowledgedAt = now.tick;
    }

    /** An acceptance is on its way, or the transaction manager has decided to commit one. */
    void accepting(long offset) {
        records.get(offset).mayBeAccepted = true;
    }

    /** A rejection is on its way, or the operator's request to move the record to the dead letters. */
    void rejecting(long offset) {
        records.get(offset).mayBeRejected = true;
    }

    /** One of the two has been confirmed. */
    void finished(long offset, Moment now) {
        Fate fate = records.get(offset);
        fate.finishedAt = Math.min(fate.finishedAt, now.tick);
    }

    /**
     * The broker has confirmed a release, or an acknowledgement in a transaction, after which the record returns only by a rollback.
     *
     * @param count the delivery count that the release uses up; 0 if it does not count
     * @param term  null if the confirmation means that the release is stored
     */
    void released(long offset, int count, long memberBackoffMs, Object term, Moment sent, Moment now) {
        Fate fate = records.get(offset);
        long pauseMs = Math.max(memberBackoffMs, count == 0 ? 0 : rules.backoffAfter(count));
        fate.pauses.add(new Pause(now.tick, mayBeExpeditedSince(fate, sent) ? 0 : sent.ms + pauseMs, term, count + 1));
    }

    /** A branch that accepts the record has voted to commit. */
    void prepared(long offset, Moment now) {
        Fate fate = records.get(offset);
        XA.check(Math.min(fate.finishedAt, fate.preparedAt) == NEVER, () -> "offset " + offset + " would be processed twice");
        KEY_ORDER.check(fate.overtakenAt == NEVER, () -> "offset " + offset + " would be committed after a later record of its key");
        checkAcceptedInOrder(fate);
        fate.preparedAt = now.tick;
    }

    /** The transaction manager has decided to roll a prepared branch back. */
    void rollingBack(long offset) {
        records.get(offset).preparedAt = NEVER;
    }

    /** The operator's request to deliver the record now is on its way. */
    void expediting(long offset) {
        Fate fate = records.get(offset);
        fate.mayBeExpedited = true;
        fate.expeditesInFlight++;
        fate.pauses.replaceAll(pause -> new Pause(pause.confirmedAt, 0, pause.term, pause.nextCount));
    }

    /** That request has ended. */
    void expedited(long offset, boolean isConfirmed, Moment now) {
        Fate fate = records.get(offset);
        fate.expeditesInFlight--;
        fate.expeditedAt = now.tick;
        fate.isExpedited |= isConfirmed;
    }

    /** Checks the current leader's listing, which must have all unfinished and decided records from {@code from} to before {@code end}. */
    void listed(long from, long end, LongPredicate wasDecided, List<Row> rows, Moment requested, Moment now) {
        Set<Long> offsets = new HashSet<>();
        for (Row row : rows) {
            Fate fate = records.get(row.offset);
            BROWSING.check(fate != null && offsets.add(row.offset), () -> row + " is listed twice, or is not a record of the queue");
            boolean mayAwaitDeadLetter = rules.hasDeadLetters && mayHaveFailed(fate);
            BROWSING.check(fate.overtakenAt > requested.tick && (fate.finishedAt > requested.tick || mayAwaitDeadLetter || fate.preparedAt != NEVER),
                    () -> row + " is listed after it was finished");
            BROWSING.check(row.deliveries <= fate.highestCount || mayAwaitDeadLetter, () -> row + " had " + fate.highestCount + " deliveries");
            boolean isUntouched = !fate.mayBeExpedited && !fate.mayBeRejected && dueMs(fate) > now.ms;
            BROWSING.check(!isUntouched || row.dueMs == dueMs(fate), () -> row + " is due at " + dueMs(fate));
        }
        records.subMap(from, Math.max(from, end)).values().forEach(fate ->
                BROWSING.check(offsets.contains(fate.job.offset) || mayBeFinished(fate) || !wasDecided.test(fate.job.offset),
                        () -> fate.job + " is unfinished, but not listed"));
    }

    /**
     * The records that may still wait at this time although members fetch: for their time, for a member that wants their colour, or behind such a
     * record of their key.
     */
    Set<Long> mayWait(long nowMs, Predicate<String> isWanted) {
        Set<Long> waiting = new HashSet<>();
        Set<String> blockedKeys = new HashSet<>();
        for (Fate fate : records.values()) {
            boolean waits = dueMs(fate) > nowMs && !fate.isExpedited || !isWanted.test(fate.job.colour) || blockedKeys.contains(fate.job.key);
            if (waits && fate.finishedAt == NEVER) {
                waiting.add(fate.job.offset);
                boolean isPassed = isPassable(fate.job) && dueMs(fate) > nowMs && !fate.mayBeExpedited;
                if (rules.ordered && fate.job.key != null && !isPassed) {
                    blockedKeys.add(fate.job.key);
                }
            }
        }
        records.values().stream().filter(fate -> isPassable(fate.job) && fate.finishedAt == NEVER && blockedKeys.contains(fate.job.key))
                .forEach(fate -> waiting.add(fate.job.offset));
        return waiting;
    }

    /** Whether a record is certainly unfinished. Without faults, only those of {@link #mayWait} may stay so. */
    boolean isUnfinished(long offset) {
        return !mayBeFinished(records.get(offset));
    }

    /**
     * Checks the end, when the group's start offset has passed all records.
     *
     * @param deadLetters for each offset that has a committed dead letter, the offset of the first one in the dead-letter topic
     */
    void drained(Map<Long, Long> deadLetters) {
        records.forEach((offset, fate) -> {
            Long letter = deadLetters.get(offset);
            QUEUE.check(mayBeFinished(fate), () -> fate.job + " was skipped after " + fate.highestCount + " deliveries");
            QUEUE.check(letter == null || mayHaveFailed(fate), () -> fate.job + " has a dead letter too early");
            if (rules.hasDeadLetters && !fate.mayBeAccepted) {
                QUEUE.check(letter != null, () -> "the dead letter of " + fate.job + " is lost");
                KEY_ORDER.check(letter < fate.deadLetterBefore, () -> fate.job + " was overtaken before its dead letter was written");
            }
        });
    }
}
