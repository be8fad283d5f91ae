package org.milena.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * The closed offsets of one partition of a dead-letter topic: those that were replayed or discarded, or hold no record. They are stored as the
 * committed offset of the {@linkplain #group topic's group}, which has no members. That group's lag therefore shows whether dead letters are open.
 *
 * <p>The set consists of all offsets below a watermark, which is the committed offset, and of ranges above it, which are in the offset's metadata.
 * Each range is written as {@code gap+length}, where the gap is counted from the end of the previous range, or from the watermark for the first
 * one. With watermark 100, {@code 12+3} stands for the offsets 112 to 114. A long list is deflated. Not thread-safe.
 */
public final class DeadLetterMarks {

    /** Bounds the memory, because regular ranges can be deflated to almost nothing. */
    public static final int MAX_RANGES = 20_000;

    private static final String GROUP_SUFFIX = ".replayed";
    private static final String DEFLATED = "deflated:";
    /** A range has two numbers, each of up to 19 digits and one separator. */
    private static final int MAX_TEXT_BYTES = MAX_RANGES * 2 * 20;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,18})\\+(\\d{1,18})");

    /** Maps the start of each range to its exclusive end. The ranges neither touch nor overlap, and all of them start above the watermark. */
    private final TreeMap<Long, Long> ranges = new TreeMap<>();
    private long watermark;

    /** @param watermark all offsets below this one are closed */
    public DeadLetterMarks(long watermark) {
        this.watermark = watermark;
    }

    /** The group whose committed offsets are the marks of a dead-letter topic. */
    public static String group(String topic) {
        return topic + GROUP_SUFFIX;
    }

    /** @param text from {@link #toText} or {@link #toDeflatedText}, or null. Other text, such as another client's offset metadata, is ignored */
    public static DeadLetterMarks of(long watermark, String text) {
        DeadLetterMarks result = new DeadLetterMarks(watermark);
        long from = watermark;
        for (String part : inflated(text == null ? "" : text).split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches() || result.rangeCount() == MAX_RANGES) {
                return new DeadLetterMarks(watermark);
            }
            from += Long.parseLong(range.group(1));
            long end = from + Long.parseLong(range.group(2));
            result.add(from, end);
            from = end;
        }
        return result;
    }

    private static String inflated(String text) {
        if (!text.startsWith(DEFLATED)) {
            return text;
        }
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text.substring(DEFLATED.length()))))) {
            return new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.US_ASCII);
        } catch (IOException | IllegalArgumentException foreign) {
            return "";
        }
    }

    /** Returns the lowest offset that is not closed. */
    public long watermark() {
        return watermark;
    }

    public int rangeCount() {
        return ranges.size();
    }

    public boolean contains(long offset) {
        return nextOpen(offset) != offset;
    }

    public boolean containsAll(DeadLetterMarks other) {
        return watermark >= other.watermark && other.ranges.entrySet().stream().allMatch(range -> nextOpen(range.getKey()) >= range.getValue());
    }

    /** Returns the first offset from a given one on that is not closed. */
    public long nextOpen(long from) {
        Map.Entry<Long, Long> range = ranges.floorEntry(from);
        return Math.max(from, range == null ? watermark : range.getValue());
    }

    /** Closes the offsets from {@code from} (inclusive) to {@code end} (exclusive). */
    public void add(long from, long end) {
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

    public String toText() {
        StringBuilder text = new StringBuilder();
        long from = watermark;
        for (Map.Entry<Long, Long> range : ranges.entrySet()) {
            text.append(text.isEmpty() ? "" : ",").append(range.getKey() - from).append('+').append(range.getValue() - range.getKey());
            from = range.getValue();
        }
        return text.toString();
    }

    /** Release 0.4 ignores this form, and would take the ranges for open. */
    public String toDeflatedText() {
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(toText().getBytes(StandardCharsets.US_ASCII)))) {
            return DEFLATED + Base64.getEncoder().encodeToString(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
