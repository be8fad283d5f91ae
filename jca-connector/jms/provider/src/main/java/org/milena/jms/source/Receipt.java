package org.milena.jms.source;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.milena.client.ConsumedRecord;
import org.milena.client.RecordLock;

/**
 * A record that a consumer has taken, and must accept or have redelivered.
 *
 * @param deliveryCount includes this delivery
 * @param lock          null for a record that is redelivered from memory
 * @param sequence      its place in a {@link LocalQueue}
 */
public record Receipt(MessageSource source, Uuid topicId, ConsumedRecord record, int deliveryCount, RecordLock lock, long sequence) {

    /** A smaller value is not worth a copy of the record. */
    private static final int KEPT_VALUE_BYTES = 1024;

    /** What a session must keep until it settles the record. The broker redelivers a locked record, so its value need not stay in memory. */
    public Receipt toKeep() {
        if (lock == null || record.value() == null || record.value().length <= KEPT_VALUE_BYTES) {
            return this;
        }
        return new Receipt(source, topicId, new ConsumedRecord(record.topic(), record.partition(), record.offset(), record.next(), record.timestamp(),
                record.key(), null, List.of(), null), deliveryCount, lock, sequence);
    }

    /** Keeps the order of each source's receipts. */
    public static Map<MessageSource, List<Receipt>> bySource(List<Receipt> receipts) {
        return receipts.stream().collect(Collectors.groupingBy(Receipt::source));
    }
}
