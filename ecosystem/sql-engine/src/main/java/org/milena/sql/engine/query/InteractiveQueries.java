package org.milena.sql.engine.query;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import org.milena.sql.engine.drop.DropAccumulators;
import org.milena.sql.engine.flink.FlinkCluster;
import org.milena.sql.engine.flink.JobOptions;
import org.milena.sql.engine.flink.JobReport;
import org.milena.sql.engine.format.RecordWarnings;
import org.milena.sql.engine.statement.Errors;
import org.milena.sql.engine.statement.Select;
import org.milena.sql.message.DroppedRecords;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Page;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Settings;
import org.milena.sql.protocol.Started;
import org.milena.sql.protocol.Threads;

/**
 * Runs SELECT statements. Each query has a thread that watches its job, and cancels it when the result is complete, a limit is reached or the caller
 * stops fetching. A query counts towards the limit until its last row is fetched, so buffered results are bounded too.
 */
public final class InteractiveQueries implements AutoCloseable {
    private static final Logger LOG = System.getLogger(InteractiveQueries.class.getName());
    private static final String JOB_NAME = "milena-select-until-";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration MAX_FETCH_WAIT = Duration.ofSeconds(30);

    private final Settings settings;
    private final FlinkCluster cluster;
    private final Semaphore permits;
    private final Map<String, Query> queries = new ConcurrentHashMap<>();

    public InteractiveQueries(Settings settings, FlinkCluster cluster) {
        this.settings = settings;
        this.cluster = cluster;
        this.permits = new Semaphore(settings.maxInteractive());
    }

    /** Submits the query's job. {@code limit} is the caller's limit on the number of rows. */
    public Started start(Select select, QueryOptions options, int limit) {
        if (limit < 1 || limit > settings.maxRows()) {
            throw new EngineException(ErrorCode.LIMIT, "The row limit must be between 1 and " + settings.maxRows() + ".");
        }
        boolean hold = !options.live() && (select.updating() || !select.order().isEmpty());
        Results results = new Results(new RowCodec(select.rowType(), select.projection(), hold ? select.order() : List.of()), hold, limit,
                settings.maxResultBytes(), select.offset(), options.live() && select.updating() ? -1 : select.limit());
        boolean mayDrop = options.live() || options.skipUnreadable() || options.deadLetterTopic() != null;
        results.count(DroppedRecords.NONE, mayDrop);
        if (!permits.tryAcquire()) {
            throw new EngineException(ErrorCode.LIMIT, "The limit of " + settings.maxInteractive() + " interactive queries at a time is reached. "
                    + "Cancel one, or try again later.");
        }
        try {
            String id = UUID.randomUUID().toString();
            Path checkpoints = cluster.scratchDirectory().resolve(id);
            select.rows().getExecutionEnvironment().configure(DropAccumulators.addTo(JobOptions.interactive(settings, cluster, checkpoints)));
            cancelAbandonedJobs();
            String name = JOB_NAME + (System.currentTimeMillis() + settings.interactiveTimeoutMs() + Duration.ofMinutes(5).toMillis());
            Query query = new Query(id, results, cluster.collect(select.rows(), name, results::add), checkpoints, mayDrop, select.warnings());
            queries.put(id, query);
            query.watcher.start();
            return select.started(id);
        } catch (Exception e) {
            permits.release();
            throw Errors.translate(e);
        }
    }

    /** Returns the next rows, waiting for the first at most for the given time. */
    public Page fetch(String id, int max, long waitMs) throws InterruptedException {
        Query query = queries.get(id);
        if (query == null) {
            throw new EngineException(ErrorCode.NOT_FOUND, "The query has ended, was cancelled, or was not fetched for "
                    + settings.fetchTimeoutMs() / 1000 + " seconds.");
        }
        Duration wait = Duration.ofMillis(Math.max(0, Math.min(waitMs, MAX_FETCH_WAIT.toMillis())));
        query.lastFetch = System.nanoTime() + wait.toNanos();
        try {
            Page page = query.results.fetch(Math.max(1, max), wait);
            if (page.done()) {
                cancel(id);
            }
            return page;
        } catch (EngineException e) {
            cancel(id);
            throw e;
        } finally {
            query.lastFetch = System.nanoTime();
        }
    }

