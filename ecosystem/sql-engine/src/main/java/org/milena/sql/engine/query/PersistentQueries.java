package org.milena.sql.engine.query;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.Admin;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.admin.DeleteConsumerGroupsOptions;
import org.apache.flink.kafka.shaded.org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.milena.sql.engine.flink.FlinkCluster;
import org.milena.sql.engine.flink.JobOptions;
import org.milena.sql.engine.protocol.EngineException;
import org.milena.sql.engine.protocol.ErrorCode;
import org.milena.sql.engine.protocol.QueryOptions;
import org.milena.sql.engine.protocol.Session;
import org.milena.sql.engine.protocol.Settings;
import org.milena.sql.engine.protocol.Threads;
import org.milena.sql.engine.query.Checkpoints.Marker;
import org.milena.sql.engine.query.Checkpoints.Snapshot;
import org.milena.sql.engine.query.QueryStatus.State;
import org.milena.sql.engine.sink.JobIdentity;
import org.milena.sql.engine.sink.Transactions;
import org.milena.sql.engine.statement.Connections;
import org.milena.sql.engine.statement.Planner;

/**
 * Starts, pauses, stops and drops the jobs of persistent queries. The server decides which queries run; this class keeps only their checkpoint
 * directories. Operations on one query run one at a time, and those on different queries in parallel.
 */
public final class PersistentQueries implements AutoCloseable {
    /**
     * The members of a {@code start} request.
     *
     * @param resume whether the query was started before, so that its checkpoint directory must exist
     * @param acceptLoss whether to resume although output of the last checkpoint is lost
     */
    public record Start(String query, Session session, String plan, QueryOptions options, boolean resume, boolean acceptLoss) {
    }

    private static final Logger LOG = System.getLogger(PersistentQueries.class.getName());
    private static final Pattern ID = Pattern.compile("(?!\\.+$)[A-Za-z0-9_.-]{1,200}");
    private static final String JOB_NAME = "milena-query-";
    private static final String SOURCE_IN_PLAN = "stream-exec-table-source-scan";
    private static final long POLL_MS = 1000;
    private static final int DELETE_GROUP_TIMEOUT_MS = 10_000;

    /** A query that runs, has ended by itself, or is being operated on. The lock guards the monitor. */
    private static final class Entry {
        private final ReentrantLock lock = new ReentrantLock();
        private JobMonitor monitor;
        private volatile QueryStatus status;
    }

    private final Settings settings;
    private final FlinkCluster cluster;
    private final Planner planner;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor(task -> Threads.daemon("milena-sql-monitor", task));

