package org.milena.client;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.milena.protocol.PrivateAcknowledgeTypes;

/**
 * The records that a member has sent to a transaction which has probably not committed. Its fetches name them, so that the leader, also a new one,
 * delivers no other record of their partition until it knows whether they return. Thread-safe.
 */
final class AwaitedOutcomes {

    /** One record stands for all that a transaction has in a partition. */
    record Outcome(PartitionId partition, long producerId, long offset) {
    }

    private final List<Outcome> awaited = new ArrayList<>(0);

    synchronized void add(List<RecordLock> locks) {
        Set<Outcome> transactions = new HashSet<>();
        for (RecordLock lock : locks) {
            PartitionId partition = new PartitionId(lock.partition().topicId(), lock.partition().partition());
            if (lock.producerId() >= 0 && transactions.add(new Outcome(partition, lock.producerId(), 0))) {
                awaited.add(new Outcome(partition, lock.producerId(), lock.firstOffset()));
            }
        }
    }

    synchronized boolean isEmpty() {
        return awaited.isEmpty();
    }

    synchronized List<Outcome> in(Set<PartitionId> partitions) {
        return awaited.isEmpty() ? List.of() : awaited.stream().filter(each -> partitions.contains(each.partition)).toList();
    }

    /** A fetch that has named these has got records of the partition. */
    synchronized void known(List<Outcome> named, PartitionId partition) {
        awaited.removeIf(each -> each.partition.equals(partition) && named.contains(each));
    }

    static RawTaggedField tag(List<Outcome> outcomes) {
        ByteBuffer pairs = ByteBuffer.allocate(2 * Long.BYTES * outcomes.size());
        outcomes.forEach(each -> pairs.putLong(each.offset).putLong(each.producerId));
        return new RawTaggedField(PrivateAcknowledgeTypes.AWAITED_OUTCOMES_TAG, pairs.array());
    }
}
