package org.milena.web.groups;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.Progress;

/**
 * A partition for which a group has a committed offset or an assignment. Numbers that are unknown are -1.
 *
 * @param offset the committed offset
 * @param start  the log start offset
 * @param end    the log end offset
 * @param ageMs  the age of the oldest unread record
 * @param member the client id of the assigned member; in a share group, the comma-separated ids of all assigned members; "" if there is none
 * @param held   whether an open transaction prevents {@code read_committed} consumers from reading the next record
 */
public record PartitionRow(String topic, int partition, long offset, long start, long end, long lag, long ageMs, String member, boolean held) {

    private static final long UNKNOWN = -1;

    /** Returns {@code topic-partition}, as Kafka's tools write it. */
    public String name() {
        return topic + "-" + partition;
    }

    /**
     * Returns the resource bundle key of a text that explains why the lag differs from {@code end - offset}. Returns null if the lag does not differ,
     * or the partition is unavailable.
     */
    public String explanation() {
        if (offset < 0) {
            return end > start ? "lag.no.commit" : null;
        }
        if (lag < 0 || lag == end - offset) {
            return null;
        }
        return offset > end ? "lag.beyond" : offset < start ? "lag.deleted" : "lag.markers";
    }

    /** Returns a row for each partition with a committed offset or an assignment, sorted by topic and partition. */
    static List<PartitionRow> of(GroupDescription group, List<Progress> progress) {
        Map<String, String> assignees = new HashMap<>();
        for (Member member : group.members()) {
            member.assigned().forEach(partition -> assignees.merge(partition, member.client(), (first, next) -> first + ", " + next));
        }
        List<PartitionRow> rows = new ArrayList<>();
        for (Progress each : progress) {
            String member = assignees.remove(each.topic() + "-" + each.partition());
            rows.add(new PartitionRow(each.topic(), each.partition(), each.offset(), each.start(), each.end(), each.lag(),
                    each.age() == null ? UNKNOWN : each.age().toMillis(), member == null ? "" : member, each.held()));
        }
        assignees.forEach((name, member) -> {
            int dash = name.lastIndexOf('-');
            rows.add(new PartitionRow(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)), UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN,
                    UNKNOWN, member, false));
        });
        rows.sort(Comparator.comparing(PartitionRow::topic).thenComparing(PartitionRow::partition));
        return rows;
    }

    /** @param search a part of the partition's name or of the member's client id */
    boolean matches(String search) {
        String lowerCase = search.toLowerCase(Locale.ROOT);
        return name().toLowerCase(Locale.ROOT).contains(lowerCase) || member.toLowerCase(Locale.ROOT).contains(lowerCase);
    }
}
