package org.milena.web.groups;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Remark;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.web.page.Await;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** Computes the new offsets of a reset, for its preview and for the reset itself. Changes nothing. */
record OffsetPlanner(GroupOperations groups, RecordOperations records, Caller caller, String group) {

    /** Each read covers up to a megabyte of markers and aborted records. */
    private static final int MAX_READS = 16;

    /** The partitions with their committed, log start and log end offsets. */
    List<OffsetRow> rows(List<PartitionName> partitions) {
        List<PlannedOffset> starts = Await.result(groups.planOffsets(caller, group, partitions, new OffsetTarget.Earliest()));
        List<PlannedOffset> ends = Await.result(groups.planOffsets(caller, group, partitions, new OffsetTarget.Latest()));
        return IntStream.range(0, ends.size()).mapToObj(i -> new OffsetRow(ends.get(i).topic(), ends.get(i).partition(), ends.get(i).before(),
                starts.get(i).after(), ends.get(i).after(), false, "", -1, Remark.NONE)).toList();
    }

    /**
     * Plans the selected rows. The result may be in another order.
     *
     * @param keepFields whether the fields show a preview of this very target; then the offsets that the user has seen are kept
     * @throws InputException if the target or a field is invalid
     */
    List<OffsetRow> plan(List<OffsetRow> selected, Target target, boolean keepFields) {
        List<OffsetRow> planned = new ArrayList<>();
        List<OffsetRow> open = new ArrayList<>();
        for (OffsetRow row : selected) {
            if (target.strategy().equals(Target.MANUAL) || keepFields && !row.field().isEmpty()) {
                planned.add(row.clamped(Target.parseOffset(row.field(), row.name())));
            } else if (target.strategy().equals(Target.SKIP)) {
                planned.add(skip(row));
            } else {
                open.add(row);
            }
        }
        if (!open.isEmpty()) {
            List<PartitionName> partitions = open.stream().map(row -> new PartitionName(row.topic(), row.partition())).toList();
            List<PlannedOffset> offsets = Await.result(groups.planOffsets(caller, group, partitions, target.toOffsetTarget()));
            IntStream.range(0, open.size()).forEach(i -> planned.add(open.get(i).planned(offsets.get(i).after(), offsets.get(i).remark())));
        }
        return planned;
    }

    private OffsetRow skip(OffsetRow row) {
        if (row.before() < 0) {
            return row.planned(-1, Remark.NO_OFFSET);
        }
        long from = Math.max(row.before(), row.start());
        OptionalLong next = from >= row.end() ? OptionalLong.empty() : nextRecord(records, caller, row.topic(), row.partition(), from);
        return next.isEmpty() ? row.clamped(row.before()) : row.planned(next.getAsLong() + 1, Remark.NONE);
    }

    /** The offset of the first committed record from {@code offset} on. Markers, aborted records and compaction leave offsets without one. */
    static OptionalLong nextRecord(RecordOperations records, Caller caller, String topic, int partition, long offset) {
        long from = offset;
        for (int read = 0; read < MAX_READS; read++) {
            RecordPage page = Await.result(records.read(caller, new RecordQuery(topic, partition, from, 1, true)));
            if (!page.records().isEmpty()) {
                return OptionalLong.of(page.records().get(0).offset());
            }
            if (page.next() >= page.end()) {
                break;
            }
            from = page.next();
        }
        return OptionalLong.empty();
    }

    /** @throws InputException if a partition has no new offset: a reset covers all selected partitions or none */
    static List<NewOffset> offsets(List<OffsetRow> planned) {
        for (Remark remark : List.of(Remark.NOT_AVAILABLE, Remark.NO_OFFSET)) {
            List<String> affected = planned.stream().filter(row -> row.remark() == remark).map(OffsetRow::name).toList();
            if (!affected.isEmpty()) {
                throw new InputException(Texts.of("Groups", "refused." + remark, PartitionNames.abbreviate(affected)));
            }
        }
        return planned.stream().map(row -> new NewOffset(row.topic(), row.partition(), row.after())).toList();
    }

    /** The partitions whose new offset is not the requested one, each with the offset that it gets. */
    static List<String> adjusted(List<OffsetRow> planned) {
        return planned.stream().filter(row -> row.remark() == Remark.MOVED_TO_START || row.remark() == Remark.MOVED_TO_END)
                .map(row -> row.name() + " → " + row.after()).toList();
    }
}
