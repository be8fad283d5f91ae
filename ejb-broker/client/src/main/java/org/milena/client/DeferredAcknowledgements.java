package org.milena.client;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;

/** The acknowledgements that a {@link Branch} sends only when it ends. Used by one thread at a time. */
final class DeferredAcknowledgements {

    /** One request acknowledges the locks of one member in one partition. */
    private record Place(RecordLock.Holder holder, TopicIdPartition partition) {
    }

    private final Map<Place, List<RecordLock>> locks = new LinkedHashMap<>(2);
    private final List<BranchContents.Offset> contents = new ArrayList<>(1);
    private int backoffMs;

    void add(List<RecordLock> added, int pauseMs) {
        added.forEach(lock -> locks.computeIfAbsent(new Place(lock.holder(), lock.partition()), key -> new ArrayList<>()).add(lock));
        backoffMs = Math.max(backoffMs, pauseMs);
    }

    /** Called once, when the branch ends. */
    List<TxnAcknowledgement> writes(Cluster cluster, Branch branch) {
        List<TxnAcknowledgement> writes = new ArrayList<>(locks.size());
        for (List<RecordLock> each : locks.values()) {
            each.sort(Comparator.comparingLong(RecordLock::firstOffset));
            TxnAcknowledgement acknowledgement = new TxnAcknowledgement(cluster, branch, each, backoffMs);
            writes.add(acknowledgement);
            contents.add(acknowledgement.content());
        }
        return writes;
    }

    /** What the broker must have of the acknowledgements when it votes. */
    List<BranchContents.Offset> contents() {
        return contents;
    }
}
