package org.milena.web.connect;

import jakarta.json.JsonObject;

/**
 * The throughput and lag of a task, or their sum for a connector. A negative value is unknown. The counts begin when the task starts.
 *
 * @param errors records that failed in a converter, a transformation or the task
 */
public record Figures(double recordsPerSecond, long records, long lag, long errors, long deadLetters) {

    static final Figures UNKNOWN = new Figures(-1, -1, -1, -1, -1);

    static Figures of(JsonObject task) {
        return new Figures(Fields.rate(task, "recordsPerSecond"), Fields.count(task, "records"), Fields.count(task, "lag"),
                Fields.count(task, "errors"), Fields.count(task, "deadLetters"));
    }

    Figures plus(Figures other) {
        double rate = recordsPerSecond < 0 ? other.recordsPerSecond : recordsPerSecond + Math.max(0, other.recordsPerSecond);
        return new Figures(rate, sum(records, other.records), sum(lag, other.lag), sum(errors, other.errors), sum(deadLetters, other.deadLetters));
    }

    /** A sink's total lag also covers the partitions that no task is reading. */
    Figures withLag(long total) {
        return total < 0 ? this : new Figures(recordsPerSecond, records, total, errors, deadLetters);
    }

    private static long sum(long first, long second) {
        return first < 0 ? second : first + Math.max(0, second);
    }
}
