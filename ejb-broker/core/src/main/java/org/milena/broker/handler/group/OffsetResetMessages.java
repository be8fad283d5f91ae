package org.milena.broker.handler.group;

import static org.milena.protocol.schema.OffsetResetSchemas.ERROR;
import static org.milena.protocol.schema.OffsetResetSchemas.GROUP;
import static org.milena.protocol.schema.OffsetResetSchemas.MEMBERS;
import static org.milena.protocol.schema.OffsetResetSchemas.MESSAGE;
import static org.milena.protocol.schema.OffsetResetSchemas.OFFSET;
import static org.milena.protocol.schema.OffsetResetSchemas.OFFSETS;
import static org.milena.protocol.schema.OffsetResetSchemas.PARTITION;
import static org.milena.protocol.schema.OffsetResetSchemas.REMOVED;
import static org.milena.protocol.schema.OffsetResetSchemas.REQUEST;
import static org.milena.protocol.schema.OffsetResetSchemas.RESPONSE;
import static org.milena.protocol.schema.OffsetResetSchemas.TOPIC;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.group.OffsetReset;

/** Reads and writes the messages of ResetGroupOffsets, a Milena extension of Kafka's protocol; see {@link OffsetResetHandler}. */
public final class OffsetResetMessages {

    /** The previous offset of a partition in which the group had no committed offset. */
    public static final long NO_OFFSET = -1;

    private OffsetResetMessages() {
    }

    /** One partition with an offset. */
    public record Entry(TopicPartition partition, long offset) {
    }

    // ---- requests

    public static Struct request(String group, OffsetReset.MemberHandling members, List<Entry> offsets) {
        Struct request = new Struct(REQUEST).set(GROUP.name, group).set(MEMBERS.name, (byte) members.ordinal());
        return write(request, offsets);
    }

    public static String group(Struct request) {
        return request.getString(GROUP.name);
    }

    /** @throws org.apache.kafka.common.errors.InvalidRequestException if the request has an unknown mode */
    public static OffsetReset.MemberHandling memberHandling(Struct request) {
        int ordinal = (Byte) request.get(MEMBERS.name);
        if (ordinal < 0 || ordinal >= OffsetReset.MemberHandling.values().length) {
            throw Errors.INVALID_REQUEST.exception("Unknown member handling mode " + ordinal);
        }
        return OffsetReset.MemberHandling.values()[ordinal];
    }

    /** Returns the new offsets of a request, or the previous offsets of a response, in message order. */
    public static List<Entry> offsets(Struct message) {
        List<Entry> offsets = new ArrayList<>();
        for (Object each : message.getArray(OFFSETS.name)) {
            Struct entry = (Struct) each;
            offsets.add(new Entry(new TopicPartition(entry.getString(TOPIC.name), entry.getInt(PARTITION.name)), entry.getLong(OFFSET.name)));
        }
        return offsets;
    }

    private static Struct write(Struct message, List<Entry> offsets) {
        return message.set(OFFSETS.name, offsets.stream().map(each -> message.instance(OFFSETS.name).set(TOPIC.name, each.partition().topic())
                .set(PARTITION.name, each.partition().partition()).set(OFFSET.name, each.offset())).toArray());
    }

    // ---- responses

    static Struct response(Errors error, String message) {
        return write(new Struct(RESPONSE).set(ERROR.name, error.code()).set(MESSAGE.name, message).set(REMOVED.name, 0), List.of());
    }

    /** @param requested the entries of the request; the response lists the previous offsets in the same order */
    static Struct response(OffsetReset.ResetResult result, List<Entry> requested) {
        Struct response = new Struct(RESPONSE).set(ERROR.name, Errors.NONE.code()).set(MESSAGE.name, null).set(REMOVED.name, result.removedMembers());
        return write(response, requested.stream()
                .map(each -> new Entry(each.partition(), result.previousOffsets().getOrDefault(each.partition(), NO_OFFSET))).toList());
    }

    public static Errors error(Struct response) {
        return Errors.forCode(response.getShort(ERROR.name));
    }

    /** Returns the error message, or null if there is none. */
    public static String message(Struct response) {
        return response.getString(MESSAGE.name);
    }

    public static int removedMembers(Struct response) {
        return response.getInt(REMOVED.name);
    }

    /** Returns the committed offsets before the reset; {@link #NO_OFFSET} for a partition that had none. */
    public static Map<TopicPartition, Long> previousOffsets(Struct response) {
        Map<TopicPartition, Long> before = new LinkedHashMap<>();
        offsets(response).forEach(each -> before.put(each.partition(), each.offset()));
        return before;
    }
}
