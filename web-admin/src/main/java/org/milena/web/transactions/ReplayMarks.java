package org.milena.web.transactions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.CommittedOffset;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.page.Await;

/**
 * Records which dead letters of a topic have been replayed, that is, produced to their original topic again. These "marks" are stored as the
 * committed offsets of the group {@code TOPIC.replayed}, which has no members. All records below the committed offset have been replayed, and the
 * replayed ranges above it are listed in the offset's metadata (see {@link OffsetRanges}).
 *
 * <p>The marks are therefore as durable as any committed offsets, are deleted with the topic, and require no change to the topic itself. The group's
 * lag, which monitoring already reports, shows whether dead letters are pending. This class is not thread-safe.
 */
final class ReplayMarks {

    private static final String GROUP_SUFFIX = ".replayed";
    private static final String GROUP_NOT_FOUND = "GROUP_ID_NOT_FOUND";
    /** The default of {@code offset.metadata.max.bytes}. */
    private static final int MAX_METADATA_BYTES = 4096;
    /** An upper bound for the text of one range: two numbers, each of up to 19 digits and one separator. */
    private static final int MAX_RANGE_BYTES = 2 * 20;

    private final GroupOperations groups;
    private final Caller caller;
    private final String topic;
    private final Map<Integer, OffsetRanges> partitions = new HashMap<>();
    private final Set<Integer> changed = new TreeSet<>();

    private ReplayMarks(GroupOperations groups, Caller caller, String topic) {
        this.groups = groups;
        this.caller = caller;
        this.topic = topic;
    }

    static String group(String topic) {
        return topic + GROUP_SUFFIX;
    }

    static ReplayMarks read(GroupOperations groups, Caller caller, String topic) {
        ReplayMarks marks = new ReplayMarks(groups, caller, topic);
        try {
            Await.result(groups.committedOffsets(caller, group(topic))).stream().filter(offset -> offset.topic().equals(topic))
                    .forEach(offset -> marks.partitions.put(offset.partition(), OffsetRanges.of(offset.offset(), offset.metadata())));
        } catch (OperationException e) {
            if (!e.error().equals(GROUP_NOT_FOUND)) {
                throw e;
            }
        }
        return marks;
    }

    boolean contains(int partition, long offset) {
        return partitions.containsKey(partition) && partitions.get(partition).contains(offset);
    }

    /** Returns the lowest offset of the partition that is not marked as replayed. */
    long firstPending(int partition) {
        return partitions.containsKey(partition) ? partitions.get(partition).watermark() : 0;
    }

    /**
     * Marks a range of offsets as replayed, in memory until {@link #commit()} is called.
     *
     * @param end the exclusive end. Callers pass the offset of the next dead letter or the end of the partition, so that offsets without a record
     *     are marked too and adjacent ranges merge
     */
    void add(int partition, long from, long end) {
        partitions.computeIfAbsent(partition, unused -> new OffsetRanges(0)).add(from, end);
        changed.add(partition);
    }

    /** Whether one more range is certain to fit into the metadata of the partition's committed offset. */
    boolean hasRoom(int partition) {
        return !partitions.containsKey(partition) || partitions.get(partition).toText().length() <= MAX_METADATA_BYTES - MAX_RANGE_BYTES;
    }

    /** Commits the marks of the partitions that have changed since the last call. */
    void commit() {
        if (!changed.isEmpty()) {
            List<CommittedOffset> offsets = changed.stream().map(partition -> {
                OffsetRanges replayed = partitions.get(partition);
                return new CommittedOffset(topic, partition, replayed.watermark(), replayed.toText());
            }).toList();
            Await.result(groups.commitOffsets(caller, group(topic), offsets));
            changed.clear();
        }
    }
}
