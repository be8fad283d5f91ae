package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.Header;
import org.milena.client.ConsumedRecord;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordHeader;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.selector.Selector;
import org.milena.protocol.selector.SelectorInput;
import org.milena.protocol.selector.SelectorLimitException;

/** Maps messages to records and back, as docs/reference/jms-records.md describes. */
public final class MessageCodec {

    private MessageCodec() {
    }

    /**
     * Returns a snapshot of a message of any provider, whose fields the producer has set. A message of Milena is not changed. The bytes or stream
     * message of another provider is left as {@code reset} leaves it.
     */
    public static OutboundRecord encode(Message message, String topic) throws JMSException {
        return RecordEncoder.encode(message instanceof MilenaMessage own ? own : ForeignMessages.copy(message), topic);
    }

    /** Returns a copy of another provider's message, whose fields can be changed before it is encoded. */
    public static MilenaMessage copy(Message foreign) throws JMSException {
        return ForeignMessages.copy(foreign);
    }

    /**
     * Like {@link #copy}, for an object message whose body must not be deserialized. The copy is only for {@link #encode}.
     *
     * @param serialized the body; null for a null object
     */
    public static MilenaMessage copyWithSerializedObject(Message foreign, byte[] serialized) throws JMSException {
        return ForeignMessages.copyFieldsAndProperties(foreign, new MilenaObjectMessage(null, serialized));
    }

    /** Returns a read-only message. It never fails: if the record is damaged or malformed, the affected getters of the message throw. */
    public static MilenaMessage decode(ConsumedRecord record, MessageOrigin origin) {
        return new RecordDecoder(record, origin).decode();
    }

    /** Returns when the record expires, or 0 for never. A dead letter does not expire, nor does a record whose expiration is malformed. */
    public static long expiration(ConsumedRecord record) {
        byte[] value = lastValue(record, JmsHeaders.EXPIRATION);
        Long millis = value == null ? null : JmsFields.expiration(value, RecordDecoder.deadLetterTimestamp(record));
        return millis == null ? 0 : millis;
    }

    /** Returns the last header of a name as text, or null. */
    public static String header(ConsumedRecord record, String name) {
        byte[] value = lastValue(record, name);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /**
     * Returns what the leader of a share-partition decides for the record, so one that exceeds a selector's limits does not match. A damaged batch
     * matches every selector, because its records would otherwise be dropped unnoticed.
     */
    public static boolean matches(Selector selector, ConsumedRecord record, Uuid topicId) {
        long bytes = 0;
        for (RecordHeader header : record.headers()) {
            bytes += SelectorInput.headerBytes(header.key().getBytes(StandardCharsets.UTF_8).length,
                    header.value() == null ? -1 : header.value().length);
        }
        try {
            return bytes <= SelectorInput.MAX_HEADER_BYTES && evaluate(selector, record, topicId);
        } catch (SelectorLimitException e) {
            return false;
        }
    }

    /**
     * Like {@link #matches}, for a subscriber, which drops what does not match.
     *
     * @throws SelectorLimitException if the selector is too costly for the record
     */
    public static boolean evaluate(Selector selector, ConsumedRecord record, Uuid topicId) {
        Header[] headers = record.headers().stream().map(each -> new org.apache.kafka.common.header.internals.RecordHeader(each.key(), each.value()))
                .toArray(Header[]::new);
        return record.damage() != null
                || selector.matches(new SelectorInput(topicId, record.partition(), record.offset(), record.timestamp(), record.key(), headers));
    }

    private static byte[] lastValue(ConsumedRecord record, String name) {
        RecordHeader header = RecordDecoder.last(record, name);
        return header == null ? null : header.value();
    }
}
