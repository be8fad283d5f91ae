package org.milena.broker.handler.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.handler.group.OffsetResetMessages;
import org.milena.protocol.StructMessage;

/** An operator's private request to set offsets of a group: what each was, and is. */
final class AuditedOffsets {

    static final String NAME = "ResetGroupOffsets";

    private AuditedOffsets() {
    }

    static List<Outcome> answered(ApiMessage request, ApiMessage response) {
        Struct answer = ((StructMessage) response).struct();
        Errors error = OffsetResetMessages.error(answer);
        if (error != Errors.NONE) {
            return failed(request, error);
        }
        List<Outcome> outcomes = new ArrayList<>();
        if (OffsetResetMessages.removed(answer) > 0) {
            outcomes.add(Outcome.of(OffsetResetMessages.removed(answer) + " members",
                    Intent.withinGroup(group(request), null, " of group " + group(request) + " removed, to join again", "removed, to join again"),
                    Errors.NONE.code()));
        }
        Map<TopicPartition, Long> before = OffsetResetMessages.before(answer);
        OffsetResetMessages.offsets(((StructMessage) request).struct())
                .forEach(each -> outcomes.add(outcome(request, each, before.get(each.partition()), Errors.NONE)));
        return outcomes;
    }

    /** By the names of partitions. */
    static Map<String, String> before(ApiMessage response) {
        Map<String, String> before = new HashMap<>();
        OffsetResetMessages.before(((StructMessage) response).struct()).forEach((partition, offset) -> {
            if (offset != OffsetResetMessages.NONE) {
                before.put(partition.toString(), offset.toString());
            }
        });
        return before;
    }

    static List<Outcome> failed(ApiMessage request, Errors error) {
        return OffsetResetMessages.offsets(((StructMessage) request).struct()).stream()
                .map(each -> outcome(request, each, OffsetResetMessages.NONE, error)).toList();
    }

    private static String group(ApiMessage request) {
        return OffsetResetMessages.group(((StructMessage) request).struct());
    }

    private static Outcome outcome(ApiMessage request, OffsetResetMessages.Entry asked, long before, Errors error) {
        String words = (before == OffsetResetMessages.NONE ? "" : " from " + before) + " to " + asked.offset() + " of group " + group(request);
        return Outcome.of(asked.partition().toString(),
                Intent.withinGroup(group(request), asked.partition().topic(), words, String.valueOf(asked.offset())), error.code());
    }
}
