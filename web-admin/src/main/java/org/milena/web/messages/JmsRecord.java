package org.milena.web.messages;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectStreamConstants;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.common.DeadLetterHeaders;
import org.milena.common.ForeignJmsFeature;
import org.milena.records.content.PlainText;
import org.milena.web.page.Texts;

/** Reads the kind and the fields of a JMS message from the headers of its record, as docs/reference/jms-records.md describes them. */
public final class JmsRecord {

    private static final String BODY = "JMS_MilenaBody";
    private static final Map<String, String> KINDS = Map.of("text", "TextMessage", "bytes", "BytesMessage", "map", "MapMessage",
            "stream", "StreamMessage", "object", "ObjectMessage", "none", "Message");
    private static final int MAX_SHOWN_LENGTH = 300;

    /** A field with the name that it has in the JMS API, and its value as display text. */
    public record Field(String name, String value) {
    }

    private JmsRecord() {
    }

    /** Returns the kind as the field {@code JMS}, and then the fields that are set. The list is empty if the record names no kind of body. */
    public static List<Field> fields(StoredRecord record) {
        Map<String, String> headers = new HashMap<>();
        record.headers().forEach(header -> headers.put(header.name(), header.value() == null ? null : text(header.value())));
        String body = headers.get(BODY);
        if (body == null) {
            return List.of();
        }
        List<Field> fields = new ArrayList<>();
        String className = body.equals("object") ? className(record.value()) : null;
        add(fields, "JMS", KINDS.getOrDefault(body, body) + (className == null ? "" : " (" + className + ")"));
        for (String name : List.of("JMSMessageID", "JMSCorrelationID", "JMSReplyTo", "JMSType")) {
            add(fields, name, headers.get(name));
        }
        add(fields, "JMSDeliveryMode", headers.getOrDefault("JMSDeliveryMode", "PERSISTENT"));
        add(fields, "JMSPriority", headers.getOrDefault("JMSPriority", "4"));
        add(fields, "JMSDeliveryTime", time(headers.get("milena.deliver-at")));
        boolean expires = !headers.containsKey(DeadLetterHeaders.TIMESTAMP) && !"0".equals(headers.get("JMSExpiration"));
        add(fields, "JMSExpiration", expires ? time(headers.get("JMSExpiration")) : null);
        add(fields, "JMSXGroupID", record.key() == null ? null : text(record.key()));
        return fields;
    }

    /** Returns a warning for each kind of property that would have an effect in another JMS provider, and has none in Milena. */
    public static List<String> warnings(StoredRecord record) {
        Map<ForeignJmsFeature, String> names = new EnumMap<>(ForeignJmsFeature.class);
        record.headers().forEach(header -> {
            ForeignJmsFeature feature = ForeignJmsFeature.ofProperty(header.name());
            if (feature != null) {
                names.putIfAbsent(feature, PlainText.escapeInvisible(PlainText.abbreviate(header.name(), MAX_SHOWN_LENGTH, false)));
            }
        });
        return names.entrySet().stream()
                .map(each -> Texts.of("Jms", "foreign.property", each.getValue(), Texts.of("Jms", "foreign." + each.getKey()))).toList();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static void add(List<Field> fields, String name, String value) {
        if (value != null) {
            fields.add(new Field(name, PlainText.escapeInvisible(PlainText.abbreviate(value, MAX_SHOWN_LENGTH, false))));
        }
    }

    private static String time(String header) {
        return header != null && header.matches("\\d{1,18}") ? Instant.ofEpochMilli(Long.parseLong(header)).toString() : header;
    }

    /** Reads the class name with which a serialized object or array begins, as text; otherwise null. Nothing is deserialized or loaded. */
    private static String className(byte[] value) {
        if (value == null) {
            return null;
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(value))) {
            boolean named = in.readShort() == ObjectStreamConstants.STREAM_MAGIC && in.readShort() == ObjectStreamConstants.STREAM_VERSION
                    && List.of(ObjectStreamConstants.TC_OBJECT, ObjectStreamConstants.TC_ARRAY, ObjectStreamConstants.TC_ENUM).contains(in.readByte())
                    && in.readByte() == ObjectStreamConstants.TC_CLASSDESC;
            return named ? in.readUTF() : null;
        } catch (IOException malformed) {
            return null;
        }
    }
}
