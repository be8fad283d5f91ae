package org.milena.client;

import java.util.LinkedHashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The lowest and highest offset of some records in each partition, for messages to operators. Not thread-safe. */
public final class OffsetRanges {

    private final Map<TopicPartition, LongSummaryStatistics> ranges = new LinkedHashMap<>();

    public void add(String topic, int partition, long offset) {
        ranges.computeIfAbsent(new TopicPartition(topic, partition), absent -> new LongSummaryStatistics()).accept(offset);
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Returns a text such as {@code orders-3 at offset 17, orders-4 at offsets 2 to 9}. */
    @Override
    public String toString() {
        return ranges.entrySet().stream().map(each -> each.getKey() + " at " + describe(each.getValue())).collect(Collectors.joining(", "));
    }

    private static String describe(LongSummaryStatistics offsets) {
        return offsets.getCount() == 1 ? "offset " + offsets.getMin() : "offsets " + offsets.getMin() + " to " + offsets.getMax();
    }
}