    public PersistentQueries(Settings settings, FlinkCluster cluster, Planner planner) {
        this.settings = settings;
        this.cluster = cluster;
        this.planner = planner;
        poller.scheduleWithFixedDelay(() -> entries.forEach(this::poll), POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    /** Submits the query's job, unless it runs already. */
    public void start(Start request) {
        exclusively(request.query(), entry -> {
            if (entry.monitor == null) {
                admit(entry);
                try {
                    submit(request, entry);
                } catch (RuntimeException | Error e) {
                    entry.status = null;
                    throw e;
                }
            }
        });
    }

    /** Ends the job with a savepoint whose output is committed. If that fails, the job is cancelled and resumes from its last checkpoint. */
    public void pause(String query) {
        exclusively(query, entry -> {
            Checkpoints checkpoints = checkpoints(query);
            if (entry.monitor != null && entry.status.state() != State.RESTARTING && takeSavepoint(query, entry.monitor.job(), checkpoints)) {
                end(query, entry);
                checkpoints.set(Marker.CHECKPOINTED);
                checkpoints.latest().ifPresent(checkpoints::settle);
            } else {
                end(query, entry);
            }
        });
    }

    /** Cancels the job and keeps its checkpoints. */
    public void stop(String query) {
        exclusively(query, entry -> end(query, entry));
    }

    /** Cancels the job and deletes its checkpoints. With the author's session, which may be null, it also ends its transactions and its group. */
    public void drop(String query, Session session) {
        exclusively(query, entry -> {
            end(query, entry);
            checkpoints(query).delete();
            if (session != null) {
                abortTransactions(query, session);
                deleteGroup(query, session);
            }
        });
    }

    /** Returns the last known status of each query that was started and not paused, stopped or dropped. It does not block. */
    public Map<String, QueryStatus> status() {
        Map<String, QueryStatus> all = new TreeMap<>();
        entries.forEach((query, entry) -> {
            QueryStatus status = entry.status;
            if (status != null) {
                all.put(query, status);
            }
        });
        return all;
    }

    private synchronized void admit(Entry entry) {
        if (status().values().stream().filter(status -> !status.ended()).count() >= settings.maxQueries()) {
            throw new EngineException(ErrorCode.LIMIT, "The limit of " + settings.maxQueries() + " running queries is reached. Pause or drop one.");
        }
        entry.status = QueryStatus.of(State.STARTING, null, 0, Map.of(), null);
    }

    private void submit(Start request, Entry entry) {
        String query = request.query();
        Checkpoints checkpoints = checkpoints(query);
        if (request.resume() && !checkpoints.has(Marker.STARTED)) {
            throw new EngineException(ErrorCode.NO_CHECKPOINT, "The query has run before, but its checkpoints are not in " + checkpoints.directory()
                    + " on this server. Starting over would write its results twice. Failover needs a checkpoint directory that all servers share.");
        }
        if (checkpoints.has(Marker.FINISHED)) {
            entry.status = QueryStatus.of(State.FINISHED, null, 0, Map.of(), null);
            return;
        }
        cancelJobs(query);
        Snapshot snapshot = checkpoints.latest().orElse(null);
        if (snapshot == null && checkpoints.has(Marker.CHECKPOINTED)) {
            throw new EngineException(ErrorCode.NO_CHECKPOINT, "The query's last checkpoint is missing from " + checkpoints.directory()
                    + ". Starting over would write its results twice. Restore the directory, or drop the query and create it again.");
        }
        if (snapshot == null && request.resume() && !request.plan().contains(SOURCE_IN_PLAN)) {
            // Such a job can finish, which deletes its checkpoints, before the monitor has seen any.
            throw new EngineException(ErrorCode.NO_CHECKPOINT, "The statement was interrupted, and has written either all of its rows or none. Check "
                    + "the topic, drop this query, and run the statement again if the rows are missing.");
        }
        if (snapshot != null && request.acceptLoss()) {
            LOG.log(Level.WARNING, "Query " + query + " resumes without checking that the output of checkpoint " + snapshot.id() + " is committed");
            checkpoints.settle(snapshot);
        }
        checkpoints.set(Marker.STARTED);
        JobIdentity identity = identity(query, snapshot != null && checkpoints.isSettled(snapshot) ? snapshot.id() : -1);
        String job = planner.execute(request.session(), request.plan(), request.options(), identity,
                JobOptions.persistent(settings, cluster, JOB_NAME + query, checkpoints.directory(), snapshot == null ? null : snapshot.directory()));
        entry.monitor = new JobMonitor(query, job, cluster.rest(), checkpoints, settings);
        LOG.log(Level.INFO, "Started query " + query + " as job " + job + (snapshot == null ? "" : " from checkpoint " + snapshot.id()));
    }

    private boolean takeSavepoint(String query, String job, Checkpoints checkpoints) {
        try {
            return cluster.rest().stopWithSavepoint(job, checkpoints.directory());
        } catch (EngineException e) {
            LOG.log(Level.WARNING, "Query " + query + " is paused without a savepoint, and will resume from its last checkpoint: " + e.getMessage());
            return false;
        }
    }

    private void end(String query, Entry entry) {
        cancelJobs(query);
        entry.monitor = null;
        entry.status = null;
    }

    /** Finds the jobs by name, because on an external Flink an earlier engine may have started them. */
    private void cancelJobs(String query) {
        if (cluster.mayHaveJobs()) {
            cluster.rest().activeJobs().forEach((job, name) -> {
                if (name.equals(JOB_NAME + query)) {
                    cluster.rest().cancel(job);
                }
            });
        }
    }

    private void abortTransactions(String query, Session session) {
        try {
            new Transactions(Connections.relocated(session)).abortOpen(identity(query, -1));
        } catch (ExecutionException | RuntimeException e) {
            LOG.log(Level.WARNING, "Open transactions of the dropped query " + query + " may remain until their timeout: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A group that nobody reads for would show a growing lag until its offsets expire. */
    private void deleteGroup(String query, Session session) {
        String group = identity(query, -1).group();
        Admin admin = Admin.create(Connections.relocated(session));
        try {
            admin.deleteConsumerGroups(List.of(group), new DeleteConsumerGroupsOptions().timeoutMs(DELETE_GROUP_TIMEOUT_MS)).all().get();
        } catch (ExecutionException e) {
            LOG.log(e.getCause() instanceof GroupIdNotFoundException ? Level.DEBUG : Level.WARNING,
                    "The group " + group + " of the dropped query was not deleted: " + e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private void poll(String query, Entry entry) {
        if (entry.lock.tryLock()) {
            try {
                if (entry.monitor != null) {
                    entry.status = entry.monitor.poll();
                    entry.monitor = entry.status.ended() ? null : entry.monitor;
                }
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "The status of query " + query + " cannot be read", e);
            } finally {
                entry.lock.unlock();
            }
        }
    }

    private void exclusively(String query, Consumer<Entry> operation) {
        if (!ID.matcher(query).matches()) {
            throw new EngineException(ErrorCode.BAD_REQUEST, "A query's id has 1 to 200 letters, digits, dots, underscores and hyphens.");
        }
        boolean done = false;
        while (!done) {
            Entry entry = entries.computeIfAbsent(query, id -> new Entry());
            entry.lock.lock();
            try {
                // The previous holder of the lock may have removed the entry.
                done = entries.get(query) == entry;
                if (done) {
                    operation.accept(entry);
                }
            } finally {
                if (entry.status == null) {
                    entries.remove(query, entry);
                }
                entry.lock.unlock();
            }
        }
    }

    private Checkpoints checkpoints(String query) {
        return new Checkpoints(settings.checkpointDirectory(), query);
    }

    private JobIdentity identity(String query, long settledCheckpoint) {
        return new JobIdentity(query, settings.transactionTimeoutMs(), settledCheckpoint);
    }

    @Override
    public void close() {
        poller.shutdownNow();
    }
}
