package org.milena.jms.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.milena.client.ConsumedRecord;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordHeader;
import org.milena.jms.destination.MilenaQueue;

/** Fixtures of the message tests: records at offset 7 of partition 2, without a broker. */
final class Records {

    static final Uuid TOPIC_ID = new Uuid(1, 2);
    static final long APPEND_TIME = 1_700_000_000_000L;

    private Records() {
    }

    /** The key, the value and the values of the headers are strings, byte arrays or null. */
    static ConsumedRecord record(Object key, Object value, Object... namesAndValues) {
        List<RecordHeader> headers = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(new RecordHeader((String) namesAndValues[i], bytes(namesAndValues[i + 1])));
        }
        return new ConsumedRecord("orders", 2, 7, 8, APPEND_TIME, bytes(key), bytes(value), headers, null);
    }

    static ConsumedRecord sent(Message message) throws JMSException {
        OutboundRecord record = MessageCodec.encode(message, "orders");
        return new ConsumedRecord("orders", 2, 7, 8, record.timestamp().orElse(APPEND_TIME), record.key(), record.value(), record.headers(), null);
    }

    static MilenaMessage received(ConsumedRecord record) {
        return MessageCodec.decode(record, new MessageOrigin(TOPIC_ID, new MilenaQueue("orders"), true, 2, ObjectFilter.of(null)));
    }

    static MilenaMessage roundTrip(Message message) throws JMSException {
        return received(sent(message));
    }

    static List<String> headers(ConsumedRecord record) {
        return record.headers().stream().map(h -> h.key() + "=" + (h.value() == null ? null : new String(h.value(), UTF_8))).toList();
    }

    private static byte[] bytes(Object value) {
        return value instanceof String text ? text.getBytes(UTF_8) : (byte[]) value;
    }
}
