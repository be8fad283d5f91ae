package org.milena.broker.log;

import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Remembers the last sequence number of each producer in logs that have been deleted. A producer is not notified when its topic is deleted and
 * re-created, so it continues with its sequence numbers. Its first batch in the new, empty log therefore does not start at sequence 0. Without the
 * remembered number, the broker could not distinguish that batch from one that arrived out of order.
 *
 * <p>The state is kept in memory until the broker stops. Thread-safe.
 */
final class DeletedLogSequences {

    /** This many entries take a few MB. Above the limit, the entries of the oldest deletions are evicted. */
    static final int MAX_PRODUCERS = 50_000;

    private record LastSequence(short epoch, int sequence) {
    }

    private final Map<TopicPartition, Map<Long, LastSequence>> partitions = new LinkedHashMap<>();
    private int entryCount;

    /** Records the producers of a log that is being deleted. Entries from earlier deleted logs of the same partition are retained. */
    synchronized void remember(TopicPartition partition, Collection<ProducerEntry> entries) {
        Map<Long, LastSequence> lastSequences = partitions.remove(partition);
        if (lastSequences == null) {
            lastSequences = new HashMap<>();
        }
        entryCount -= lastSequences.size();
        for (ProducerEntry entry : entries) {
            if (entry.hasBatches()) {
                lastSequences.put(entry.producerId, new LastSequence(entry.epoch, entry.lastSequence()));
            }
        }
        if (!lastSequences.isEmpty()) {
            partitions.put(partition, lastSequences);
        }
        entryCount += lastSequences.size();
        for (Iterator<Map<Long, LastSequence>> oldest = partitions.values().iterator(); entryCount > MAX_PRODUCERS; oldest.remove()) {
            entryCount -= oldest.next().size();
        }
    }

    /** Returns whether the producer had written all sequence numbers below {@code sequence} to a deleted log of this partition. */
    synchronized boolean hadWrittenAllBefore(int sequence, TopicPartition partition, long producerId, short epoch) {
        LastSequence last = partitions.getOrDefault(partition, Map.of()).get(producerId);
        return last != null && last.epoch == epoch && sequence <= last.sequence + 1L;
    }
}
