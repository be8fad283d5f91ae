package org.milena.web.groups;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.GroupOperations.Remark;

/**
 * A partition in the form that resets offsets. Offsets that are missing or unknown are -1.
 *
 * @param before the committed offset
 * @param start  the log start offset
 * @param end    the log end offset
 * @param chosen whether the user has selected the partition
 * @param field  the text in the field for the new offset
 * @param after  the new offset; -1 until it has been computed
 * @param remark why the new offset is missing or differs from the requested one
 */
public record OffsetRow(String topic, int partition, long before, long start, long end, boolean chosen, String field, long after, Remark remark) {

    /** Matches {@code topic-partition=field}, one line of the request parameter that holds the selected partitions and their field values. */
    private static final Pattern LINE = Pattern.compile("([^=]+)-(\\d{1,9})=(.*)");

    public String name() {
        return topic + "-" + partition;
    }

    /** The lag after the reset. */
    public long lag() {
        return after < 0 ? -1 : Math.max(0, end - after);
    }

    /** The absolute difference between the committed and the new offset. */
    public long distance() {
        return after < 0 || before < 0 ? -1 : Math.abs(after - before);
    }

    /** Returns a copy of this row that is selected and has the given text in its field, but no new offset yet. */
    OffsetRow selected(String input) {
        return new OffsetRow(topic, partition, before, start, end, true, input, -1, Remark.NONE);
    }

    /** Returns a copy of this row with the given new offset, which is also written into its field. */
    OffsetRow planned(long offset, Remark newRemark) {
        return new OffsetRow(topic, partition, before, start, end, true, offset < 0 ? "" : String.valueOf(offset), offset, newRemark);
    }

    /** Returns this row with the given new offset, clamped to the range from the log start offset to the log end offset. */
    OffsetRow clamped(long offset) {
        if (end < 0) {
            return planned(-1, Remark.NOT_AVAILABLE);
        }
        return offset < start ? planned(start, Remark.MOVED_TO_START) : offset > end ? planned(end, Remark.MOVED_TO_END)
                : planned(offset, Remark.NONE);
    }

    /** Parses the selected partitions into a map from partition name to field value. Lines that do not match {@link #LINE} are ignored. */
    static Map<String, String> parseSelection(String lines) {
        Map<String, String> fields = new LinkedHashMap<>();
        (lines == null ? "" : lines).lines().forEach(line -> {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                fields.put(matcher.group(1) + "-" + Integer.parseInt(matcher.group(2)), matcher.group(3).strip());
            }
        });
        return fields;
    }
}
