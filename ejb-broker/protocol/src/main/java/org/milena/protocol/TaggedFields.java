package org.milena.protocol;

import java.util.List;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/** Finds the tagged fields that Milena adds to Kafka's messages. Produce and fetch use the search, so it creates no stream or iterator. */
public final class TaggedFields {

    private TaggedFields() {
    }

    public static boolean has(Message message, int tag) {
        return find(message, tag) != null;
    }

    /** Returns the content of the field, or null if the message does not have it. */
    public static byte[] find(Message message, int tag) {
        List<RawTaggedField> fields = message.unknownTaggedFields();
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).tag() == tag) {
                return fields.get(i).data();
            }
        }
        return null;
    }
}
