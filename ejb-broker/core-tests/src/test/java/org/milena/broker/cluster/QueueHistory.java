package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.QUEUE;
import static org.milena.broker.cluster.Invariant.XA;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the members of a share group have done with the records of one partition. Events are ordered by a logical clock, and a delivery counts from
 * the moment its request was sent, because the response may be arbitrarily late.
 */
final class QueueHistory {

    static final int DELIVERY_LIMIT = 4;

    private final NavigableMap<Long, Fate> records = new TreeMap<>();
    private final Map<String, Long> counts = new HashMap<>();
    private long clock;

    /** What is known of one record. */
    private static final class Fate {
        int highestDeliveryCount;
        boolean mayBeAccepted;
        boolean mayBeRejected;
        long finishedAt = Long.MAX_VALUE;
        long preparedAt = Long.MAX_VALUE;
    }

    long now() {
        return ++clock;
    }

    Map<String, Long> counts() {
        return counts;
    }

    private Fate of(long offset) {
        return records.computeIfAbsent(offset, key -> new Fate());
    }

    private void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    /** A broker has responded with the record, whether or not the response arrives. */
    void served(long offset, int deliveryCount) {
        of(offset).highestDeliveryCount = Math.max(of(offset).highestDeliveryCount, deliveryCount);
        count(deliveryCount == 1 ? "deliveries" : deliveryCount < DELIVERY_LIMIT ? "redeliveries" : "last deliveries");
    }

    /** Returns the check of a delivery, as of this moment. */
    Runnable delivered(long offset, int deliveryCount, long requestedAt) {
        boolean finished = of(offset).finishedAt < requestedAt;
        boolean prepared = of(offset).preparedAt < requestedAt;
        return () -> {
            QUEUE.check(!finished, () -> "offset " + offset + " is delivered again after it was accepted");
            QUEUE.check(deliveryCount >= 1 && deliveryCount <= DELIVERY_LIMIT, () -> "offset " + offset + " has delivery count " + deliveryCount);
            XA.check(!prepared, () -> "offset " + offset + " is delivered while its acknowledgement is prepared");
        };
    }

    /** A request that accepts or rejects the records is about to be sent. */
    void finishing(List<Long> offsets, boolean accepts) {
        for (long offset : offsets) {
            of(offset).mayBeAccepted |= accepts;
            of(offset).mayBeRejected |= !accepts;
        }
    }

    /** That request has succeeded. */
    void finished(List<Long> offsets) {
        offsets.forEach(offset -> of(offset).finishedAt = Math.min(of(offset).finishedAt, now()));
        count("acknowledgements");
    }

    /** A branch that accepts the records has voted to commit. Returns the check that no other has processed them. */
    Runnable prepared(List<Long> offsets) {
        List<Long> twice = offsets.stream().filter(offset -> Math.min(of(offset).finishedAt, of(offset).preparedAt) < Long.MAX_VALUE).toList();
        offsets.forEach(offset -> of(offset).preparedAt = now());
        return () -> XA.check(twice.isEmpty(), () -> "offsets " + twice + " would be processed twice");
    }

    /** The transaction manager has decided on a prepared branch. From a commit on, the records must never be delivered. */
    void decided(List<Long> offsets, boolean commit) {
        count(commit ? "XA commits" : "XA rollbacks after prepare");
        if (commit) {
            finishing(offsets, true);
        } else {
            offsets.forEach(offset -> of(offset).preparedAt = Long.MAX_VALUE);
        }
    }

    /** The lowest offset that any broker has served, or Long.MAX_VALUE. */
    long firstServed() {
        return records.isEmpty() ? Long.MAX_VALUE : records.firstKey();
    }

    /** The share-partition's start offset has passed a record that the group may read. */
    void passed(long offset) {
        Fate fate = records.getOrDefault(offset, new Fate());
        QUEUE.check(fate.mayBeAccepted || fate.mayBeRejected || fate.highestDeliveryCount >= DELIVERY_LIMIT,
                () -> "offset " + offset + " was skipped after " + fate.highestDeliveryCount + " deliveries");
    }

    /** The same for a group with a dead-letter topic. */
    void passed(long offset, boolean hasDeadLetter) {
        passed(offset);
        Fate fate = of(offset);
        QUEUE.check(fate.mayBeAccepted || hasDeadLetter, () -> "the dead letter of offset " + offset + " is lost");
        if (hasDeadLetter) {
            QUEUE.check(fate.mayBeRejected || fate.highestDeliveryCount >= DELIVERY_LIMIT, () -> "offset " + offset + " has a dead letter too early");
            count("dead letters");
        }
    }
}
