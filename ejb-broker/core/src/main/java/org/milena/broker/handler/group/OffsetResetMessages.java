package org.milena.broker.handler.group;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.OffsetReset;
import org.milena.protocol.message.Ordinals;
import org.milena.protocol.message.ResetGroupOffsetsRequestData;
import org.milena.protocol.message.ResetGroupOffsetsRequestData.ResetOffset;
import org.milena.protocol.message.ResetGroupOffsetsResponseData;
import org.milena.protocol.message.ResetGroupOffsetsResponseData.PreviousOffset;

/** Reads and writes the messages of ResetGroupOffsets, a Milena extension of Kafka's protocol; see {@link OffsetResetHandler}. */
public final class OffsetResetMessages {

    /** The previous offset of a partition in which the group had no committed offset. */
    public static final long NO_OFFSET = -1;

    private OffsetResetMessages() {
    }

    /** One partition with an offset. */
    public record Entry(TopicPartition partition, long offset) {
    }

    public static ResetGroupOffsetsRequestData request(String group, OffsetReset.MemberHandling members, List<Entry> offsets) {
        return new ResetGroupOffsetsRequestData().setGroup(group).setMembers((byte) members.ordinal())
                .setOffsets(offsets.stream().map(each -> new ResetOffset().setTopic(each.partition().topic())
                        .setPartition(each.partition().partition()).setOffset(each.offset())).toList());
    }

    /** @throws org.apache.kafka.common.errors.InvalidRequestException if the request has an unknown mode */
    static OffsetReset.MemberHandling memberHandling(ResetGroupOffsetsRequestData request) {
        return Optional.ofNullable(Ordinals.find(OffsetReset.MemberHandling.values(), request.members()))
                .orElseThrow(() -> Errors.INVALID_REQUEST.exception("Unknown member handling mode " + request.members()));
    }

    static List<Entry> offsets(ResetGroupOffsetsRequestData request) {
        return request.offsets().stream().map(each -> new Entry(new TopicPartition(each.topic(), each.partition()), each.offset())).toList();
    }

    static ResetGroupOffsetsResponseData response(Errors error, String message) {
        return new ResetGroupOffsetsResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }

    /** @param requested the entries of the request; the response lists the previous offsets in the same order */
    static ResetGroupOffsetsResponseData response(OffsetReset.ResetResult result, List<Entry> requested) {
        return new ResetGroupOffsetsResponseData().setRemovedMembers(result.removedMembers())
                .setOffsets(requested.stream().map(Entry::partition).map(each -> new PreviousOffset().setTopic(each.topic())
                        .setPartition(each.partition()).setOffset(result.previousOffsets().getOrDefault(each, NO_OFFSET))).toList());
    }

    /** Returns the committed offsets before the reset; {@link #NO_OFFSET} for a partition that had none. */
    static Map<TopicPartition, Long> previousOffsets(ResetGroupOffsetsResponseData response) {
        Map<TopicPartition, Long> before = new LinkedHashMap<>();
        response.offsets().forEach(each -> before.put(new TopicPartition(each.topic(), each.partition()), each.offset()));
        return before;
    }
}
