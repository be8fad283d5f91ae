package org.milena.web.transactions;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A set of offsets of one partition that can be stored in a committed offset and its metadata. The set consists of all offsets below a watermark and
 * of ranges above it. The watermark is stored as the committed offset and is unrelated to the partition's high watermark. The ranges are stored as
 * comma-separated text in the metadata. Each range is written as {@code gap+length}, where the gap is counted from the end of the previous range, or
 * from the watermark for the first range. With watermark 100, {@code 12+3} stands for the offsets 112 to 114.
 */
final class OffsetRanges {

    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})\\+(\\d{1,18})");

    /** Maps the start of each range to its exclusive end. The ranges neither touch nor overlap, and all of them start above the watermark. */
    private final TreeMap<Long, Long> ranges = new TreeMap<>();
    private long watermark;

    /** @param watermark all offsets below this one are in the set */
    OffsetRanges(long watermark) {
        this.watermark = watermark;
    }

    /** @param text the output of {@link #toText}, or null; text in another format, such as another client's offset metadata, is ignored */
    static OffsetRanges of(long watermark, String text) {
        OffsetRanges result = new OffsetRanges(watermark);
        long from = watermark;
        for (String part : (text == null ? "" : text).split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                return new OffsetRanges(watermark);
            }
            from += Long.parseLong(range.group(1));
            long end = from + Long.parseLong(range.group(2));
            result.add(from, end);
            from = end;
        }
        return result;
    }

    /** Returns the lowest offset that is not in the set. */
    long watermark() {
        return watermark;
    }

    boolean contains(long offset) {
        Map.Entry<Long, Long> range = ranges.floorEntry(offset);
        return offset < watermark || range != null && offset < range.getValue();
    }

    /** Adds the offsets from {@code from} (inclusive) to {@code end} (exclusive). */
    void add(long from, long end) {
        if (end <= watermark || end <= from) {
            return;
        }
        long mergedStart = from;
        long mergedEnd = end;
        for (Map.Entry<Long, Long> neighbor = ranges.floorEntry(mergedEnd); neighbor != null && neighbor.getValue() >= mergedStart;
                neighbor = ranges.floorEntry(mergedEnd)) {
            mergedStart = Math.min(mergedStart, neighbor.getKey());
            mergedEnd = Math.max(mergedEnd, neighbor.getValue());
            ranges.remove(neighbor.getKey());
        }
        if (mergedStart <= watermark) {
            watermark = mergedEnd;
        } else {
            ranges.put(mergedStart, mergedEnd);
        }
    }

    String toText() {
        StringBuilder text = new StringBuilder();
        long from = watermark;
        for (Map.Entry<Long, Long> range : ranges.entrySet()) {
            text.append(text.isEmpty() ? "" : ",").append(range.getKey() - from).append('+').append(range.getValue() - range.getKey());
            from = range.getValue();
        }
        return text.toString();
    }
}
