package org.milena.cdi.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.SendException;
import org.milena.connector.spi.Channel;
import org.milena.connector.spi.Outgoing;
import org.milena.connector.spi.Receipt;

/** Translates the sends of one channel between the application's types and the adapter's. */
record Sends(Channel channel, String topic) {

    /** When the records of a transaction are appended. */
    enum Append { AT_ONCE, ON_COMMIT }

    private record Translated(Object key, Object value, Integer partition, Instant timestamp, Instant deliveryTime, Duration delay,
                              List<Map.Entry<String, byte[]>> headers) implements Outgoing {
    }

    /**
     * Returns no positions for records that wait for a commit.
     *
     * @throws SendException if a record was not written
     */
    List<RecordPosition> send(List<? extends OutgoingRecord<?>> records, Append append) {
        List<Outgoing> translated = records.stream().map(Sends::translate).toList();
        Receipt receipt = append == Append.ON_COMMIT ? channel.sendOnCommit(translated) : channel.send(translated);
        List<RecordPosition> positions = receipt.positions().stream().map(each -> each == null ? null
                : new RecordPosition(topic, each.partition(), each.offset(), Instant.ofEpochMilli(each.timestampMs()))).toList();
        Throwable failure = receipt.failure();
        if (failure != null) {
            throw new SendException("Sending to topic " + topic + " failed: " + failure.getMessage(), failure, receipt.errorCode(),
                    receipt.isOutcomeUnknown(), positions);
        }
        return positions;
    }

    private static Outgoing translate(OutgoingRecord<?> record) {
        return new Translated(record.key(), record.value(), record.partition(), record.timestamp(), record.deliveryTime(), record.delay(),
                record.headers().stream()
                        .<Map.Entry<String, byte[]>>map(header -> new AbstractMap.SimpleImmutableEntry<>(header.name(), header.value())).toList());
    }
}
