package org.milena.test;

import java.time.Instant;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.SendException;
import org.milena.cdi.Sender;
import org.milena.test.bridge.BrokerException;
import org.milena.test.bridge.RawRecord;
import org.milena.test.bridge.RawRecord.RawHeader;

/** Sends to a topic of a test broker, outside any transaction. */
record BrokerSender<V>(TestBroker broker, String topic) implements Sender<V> {

    @Override
    public List<RecordPosition> sendAll(List<? extends OutgoingRecord<? extends V>> records) {
        List<RawRecord> serialized = records.stream().map(this::serialize).toList();
        List<RecordPosition> positions = new ArrayList<>();
        for (RawRecord record : serialized) {
            try {
                RawRecord sent = broker.running().send(topic, record);
                positions.add(new RecordPosition(topic, sent.partition(), sent.offset(), sent.timestamp()));
            } catch (BrokerException e) {
                if (!positions.isEmpty()) {
                    positions.addAll(Collections.nCopies(serialized.size() - positions.size(), null));
                }
                throw new SendException(e.getMessage(), e, e.error(), e.error().equals("REQUEST_TIMED_OUT"), positions);
            }
        }
        return List.copyOf(positions);
    }

    private RawRecord serialize(OutgoingRecord<?> record) {
        long timestamp = record.timestamp() == null ? System.currentTimeMillis() : record.timestamp().toEpochMilli();
        Instant deliveryTime = record.delay() == null ? record.deliveryTime() : Instant.now().plus(record.delay());
        List<Map.Entry<String, byte[]>> headers = new ArrayList<>();
        record.headers().forEach(header -> headers.add(new SimpleImmutableEntry<>(header.name(), header.value())));
        byte[] key = broker.formats().write(true, topic, headers, record.key());
        byte[] value = broker.formats().write(false, topic, headers, record.value());
        return new RawRecord(record.partition() == null ? -1 : record.partition(), -1, Instant.ofEpochMilli(timestamp), key, value,
                headers.stream().map(header -> new RawHeader(header.getKey(), header.getValue())).toList(), deliveryTime);
    }
}