    /** Forgets the query. Its job ends shortly afterwards. */
    public void cancel(String id) {
        Query query = queries.remove(id);
        if (query != null) {
            query.results.fail(new EngineException(ErrorCode.NOT_FOUND, "The query was cancelled."));
            permits.release();
        }
    }

    /** On an external Flink, the jobs of an engine that was killed run on. Their names say when they should have ended. */
    private void cancelAbandonedJobs() {
        cluster.rest().activeJobs().forEach((job, name) -> {
            if (name.matches(JOB_NAME + "\\d{1,18}") && Long.parseLong(name.substring(JOB_NAME.length())) < System.currentTimeMillis()) {
                cluster.rest().cancel(job);
            }
        });
    }

    @Override
    public void close() {
        List<Query> running = List.copyOf(queries.values());
        running.forEach(query -> cancel(query.id));
        try {
            for (Query query : running) {
                query.watcher.join(2000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Query {
        private final String id;
        private final Results results;
        private final FlinkCluster.RowJob job;
        private final Path checkpoints;
        private final boolean mayDrop;
        private final List<Warning> warnings;
        private final Thread watcher = Threads.daemon("milena-sql-select", this::run);
        private final long started = System.nanoTime();
        private volatile long lastFetch = started;

        Query(String id, Results results, FlinkCluster.RowJob job, Path checkpoints, boolean mayDrop, List<Warning> warnings) {
            this.id = id;
            this.results = results;
            this.job = job;
            this.checkpoints = checkpoints;
            this.mayDrop = mayDrop;
            this.warnings = warnings;
        }

        private void run() {
            try {
                watch();
                endJob();
                while (queries.containsKey(id) && !abandoned()) {
                    Thread.sleep(POLL.toMillis());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                cancel(id);
            }
        }

        private void watch() throws InterruptedException {
            try {
                JobReport report = new JobReport(cluster.rest(), job.id());
                for (int round = 1; !results.awaitComplete(POLL) && !abandoned(); round++) {
                    String state = cluster.rest().state(job.id());
                    if (state.equals("FINISHED")) {
                        job.drain();
                        results.finish();
                    } else if (state.equals("FAILED") || state.equals("CANCELED")) {
                        throw JobFailures.ofEndedJob(report.ended().lastIncident());
                    } else if (exceeds(started, settings.interactiveTimeoutMs())) {
                        throw new EngineException(ErrorCode.LIMIT, "The query was stopped at the time limit of "
                                + settings.interactiveTimeoutMs() / 1000
                                + " seconds. Use CREATE TABLE ... AS SELECT for a query that keeps running.");
                    } else if (round % 5 == 0 && state.equals("RUNNING")) {
                        JobFailures.checkStateSize(report.lastCheckpoint(), settings);
                        if (mayDrop) {
                            JobReport.Metrics metrics = report.metrics();
                            results.count(JobReport.dropsIn(metrics.figures()), true);
                            requireColumns(RecordWarnings.of(metrics.ids()));
                        }
                    }
                }
            } catch (EngineException e) {
                results.fail(e);
            }
        }

        /** A result has warnings only at its start, so a live query ends when it finds that a column was renamed. */
        private void requireColumns(List<Warning> found) {
            Predicate<Warning> missing = warning -> warning.code().equals(RecordWarnings.Kind.MISSING_FIELDS.name());
            if (warnings.stream().noneMatch(missing)) {
                found.stream().filter(missing).findFirst().ifPresent(warning -> {
                    throw new EngineException(ErrorCode.QUERY_FAILED, warning.message());
                });
            }
        }

        private void endJob() {
            job.close();
            try {
                cluster.rest().cancel(job.id());
                if (mayDrop) {
                    results.count(new JobReport(cluster.rest(), job.id()).finalDrops(), false);
                }
                Checkpoints.deleteTree(checkpoints);
            } catch (EngineException e) {
                results.fail(e);
                LOG.log(Level.WARNING, "Job " + job.id() + " of an interactive query may still run: " + e.getMessage());
            }
        }

        private boolean abandoned() {
            return exceeds(lastFetch, settings.fetchTimeoutMs());
        }

        private boolean exceeds(long since, long limitMs) {
            return Duration.ofNanos(System.nanoTime() - since).toMillis() > limitMs;
        }
    }
}
