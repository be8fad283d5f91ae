package org.milena.broker.operation.finish;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.jms.JmsHeaders;

/** Builds the copy of a record that is moved to another queue. */
final class MovedRecords {

    private MovedRecords() {
    }

    /**
     * The copy gets a new timestamp and offset. A JMS message therefore gets headers for the fields that it derived from its place.
     *
     * @throws InvalidRecordException if the record may not have been read completely
     */
    static NewRecord copy(TopicImage source, int partition, StoredRecord record) {
        if (isTruncated(record)) {
            throw new InvalidRecordException("The record at offset " + record.offset() + " has a key or value above 16 MiB, 100 or more headers, "
                    + "or a header of 16 KiB or more. Move it with a client instead");
        }
        List<Header> headers = new ArrayList<>(record.headers());
        headers.removeIf(header -> header.name().equals(JmsHeaders.ONLY_GROUP));
        if (DestinationKind.of(source.configs()) != DestinationKind.UNMARKED || has(headers, JmsHeaders.BODY)) {
            boolean isText = source.configs().getOrDefault(JmsKeys.BODY_TYPE, "").trim().equals("text");
            addIfAbsent(headers, JmsHeaders.BODY, isText ? "text" : "bytes");
            addIfAbsent(headers, JmsHeaders.MESSAGE_ID, JmsFields.messageId(source.id(), partition, record.offset()));
            if (!has(headers, JmsHeaders.DEAD_LETTER_TIMESTAMP)) {
                addIfAbsent(headers, JmsHeaders.TIMESTAMP, Long.toString(Math.max(0, record.timestamp().toEpochMilli())));
            }
        }
        return new NewRecord(-1, null, record.key(), record.value(), headers);
    }

    private static boolean isTruncated(StoredRecord record) {
        return Math.max(record.keyBytes(), record.valueBytes()) > RecordQuery.MAX_LARGE_FIELD_BYTES
                || record.headers().size() >= RecordQuery.MAX_HEADERS
                || record.headers().stream().anyMatch(MovedRecords::isTruncated);
    }

    private static boolean isTruncated(Header header) {
        int valueBytes = header.value() == null ? 0 : header.value().length;
        return Math.max(header.name().getBytes(StandardCharsets.UTF_8).length, valueBytes) >= RecordQuery.MAX_HEADER_BYTES;
    }

    private static boolean has(List<Header> headers, String name) {
        return headers.stream().anyMatch(header -> header.name().equals(name));
    }

    private static void addIfAbsent(List<Header> headers, String name, String value) {
        if (!has(headers, name)) {
            headers.add(new Header(name, value.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
