package org.milena.sql.engine.query;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.Map;
import org.milena.sql.engine.flink.FlinkRest;
import org.milena.sql.engine.flink.JobReport;
import org.milena.sql.engine.protocol.EngineException;
import org.milena.sql.engine.protocol.ErrorCode;
import org.milena.sql.engine.protocol.Failure;
import org.milena.sql.engine.protocol.Settings;
import org.milena.sql.engine.query.QueryStatus.State;

/**
 * Follows one job of a persistent query. Flink restarts the job after every failure; this class cancels it when a restart cannot help, or when its
 * state exceeds the limit. One thread at a time calls {@link #poll()}.
 */
final class JobMonitor {
    private static final Logger LOG = System.getLogger(JobMonitor.class.getName());
    private static final int MAX_ATTEMPTS = 4;

    private final String query;
    private final String job;
    private final FlinkRest rest;
    private final JobReport report;
    private final Checkpoints checkpoints;
    private final Settings settings;
    private final Map<JobReport.Figure, Double> figures = new EnumMap<>(JobReport.Figure.class);
    private JobReport.Checkpoint checkpoint;
    private JobReport.Incident incident;
    /** The last failure, until a checkpoint shows that the job has recovered. */
    private EngineException unresolved;
    private int attempts;
    private int restarts;

    JobMonitor(String query, String job, FlinkRest rest, Checkpoints checkpoints, Settings settings) {
        this.query = query;
        this.job = job;
        this.rest = rest;
        this.report = new JobReport(rest, job);
        this.checkpoints = checkpoints;
        this.settings = settings;
    }

    String job() {
        return job;
    }

    QueryStatus poll() {
        try {
            return observe();
        } catch (EngineException e) {
            if (e.code() == ErrorCode.NOT_FOUND) {
                return failed(new EngineException(ErrorCode.UNAVAILABLE, e.getMessage() + " Its JobManager may have restarted."));
            }
            return status(State.RESTARTING, e);
        }
    }

    private QueryStatus observe() {
        String state = rest.state(job);
        if (state.equals("INITIALIZING")) {
            return status(State.STARTING, null);
        }
        observeCheckpoint();
        figures.putAll(report.figures());
        if (state.equals("FINISHED")) {
            checkpoints.set(Checkpoints.Marker.FINISHED);
            LOG.log(Level.INFO, "Query " + query + " has reached the end of its input");
            return status(State.FINISHED, null);
        } else if (FlinkRest.isTerminal(state)) {
            return failed(JobFailures.ofEndedJob(state.equals("FAILED") ? report.lastIncident() : null));
        }
        EngineException fatal = observeIncident();
        try {
            JobFailures.checkStateSize(checkpoint, settings);
        } catch (EngineException tooLarge) {
            fatal = tooLarge;
        }
        if (fatal != null) {
            rest.cancel(job);
            return failed(fatal);
        } else if (unresolved != null) {
            return status(State.RESTARTING, unresolved);
        }
        return status(state.equals("RUNNING") && (checkpoint != null || report.allTasksRun()) ? State.RUNNING : State.STARTING, null);
    }

    private void observeCheckpoint() {
        JobReport.Checkpoint last = report.lastCheckpoint();
        if (last == null) {
            return;
        }
        if (checkpoint == null) {
            checkpoints.set(Checkpoints.Marker.CHECKPOINTED);
        }
        checkpoint = last;
        if (unresolved != null && last.time() > incident.time()) {
            LOG.log(Level.INFO, "Query " + query + " has recovered");
            unresolved = null;
            attempts = 0;
        }
    }

    /** Returns the error that ends the query, or null. */
    private EngineException observeIncident() {
        JobReport.Incident last = report.lastIncident();
        if (last == null) {
            return null;
        }
        JobFailures.Diagnosis diagnosis = JobFailures.diagnose(last.stackTrace());
        if (!last.equals(incident)) {
            incident = last;
            unresolved = diagnosis.error();
            restarts++;
            attempts += diagnosis.retry() == JobFailures.Retry.A_FEW_TIMES ? 1 : 0;
            LOG.log(Level.WARNING, "The job of query " + query + " failed: " + unresolved.getMessage());
        }
        return unresolved != null && (diagnosis.retry() == JobFailures.Retry.NEVER || attempts >= MAX_ATTEMPTS) ? unresolved : null;
    }

    private QueryStatus failed(EngineException cause) {
        LOG.log(Level.WARNING, "Query " + query + " has stopped: " + cause.getMessage());
        return status(State.FAILED, cause);
    }

    private QueryStatus status(State state, EngineException failure) {
        return QueryStatus.of(state, failure == null ? null : Failure.of(failure), restarts, figures, checkpoint);
    }
}
