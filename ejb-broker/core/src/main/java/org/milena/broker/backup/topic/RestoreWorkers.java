package org.milena.broker.backup.topic;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.backup.BackupEnvironment;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.topic.RestoreReport.Progress;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.metadata.TopicRestore.Stage;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.Timer;
import org.milena.common.retry.Backoff;

/**
 * Runs this broker's part of each restore, repeats it after a failure or an election, and reports to the controller. It decides on the backup's
 * scheduler, once a second and after each change. Nothing is scheduled while there is no restore.
 */
public final class RestoreWorkers {

    private static final Logger LOG = System.getLogger(RestoreWorkers.class.getName());
    private static final long TICK_MS = 1_000;
    private static final Backoff RETRY = new Backoff(250, 30_000);

    private final BackupEnvironment environment;
    private final Executor blocking;
    private final ReplicaManager replicas;
    private final GroupCoordinator groups;
    private final TopicRestoreApis requests;
    private final Map<Uuid, Worker> workers = new ConcurrentHashMap<>();
    private Timer.Task tick = () -> { };
    private volatile boolean isClosed;

    public RestoreWorkers(BackupEnvironment environment, Executor blocking, ReplicaManager replicas, GroupCoordinator groups,
                          TopicRestoreApis requests) {
        this.environment = environment;
        this.blocking = blocking;
        this.replicas = replicas;
        this.groups = groups;
        this.requests = requests;
    }

    /** May be called on any thread. */
    public void metadataChanged() {
        if (!isClosed && !(workers.isEmpty() && TopicRestore.topicIds(replicas.metadata()).isEmpty())) {
            environment.scheduler().execute(this::review);
        }
    }

    /** Running work ends at its next step. The caller stops the threads. */
    public void close() {
        isClosed = true;
        workers.values().forEach(Worker::stop);
    }

    private void review() {
        tick.cancel();
        MetadataImage image = replicas.metadata();
        Set<Uuid> topicIds = isClosed ? Set.of() : TopicRestore.topicIds(image);
        List.copyOf(workers.keySet()).stream().filter(id -> !topicIds.contains(id)).forEach(id -> workers.remove(id).stop());
        if (!topicIds.isEmpty()) {
            tick = environment.scheduler().schedule(TICK_MS, this::review);
        }
        topicIds.forEach(id -> workers.computeIfAbsent(id, Worker::new).review(image));
    }

    /** One topic's work, of which one attempt runs at a time. */
    private final class Worker {
        private final Uuid topicId;
        /** Null until the topic exists. */
        private volatile RestoreWork work;
        private boolean isRunning;
        private boolean isReporting;
        /** The latest report that waits for the one in flight; null if there is none. */
        private RestoreReport unsent;
        private boolean hasFailed;
        private int failures;
        private long dueMs = Long.MIN_VALUE;

        Worker(Uuid topicId) {
            this.topicId = topicId;
        }

        void stop() {
            Optional.ofNullable(work).ifPresent(RestoreWork::stop);
        }

        void review(MetadataImage image) {
            TopicRestore restore = TopicRestore.of(image, topicId).orElseThrow();
            TopicImage topic = image.topic(topicId);
            if (topic == null) {
                stop();
                report(restore.stage(), Map.of(), ""); // The controller removes the restore of a deleted topic.
                return;
            }
            if (restore.stage() == Stage.FAILED) {
                stop();
                return;
            }
            if (work == null || work.isStopped() && !isRunning) { // A database that was rolled back may bring a deleted topic back.
                work = new RestoreWork(environment, replicas, groups, topic, restore);
            }
            Stage stage = restore.stage();
            String name = stage == Stage.RECORDS ? topic.name() : OffsetsTopic.NAME;
            List<Partition> led = RestoreReport.partitionsOf(stage, topic, image).stream().map(each -> replicas.led(name, each.index()))
                    .filter(each -> each != null && (stage != Stage.RECORDS || each.topicId().equals(topicId))).toList();
            List<Partition> open = led.stream().filter(each -> !work.progress(stage, each).isDone()).toList();
            if (!open.isEmpty() && !isRunning && !hasFailed && environment.clock().monotonicMillis() >= dueMs) {
                isRunning = true;
                CompletableFuture.runAsync(() -> work.run(stage, open), blocking)
                        .whenCompleteAsync((done, error) -> ended(topic, Errors.maybeUnwrapException(error)), environment.scheduler());
            }
            report(hasFailed ? Stage.FAILED : stage, led.stream().collect(Collectors.toMap(each -> each.topicPartition().partition(),
                    each -> work.progress(stage, each))), work.problem());
        }

        private void ended(TopicImage topic, Throwable error) {
            isRunning = false;
            if (error == null) {
                failures = 0;
                work.setProblem("");
            } else if (!(error instanceof CancellationException)) {
                boolean isExpected = error instanceof BackupException || error instanceof ObjectStoreException || error instanceof ApiException;
                hasFailed = error instanceof BackupException.Damaged || RemoteRecords.isDamage(error) || !isExpected;
                work.setProblem(isExpected ? error.getMessage() : error.toString());
                LOG.log(isExpected && failures != 2 ? Level.DEBUG : Level.WARNING, "The restore of topic " + topic.name()
                        + (hasFailed ? " cannot go on: " : " is retried: ") + work.problem(), isExpected ? null : error);
                dueMs = environment.clock().monotonicMillis() + RETRY.delayMs(failures++);
            }
            RestoreWorkers.this.review();
        }

        private void report(Stage stage, Map<Integer, Progress> partitions, String problem) {
            unsent = new RestoreReport(topicId, environment.config().nodeId(), stage, partitions, problem);
            send();
        }

        /** The next report makes up for one that is lost. */
        private void send() {
            if (isReporting || unsent == null || isClosed) {
                return;
            }
            RestoreReport report = unsent;
            unsent = null;
            isReporting = true;
            requests.send(report).whenCompleteAsync((done, error) -> {
                isReporting = false;
                send();
            }, environment.scheduler());
        }
    }
}
