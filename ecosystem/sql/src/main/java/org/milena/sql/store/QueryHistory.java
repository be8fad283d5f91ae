package org.milena.sql.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.milena.sql.message.DroppedRecords;
import org.milena.sql.message.Warning;
import org.milena.sql.message.rest.QueryFigures;
import org.milena.sql.protocol.JobStatus;

/**
 * What is kept about a persistent query across its jobs.
 *
 * @param reachedCheckpoint the engine's position of the last checkpoint, or 0. Unlike the offset that the job commits, it never expires
 * @param totalDrops        exact across pauses. A crash loses the counts of the last seconds, and records that are read again count again
 * @param stateTtlMs        that of the last job's plan, or null
 * @param warnings          for each code, the last one that a job has reported
 * @param keyOrigins        whether a query of an earlier release has switched to checkpoints with the origins of keys. It never switches back
 */
public record QueryHistory(long reachedCheckpoint, DroppedRecords totalDrops, Long stateTtlMs,
                           @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Warning> warnings,
                           @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean keyOrigins) {

    public QueryHistory {
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    static QueryHistory startingWith(QueryFigures figures) {
        return new QueryHistory(0, new DroppedRecords(Objects.requireNonNullElse(figures.lateRecords(), 0L),
                Objects.requireNonNullElse(figures.unreadableRecords(), 0L), 0), null, null, false);
    }

    public QueryHistory withKeyOrigins() {
        return new QueryHistory(reachedCheckpoint, totalDrops, stateTtlMs, warnings, true);
    }

    /** Adds what a job has done between two reports of its counters. */
    public QueryHistory advanced(long checkpoint, DroppedRecords before, DroppedRecords now) {
        return new QueryHistory(Math.max(reachedCheckpoint, checkpoint), new DroppedRecords(
                totalDrops.lateRecords() + increase(before.lateRecords(), now.lateRecords()),
                totalDrops.unreadableRecords() + increase(before.unreadableRecords(), now.unreadableRecords()),
                totalDrops.failedRecords() + increase(before.failedRecords(), now.failedRecords())), stateTtlMs, warnings, keyOrigins);
    }

    /** Takes over the job's TTL and warnings, if it has any. */
    public QueryHistory updated(JobStatus job) {
        Map<String, Warning> byCode = new LinkedHashMap<>();
        warnings.forEach(warning -> byCode.put(warning.code(), warning));
        job.warnings().forEach(warning -> byCode.put(warning.code(), warning));
        return new QueryHistory(reachedCheckpoint, totalDrops, job.stateTtlMs() == null ? stateTtlMs : job.stateTtlMs(),
                List.copyOf(byCode.values()), keyOrigins);
    }

    /** A counter starts at 0 again when Flink restarts the job. */
    private static long increase(long before, long now) {
        return now < before ? now : now - before;
    }
}
