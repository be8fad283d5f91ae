package org.milena.web.messages.page;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.records.PageStart;
import org.milena.records.SearchQuery;
import org.milena.records.SearchQuery.Start;
import org.milena.records.content.Format;
import org.milena.records.filter.Filter;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.page.Times;

/** The query parameters of the message list and its exports. Methods throw {@link InputException} for an invalid parameter. */
final class SearchParameters {

    /** The value of the parameter {@code from} that shows new messages as they arrive. */
    static final String LIVE = "live";
    /** The values of the parameter {@code from}, which selects where the search starts. */
    static final List<String> STARTS = List.of("newest", "oldest", "offset", "time", LIVE);
    /** The parameters that hold the offsets at which a search continues ({@link PageStart}), towards older and newer messages respectively. */
    static final String BEFORE = "before";
    static final String AFTER = "after";

    private static final List<String> NAMES = List.of("topic", "from", "offset", "since", "until", "partition", "limit", "text", "key", "value",
            "header", "expression", "keyFormat", "valueFormat", "columns", BEFORE, AFTER, "page", "show", "as", "keyAs", "valueAs");
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_PARTITIONS = 10_000;

    private final UnaryOperator<String> parameters;
    private final Instant now;

    /**
     * @param parameters returns a parameter by its name, or null
     * @param now        the base of relative times
     */
    SearchParameters(UnaryOperator<String> parameters, Instant now) {
        this.parameters = parameters;
        this.now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the stripped value of a parameter, or "" if it is absent. */
    String text(String name) {
        String value = parameters.apply(name);
        return value == null ? "" : value.strip();
    }

    /** Returns all parameters as alternating names and values, with the changes (in the same form) applied. An empty value removes a parameter. */
    String[] with(String... changes) {
        Map<String, String> changed = new LinkedHashMap<>();
        NAMES.forEach(name -> changed.put(name, text(name)));
        for (int i = 0; i < changes.length; i += 2) {
            changed.put(changes[i], changes[i + 1]);
        }
        return changed.entrySet().stream().filter(entry -> !entry.getValue().isEmpty())
                .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue())).toArray(String[]::new);
    }

    boolean isLive() {
        return text("from").equals(LIVE);
    }

    SearchQuery query() {
        Start start = switch (text("from")) {
            case "", "newest", LIVE -> Start.NEWEST;
            case "oldest" -> Start.OLDEST;
            case "offset" -> Start.OFFSET;
            case "time" -> Start.TIME;
            default -> throw invalidParameter("choice", "from", text("from"), String.join(", ", STARTS));
        };
        Instant since = start == Start.TIME ? time("since") : null;
        Instant until = isLive() || text("until").isEmpty() ? null : time("until");
        long limit = number("limit", DEFAULT_LIMIT);
        if (text("topic").isEmpty()) {
            throw invalidParameter("topic");
        }
        if (limit < 1 || limit > SearchQuery.MAX_RECORDS) {
            throw invalidParameter("limit", SearchQuery.MAX_RECORDS, limit);
        }
        if (since != null && until != null && !since.isBefore(until)) {
            throw invalidParameter("range");
        }
        Filter filter = new Filter(text("key"), text("value"), text("header"), text("text"), text("expression"), format("keyFormat"),
                format("valueFormat"));
        return new SearchQuery(text("topic"), partitions(text("partition")), start, start == Start.OFFSET ? number("offset", 0) : 0, since, until,
                (int) limit, filter, isLive() ? null : pageStart());
    }

    Instant time(String name) {
        return Times.parse(text(name), Times.zone(), now);
    }

    /** Returns the format named by the first of these parameters that is present, or {@code AUTO} if none is. */
    Format format(String... names) {
        for (String name : names) {
            if (!text(name).isEmpty()) {
                return Arrays.stream(Format.values()).filter(format -> formatName(format).equalsIgnoreCase(text(name))).findFirst()
                        .orElseThrow(() -> invalidParameter("choice", name, text(name),
                                Arrays.stream(Format.values()).map(SearchParameters::formatName).collect(Collectors.joining(", "))));
            }
        }
        return Format.AUTO;
    }

    static String formatName(Format format) {
        return format.name().toLowerCase(Locale.ROOT);
    }

    private long number(String name, long defaultValue) {
        String digits = text(name);
        if (digits.isEmpty()) {
            return defaultValue;
        }
        if (!digits.matches("\\d{1,18}|\\d{1,3}(,\\d{3}){1,5}")) {
            throw invalidParameter("number", Texts.of("Messages", name), digits);
        }
        return Long.parseLong(digits.replace(",", ""));
    }

    /** Parses partition numbers and ranges, such as {@code 0, 3-5}. */
    private static Set<Integer> partitions(String text) {
        Set<Integer> partitions = new TreeSet<>();
        for (String part : text.split("[,\\s]+")) {
            if (part.isEmpty()) {
                continue;
            }
            if (!part.matches("\\d{1,7}(-\\d{1,7})?")) {
                throw invalidParameter("partitions", part);
            }
            String[] bounds = part.split("-");
            int first = Integer.parseInt(bounds[0]);
            int last = Integer.parseInt(bounds[bounds.length - 1]);
            if (last < first || last - first >= MAX_PARTITIONS || partitions.size() >= MAX_PARTITIONS) {
                throw invalidParameter("partitions", part);
            }
            for (int partition = first; partition <= last; partition++) {
                partitions.add(partition);
            }
        }
        return partitions;
    }

    /** Encodes the offsets in base 36, separated by dots. The encoding is compact because a URL must hold one offset for each partition. */
    static String encode(PageStart pageStart) {
        return pageStart.offsets().stream().map(offset -> Long.toString(offset, Character.MAX_RADIX)).collect(Collectors.joining("."));
    }

    private PageStart pageStart() {
        boolean older = !text(BEFORE).isEmpty();
        String encoded = text(older ? BEFORE : AFTER);
        if (encoded.isEmpty()) {
            return null;
        }
        if (older && !text(AFTER).isEmpty() || encoded.contains("-")) {
            throw invalidParameter("page");
        }
        try {
            return new PageStart(older, Arrays.stream(encoded.split("\\.", -1)).map(offset -> Long.valueOf(offset, Character.MAX_RADIX)).toList());
        } catch (NumberFormatException e) {
            throw invalidParameter("page");
        }
    }

    private static InputException invalidParameter(String cause, Object... values) {
        return new InputException(Texts.of("Messages", "invalid." + cause, values));
    }
}
