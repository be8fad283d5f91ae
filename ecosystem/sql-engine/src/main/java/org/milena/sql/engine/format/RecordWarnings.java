package org.milena.sql.engine.format;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.metrics.MetricGroup;
import org.milena.sql.message.Warning;

/**
 * Reports what a running job finds in the records of one topic. Each finding becomes the name of a metric, since metrics reach the engine from any
 * Flink cluster while a job runs. It is used by one thread at a time.
 */
public final class RecordWarnings {

    /** The name of a constant is the code of its warning. */
    public enum Kind {
        UNKNOWN_FIELDS("unknownField_",
                "Records have fields for which the query has no columns: %s. If its result needs them, create the query again."),
        MISSING_FIELDS("missingField_", "Records have a schema with other fields in place of these columns, as after a rename: %s. "
                + "The query reads NULL or the default instead. If its result needs them, create the query again."),
        REMOVED_FIELDS("removedField_", "Records have a schema without these columns: %s. The query reads NULL or the default instead."),
        KEY_BYTES_CHANGED("keyVersions_", "The schema of %s has several versions. Unchanged records are matched by the bytes of their keys, "
                + "so the result can keep a row that was deleted or has stopped matching. Create the query without 'records' = 'unchanged'.");

        private final String prefix;
        private final Pattern metric;
        private final String message;

        Kind(String prefix, String message) {
            this.prefix = prefix;
            this.metric = Pattern.compile(".*\\." + prefix + "((?:[0-9a-f]{2})++)");
            this.message = message;
        }

        private Optional<Warning> warning(List<String> metricIds) {
            List<String> findings = metricIds.stream().map(metric::matcher).filter(Matcher::matches)
                    .map(match -> new String(HexFormat.of().parseHex(match.group(1)), StandardCharsets.UTF_8))
                    .distinct().sorted().limit(MAX_FINDINGS).toList();
            return findings.isEmpty() ? Optional.empty() : Optional.of(new Warning(name(), message.formatted(String.join(", ", findings))));
        }
    }

    private static final int MAX_FINDINGS = 10;

    private final String topic;
    private final MetricGroup metrics;
    private final Map<Kind, Set<String>> reported = new EnumMap<>(Kind.class);

    public RecordWarnings(String topic, MetricGroup metrics) {
        this.topic = topic;
        this.metrics = metrics;
    }

    /** Returns the warnings of a job that has metrics with these ids. They name fields of the sources' records. */
    public static List<Warning> of(List<String> metricIds) {
        return Stream.of(Kind.values()).flatMap(kind -> kind.warning(metricIds).stream()).toList();
    }

    boolean isFull(Kind kind) {
        return reported.getOrDefault(kind, Set.of()).size() >= MAX_FINDINGS;
    }

    public void report(Kind kind, String name) {
        String finding = Values.shorten(name);
        if (!isFull(kind) && reported.computeIfAbsent(kind, any -> new HashSet<>()).add(finding)) {
            metrics.counter(kind.prefix + HexFormat.of().formatHex((finding + " in " + topic).getBytes(StandardCharsets.UTF_8))).inc();
        }
    }
}
