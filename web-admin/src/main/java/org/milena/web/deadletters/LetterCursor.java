package org.milena.web.deadletters;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An offset in each of some partitions. Its text is a comma-separated list of {@code partition:offset}. */
public record LetterCursor(Map<Integer, Long> offsets) {

    public static final LetterCursor START = new LetterCursor(Map.of());

    /** The largest offset that the text can have. */
    static final long MAX_OFFSET = 999_999_999_999_999_999L;

    private static final Pattern ENTRY = Pattern.compile("(\\d{1,7}):(\\d{1,18})");

    public LetterCursor {
        offsets = Map.copyOf(offsets);
    }

    /** Returns empty if the text is malformed. */
    public static Optional<LetterCursor> parse(String text) {
        Map<Integer, Long> offsets = new HashMap<>();
        for (String part : text.split(",", -1)) {
            Matcher entry = ENTRY.matcher(part);
            if (!entry.matches()) {
                return Optional.empty();
            }
            offsets.put(Integer.parseInt(entry.group(1)), Long.parseLong(entry.group(2)));
        }
        return Optional.of(new LetterCursor(offsets));
    }

    /** Returns 0 for a partition that is not listed. */
    long of(int partition) {
        return offsets.getOrDefault(partition, 0L);
    }

    public String text() {
        String text = new TreeMap<>(offsets).entrySet().stream().filter(entry -> entry.getValue() > 0)
                .map(entry -> entry.getKey() + ":" + entry.getValue()).collect(Collectors.joining(","));
        return text.isEmpty() ? "0:0" : text;
    }
}
