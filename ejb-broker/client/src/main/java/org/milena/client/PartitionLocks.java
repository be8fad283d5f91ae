package org.milena.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;

/**
 * The locks that one share session holds in one partition. Used by one thread.
 *
 * <p>A broker may refuse all acknowledgements of a partition because one lock is gone. The locks of a refused request are therefore sent again one by
 * one, so that the others are neither lost nor redelivered.
 */
final class PartitionLocks {

    /** An acknowledgement in a request. */
    private record Sent(RecordLock lock, byte type) {
    }

    private final NavigableMap<Long, RecordLock> byOffset = new TreeMap<>();
    private final Set<RecordLock> suspects = new HashSet<>();
    private final List<Sent> sent = new ArrayList<>();
    private long sentNanos;

    /** An earlier lock on the same offsets has expired, or the broker would not have handed them out again. */
    void add(RecordLock lock) {
        Map.Entry<Long, RecordLock> earlier = byOffset.floorEntry(lock.lastOffset());
        while (earlier != null && earlier.getValue().lastOffset() >= lock.firstOffset()) {
            byOffset.remove(earlier.getKey()).end();
            earlier = byOffset.floorEntry(lock.lastOffset());
        }
        byOffset.put(lock.firstOffset(), lock);
    }

    /** Forgets the locks that are over, and returns whether none is left. */
    boolean prune(long now, long timeoutNanos) {
        byOffset.values().removeIf(lock -> lock.isOver(now, timeoutNanos));
        suspects.removeIf(lock -> lock.isOver(now, timeoutNanos));
        return byOffset.isEmpty();
    }

    long nanosUntilDue(long now, long renewalNanos) {
        long nanos = Long.MAX_VALUE;
        for (RecordLock lock : byOffset.values()) {
            nanos = Math.min(nanos, lock.nanosUntilDue(now, renewalNanos));
        }
        return nanos;
    }

    /** Returns the acknowledgements that are due, in offset order. Their outcome is reported to {@link #acknowledged} or {@link #refused}. */
    List<AcknowledgementBatch> takeDue(long now, long renewalNanos) {
        sent.clear();
        sentNanos = now;
        for (RecordLock suspect : suspects) {
            if (addIfDue(suspect, now, renewalNanos)) {
                return batches();
            }
        }
        byOffset.values().forEach(lock -> addIfDue(lock, now, renewalNanos));
        return batches();
    }

    private boolean addIfDue(RecordLock lock, long now, long renewalNanos) {
        byte type = lock.due(now, renewalNanos);
        return type != RecordLock.NOTHING && sent.add(new Sent(lock, type));
    }

    private List<AcknowledgementBatch> batches() {
        List<AcknowledgementBatch> batches = new ArrayList<>();
        AcknowledgementBatch last = null;
        for (Sent each : sent) {
            if (last == null || last.lastOffset() + 1 != each.lock.firstOffset() || last.acknowledgeTypes().get(0) != each.type) {
                last = new AcknowledgementBatch().setFirstOffset(each.lock.firstOffset()).setAcknowledgeTypes(List.of(each.type));
                batches.add(last);
            }
            last.setLastOffset(each.lock.lastOffset());
        }
        return batches;
    }

    void acknowledged() {
        for (Sent each : sent) {
            suspects.remove(each.lock);
            if (RecordLock.isRenewal(each.type)) {
                each.lock.renewed(sentNanos);
            } else {
                each.lock.end();
            }
        }
    }

    /** The broker has responded with INVALID_RECORD_STATE. */
    void refused() {
        if (sent.size() == 1) {
            sent.get(0).lock.end();
        } else {
            sent.forEach(each -> suspects.add(each.lock));
        }
    }

    void loseAll() {
        byOffset.values().forEach(RecordLock::end);
        byOffset.clear();
        suspects.clear();
    }
}
