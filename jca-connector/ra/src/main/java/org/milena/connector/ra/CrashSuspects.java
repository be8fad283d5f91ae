package org.milena.connector.ra;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.milena.client.ConsumedRecord;

/**
 * Picks the records that a bean may have been processing when its server crashed together with the broker. Used by one thread.
 *
 * <p>A broker stores a delivery count when a record is released, not when it is acquired. A record that crashes the server would thus return with
 * the same count for ever. So after a crash the first records of each partition are released once without a delivery, which counts the lost one.
 */
final class CrashSuspects {

    /** The suspects of one partition so far. */
    private record Picked(long count, long lastOffset) {
    }

    private final long perPartition;
    private final int deadLetterCount;
    private final long startMs;
    private final Map<TopicPartition, Picked> picked = new HashMap<>();

    /**
     * @param perPartition    the most records that the bean holds at a time
     * @param deadLetterCount records with this delivery count are dead-lettered anyway
     * @param startMs         records with a later timestamp were written after the crash
     */
    CrashSuspects(long perPartition, int deadLetterCount, long startMs) {
        this.perPartition = perPartition;
        this.deadLetterCount = deadLetterCount;
        this.startMs = startMs;
    }

    /** Returns true at most once for each record. */
    boolean pick(ConsumedRecord record, int deliveryCount) {
        if (record.timestamp() > startMs || deliveryCount >= deadLetterCount) {
            return false;
        }
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        Picked before = picked.getOrDefault(partition, new Picked(0, -1));
        if (before.count >= perPartition || record.offset() <= before.lastOffset) {
            return false;
        }
        picked.put(partition, new Picked(before.count + 1, record.offset()));
        return true;
    }
}
