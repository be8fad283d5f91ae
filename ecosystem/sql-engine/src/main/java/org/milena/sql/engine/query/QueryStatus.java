package org.milena.sql.engine.query;

import java.util.Map;
import org.milena.sql.engine.flink.JobReport;
import org.milena.sql.engine.flink.JobReport.Figure;
import org.milena.sql.engine.protocol.Failure;

/**
 * The state and figures of a persistent query. The counters start at 0 whenever its job starts or restarts.
 *
 * @param failure the cause of FAILED or RESTARTING, or null
 * @param lag the number of records that the sources have not read, or null before they report it
 * @param lastCheckpointTime in epoch milliseconds, or null before the job's first checkpoint
 */
public record QueryStatus(State state, Failure failure, int restarts, Long lag, long recordsIn, long recordsOut, double recordsInPerSecond,
        double recordsOutPerSecond, long lateRecords, long unreadableRecords, Long lastCheckpointTime, long stateBytes) {

    /** STARTING leads to RUNNING, which alternates with RESTARTING. Each can lead to FAILED or FINISHED, which are final until the next start. */
    public enum State { STARTING, RUNNING, RESTARTING, FAILED, FINISHED }

    static QueryStatus of(State state, Failure failure, int restarts, Map<Figure, Double> figures, JobReport.Checkpoint checkpoint) {
        boolean running = state == State.RUNNING;
        return new QueryStatus(state, failure, restarts, figures.containsKey(Figure.LAG) ? count(figures, Figure.LAG) : null,
                count(figures, Figure.RECORDS_IN), count(figures, Figure.RECORDS_OUT),
                running ? figures.getOrDefault(Figure.RECORDS_IN_PER_SECOND, 0.0) : 0,
                running ? figures.getOrDefault(Figure.RECORDS_OUT_PER_SECOND, 0.0) : 0,
                count(figures, Figure.LATE_RECORDS), count(figures, Figure.UNREADABLE_RECORDS),
                checkpoint == null ? null : checkpoint.time(), checkpoint == null ? 0 : checkpoint.stateBytes());
    }

    boolean ended() {
        return state == State.FAILED || state == State.FINISHED;
    }

    private static long count(Map<Figure, Double> figures, Figure figure) {
        return figures.getOrDefault(figure, 0.0).longValue();
    }
}
