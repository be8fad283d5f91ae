package org.milena.web.messages.page;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.milena.records.SearchQuery;
import org.milena.records.SearchQuery.Start;
import org.milena.records.filter.Filter;

/** A search as an address says it. */
final class SearchParameters {

    static final String LIVE = "live";
    static final int DEFAULT_LIMIT = 50;
    private static final int MAX_PARTITIONS = 10_000;
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss");

    private final UnaryOperator<String> parameters;

    /** @param parameters gives a parameter by its name, or null */
    SearchParameters(UnaryOperator<String> parameters) {
        this.parameters = parameters;
    }

    /** "" when the address does not say it. */
    String text(String name) {
        String value = parameters.apply(name);
        return value == null ? "" : value.strip();
    }

    boolean isLive() {
        return text("from").equals(LIVE);
    }

    /** @throws IllegalArgumentException the address makes no sense; the message says what to write instead */
    SearchQuery query() {
        Start start = switch (text("from")) {
            case "oldest" -> Start.OLDEST;
            case "offset" -> Start.OFFSET;
            case "time" -> Start.TIME;
            default -> Start.NEWEST;
        };
        Filter filter = new Filter(text("key"), text("value"), text("header"), text("text"), text("expression"));
        return new SearchQuery(text("topic"), partitions(text("partition")), start, start == Start.OFFSET ? number("offset", 0) : 0,
                start == Start.TIME ? time(text("since")) : null, isLive() || text("until").isEmpty() ? null : time(text("until")),
                (int) Math.min(Integer.MAX_VALUE, number("limit", DEFAULT_LIMIT)), filter);
    }

    private long number(String name, long otherwise) {
        String digits = text(name);
        if (digits.isEmpty()) {
            return otherwise;
        }
        if (!digits.matches("\\d{1,18}")) {
            throw new IllegalArgumentException("A number is wanted, not " + digits);
        }
        return Long.parseLong(digits);
    }

    /** Numbers and ranges, such as {@code 0, 3-5}. */
    static Set<Integer> partitions(String text) {
        Set<Integer> partitions = new TreeSet<>();
        for (String part : text.split("[,\\s]+")) {
            if (part.isEmpty()) {
                continue;
            }
            if (!part.matches("\\d{1,7}(-\\d{1,7})?")) {
                throw new IllegalArgumentException("Partitions are written like 0, 3-5; not like " + part);
            }
            String[] ends = part.split("-");
            int first = Integer.parseInt(ends[0]);
            int last = Integer.parseInt(ends[ends.length - 1]);
            if (last < first || last - first >= MAX_PARTITIONS || partitions.size() >= MAX_PARTITIONS) {
                throw new IllegalArgumentException("Partitions are written like 0, 3-5; not like " + part);
            }
            for (int partition = first; partition <= last; partition++) {
                partitions.add(partition);
            }
        }
        return partitions;
    }

    /** With a zone, as {@code 2026-12-24T06:00:00Z}, or by the server's clock; or in milliseconds as Kafka counts them. */
    static Instant time(String text) {
        try {
            if (text.matches("\\d{10,18}")) {
                return Instant.ofEpochMilli(Long.parseLong(text));
            }
            return text.matches(".*T.*(Z|[+-]\\d\\d:\\d\\d)")
                    ? DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(text, Instant::from)
                    : LocalDateTime.parse(text.replace(' ', 'T')).atZone(ZoneId.systemDefault()).toInstant();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("A time is written like 2026-12-24T06:00:00, or with a zone like 2026-12-24T06:00:00Z; not like "
                    + text, e);
        }
    }

    /** As a browser's field for a time takes it; "" when it is none. */
    String localTime(String name) {
        try {
            return text(name).isEmpty() ? "" : LOCAL.format(time(text(name)).atZone(ZoneId.systemDefault()));
        } catch (IllegalArgumentException | DateTimeException e) {
            return "";
        }
    }
}
