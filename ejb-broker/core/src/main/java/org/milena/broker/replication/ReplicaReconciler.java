package org.milena.broker.replication;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.replication.PartitionReports.Opened;

/**
 * Reconciles this broker's replicas with the metadata. For each new image it makes the broker the leader or a follower of its partitions, creates
 * the logs of <em>planned</em> partitions, and deletes the logs of deleted or reassigned ones. A planned partition is still being created, and has
 * never had a leader. The creation of planned logs and the deletion of topics are reported to the controller. In a cluster, this class retries
 * failures to open, create or delete a log.
 *
 * <p>Threading: {@link #changed} runs on the thread that publishes images and never waits for a disk. Becoming the leader of an open log needs no
 * I/O, so it has happened by the time clients see the image. Except in {@link #openAtStartup}, logs are opened, created and deleted on the executor
 * of their log directory, so a hung disk delays only its own partitions.
 */
public final class ReplicaReconciler implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(ReplicaReconciler.class.getName());

    /** The partitions of a topic that are handled together, usually because they are in the same log directory. */
    private record DirectoryTopic(TopicImage topic, List<PartitionImage> partitions) {
    }

    /** The key under which {@link #failures} retries the creation of a planned topic's logs. */
    private record PlannedTopic(Uuid topicId) {
    }

    /** A topic's log config, with what it was parsed from. */
    private record ParsedConfig(BrokerConfig defaults, TopicImage topic, LogConfig log) {
    }

    private final Supplier<BrokerConfig> config;
    private final LogManager logs;
    private final PartitionLifecycle partitions;
    private final Function<LogDirectory, Executor> disks;
    private final PendingDiskSteps pendingSteps = new PendingDiskSteps();
    private volatile PartitionReports controller;
    /** Whether the metadata is trusted enough to delete the logs of reassigned partitions, and to rename logs of unknown topic ids as strays. */
    private volatile boolean deletesStaleLogs;
    /** The failed steps to retry. A standalone broker retries nothing: it opens logs only at startup and while a client waits for the result. */
    private volatile FailedSteps failures = new FailedSteps(retry -> { });
    private volatile MetadataImage image = MetadataImages.empty("");
    /** The latest result of {@link #logConfig}, which a failover requests for each partition of a topic in turn; null before the first. */
    private volatile ParsedConfig lastParsed;

    /** @param disks for each log directory an executor that runs one task at a time, in order, and may block on that directory's disk */
    public ReplicaReconciler(Supplier<BrokerConfig> config, LogManager logs, PartitionLifecycle partitions, Function<LogDirectory, Executor> disks) {
        this.config = config;
        this.logs = logs;
        this.partitions = partitions;
        this.disks = disks;
    }

    /** Sets the receiver of the reports about created and deleted logs. Must be called before the first image is published. */
    public void reportTo(PartitionReports reports) {
        controller = reports;
    }

    /**
     * Enables what only a broker in a cluster does: retrying failed steps, and deleting the logs of partitions that were reassigned to other brokers.
     * Must be called before the first image is published.
     *
     * @param isMetadataCurrent false if the metadata is older than the logs, as after a restore of the database. The metadata may then assign a
     *                          partition to brokers that no longer have its records, so the logs of reassigned partitions are kept
     * @param retryScheduler    runs a retry after a delay, on the thread that publishes images
     */
    public void enableClusterMode(boolean isMetadataCurrent, Consumer<Runnable> retryScheduler) {
        deletesStaleLogs = isMetadataCurrent;
        failures = new FailedSteps(retryScheduler);
    }

    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        image = after;
        partitions.setRestoring(TopicRestore.topicIds(after));
        // underway() holds the topics whose creation or deletion is in progress.
        if (before.underway() != after.underway()) { // Deletions come first: one image may delete a topic and create another with its name.
            addedOrChanged(before.underway().deleted(), after.underway().deleted()).forEach(this::deleteTopicLogs);
        }
        boolean defaultsChanged = !before.brokerConfigs().equals(after.brokerConfigs());
        if (defaultsChanged || before.topicsById() != after.topicsById()) {
            before.topicsById().forEach((id, topic) -> {
                if (after.topic(id) == null) {
                    partitions.stop(topic, topic.partitions());
                }
            });
            after.topicsById().forEach((id, topic) -> reconcileTopic(before.topic(id), topic, defaultsChanged));
        }
        if (!after.underway().planned().isEmpty() && !before.brokers().equals(after.brokers())) { // The first live replica may have changed.
            createPlannedLogs(after);
        } else if (before.underway() != after.underway()) {
            createLogs(addedOrChanged(before.underway().planned(), after.underway().planned()), after.brokers());
        }
    }

    private static List<TopicImage> addedOrChanged(Map<Uuid, TopicImage> before, Map<Uuid, TopicImage> after) {
        return after.values().stream().filter(topic -> before.get(topic.id()) != topic).toList();
    }

    // ---- partitions that clients can see

    private void reconcileTopic(TopicImage before, TopicImage after, boolean defaultsChanged) {
        boolean configsChanged = before != null && before != after
                && (before.configsHeld() != after.configsHeld() || !before.configs().equals(after.configs()));
        if (before == null || defaultsChanged || configsChanged) {
            partitions.reconfigure(after, logConfig(after));
        }
        if (before != after) { // after the configs, which decide whether a leader waits for remote storage
            reconcileRoles(before, after, after.partitions());
        }
        // configsHeld() means that the configs are unknown. They are not saved then, because the saved copy is trusted if the database is lost.
        if (configsChanged && !after.configsHeld()) {
            saveConfigs(after);
        }
    }

    /**
     * Applies each partition state in {@code states} that differs from {@code before}: this broker becomes the leader, resigns, becomes a follower,
     * or deletes its replica. With a null {@code before}, all states are applied.
     */
    private void reconcileRoles(TopicImage before, TopicImage after, List<PartitionImage> states) {
        int self = config.get().nodeId();
        List<PartitionImage> led = new ArrayList<>();
        List<PartitionImage> resigned = new ArrayList<>();
        List<PartitionImage> followed = new ArrayList<>();
        List<PartitionImage> unassigned = new ArrayList<>();
        for (PartitionImage partition : states) {
            int index = partition.index();
            PartitionImage previous = before == null || index >= before.partitions().size() ? null : before.partitions().get(index);
            if (partition.equals(previous)) {
                continue;
            }
            boolean isLedElsewhere = partition.leader() >= 0 && partition.leader() != self;
            if (partition.leader() == self) {
                led.add(partition);
            } else if (previous != null && previous.leader() == self && (isLedElsewhere || partition.leaderEpoch() > previous.leaderEpoch())) {
                // A partition that has become leaderless within the same epoch is not resigned, so that clients get the actual error.
                resigned.add(partition);
            }
            if (isLedElsewhere) {
                (partition.replicas().contains(self) ? followed : unassigned).add(partition);
            }
        }
        if (!resigned.isEmpty()) {
            partitions.resign(after, resigned);
        }
        if (!led.isEmpty()) {
            List<PartitionImage> missing = partitions.lead(after, led);
            openThen(after, missing, openedStates -> partitions.lead(after, openedStates));
        }
        openThen(after, followed, openedStates -> partitions.follow(after, openedStates));
        if (deletesStaleLogs) {
            unassigned.forEach(partition -> deleteUnassigned(after, partition));
        }
    }

    /** Deletes the log of a partition that was reassigned to other brokers. A broker that was offline at the time does so at its next start. */
    private void deleteUnassigned(TopicImage topic, PartitionImage partition) {
        TopicPartition tp = new TopicPartition(topic.name(), partition.index());
        logs.directory(tp).ifPresent(directory -> runOnDisk(tp, directory, () -> partitions.leave(topic, partition)).whenComplete((done, error) -> {
            if (recordOutcome(tp, error, () -> reconcile(tp))) {
                LOG.log(WARNING, "The log of " + tp + ", which was reassigned to other brokers, cannot be deleted; this broker keeps retrying",
                        cause(error));
            }
        }));
    }

    /** Opens or creates each log on the executor of its directory, and then calls {@code afterOpen} there. Failures are logged and retried. */
    private void openThen(TopicImage topic, List<PartitionImage> states, Consumer<List<PartitionImage>> afterOpen) {
        for (PartitionImage partition : states) {
            TopicPartition tp = new TopicPartition(topic.name(), partition.index());
            List<PartitionImage> single = List.of(partition);
            try {
                runOnDisk(tp, place(tp, /* isNew */ false), () -> {
                    if (image.topic(topic.id()) != null) { // else it was deleted while this task waited
                        openLogs(topic, single);
                        afterOpen.accept(single);
                    }
                }).whenComplete((done, error) -> onOpenCompleted(tp, error));
            } catch (RuntimeException e) {
                onOpenCompleted(tp, e);
            }
        }
    }

    /**
     * Opens logs, after renaming any stray log that has the same name. A log directory that was restored from a backup may hold an earlier topic with
     * this name, whose deletion the metadata has forgotten.
     */
    private void openLogs(TopicImage topic, List<PartitionImage> states) {
        for (PartitionImage state : deletesStaleLogs ? states : List.<PartitionImage>of()) {
            logs.log(new TopicPartition(topic.name(), state.index())).filter(log -> isStray(log.topicId(), topic)).ifPresent(log ->
                    LOG.log(WARNING, "The log of {0} belongs to topic id {1}, which the metadata does not know. It was renamed to {2} to make room "
                            + "for the current topic; delete that directory if its records are not needed", log.topicPartition(), log.topicId(),
                            logs.keepAsStray(log)));
        }
        partitions.open(topic, states, logConfig(topic));
    }

    private boolean isStray(Uuid logTopicId, TopicImage topic) {
        return !logTopicId.equals(topic.id()) && !logTopicId.equals(Uuid.ZERO_UUID) && !isKnown(logTopicId);
    }

    private boolean isKnown(Uuid topicId) {
        MetadataImage current = image;
        return current.topic(topicId) != null || current.underway().planned().containsKey(topicId);
    }

    private void onOpenCompleted(TopicPartition partition, Throwable error) {
        if (error != null) {
            partitions.notOpened(partition, cause(error));
        }
        if (recordOutcome(partition, error, () -> reconcile(partition))) {
            LOG.log(ERROR, "Partition " + partition + " cannot be opened, so its replica on this broker is offline. Check its log directory",
                    cause(error));
        }
    }

    /** Records the outcome of a step, and schedules a retry if it has failed. Returns whether this is a new failure, which should be logged. */
    private boolean recordOutcome(Object subject, Throwable error, Runnable retry) {
        if (error == null || cause(error) instanceof BrokerNotAvailableException) { // That exception means that this broker is stopping.
            failures.resolved(subject);
            return false;
        }
        return failures.failed(subject, cause(error), retry);
    }

    /** Applies the current image to one partition again, as the retry of a failed step. */
    private void reconcile(TopicPartition partition) {
        TopicImage topic = image.topic(partition.topic());
        if (topic == null || partition.partition() >= topic.partitions().size()) {
            failures.resolved(partition);
        } else {
            reconcileRoles(null, topic, List.of(topic.partitions().get(partition.partition())));
        }
    }

    /**
     * Saves a topic's configs with its logs, for recovery after a loss of the database. The database is authoritative, so nothing waits for
     * this, and failures are only logged.
     */
    private void saveConfigs(TopicImage topic) {
        for (LogDirectory directory : logs.directories()) {
            runOnDisk(directory, () -> logs.saveTopicConfigs(directory, topic.id(), topic.configs())).whenComplete((done, error) -> {
                if (error != null) {
                    LOG.log(WARNING, "The configs of topic " + topic.name() + " could not be saved with its logs in " + directory.path(),
                            cause(error));
                }
            });
        }
    }

    private LogConfig logConfig(TopicImage topic) {
        BrokerConfig defaults = config.get();
        ParsedConfig parsed = lastParsed;
        if (parsed == null || parsed.defaults != defaults || parsed.topic != topic) {
            parsed = new ParsedConfig(defaults, topic, LogConfigs.of(defaults, topic.configs(), topic.configsHeld()));
            lastParsed = parsed;
        }
        return parsed.log;
    }

    // ---- planned and deleted partitions

    /** Creates empty logs for partitions that have had a leader and whose records are lost. They are reported to the controller like new ones. */
    public void recreateLostLogs(TopicImage lost) {
        createLogs(List.of(new TopicImage(lost.id(), lost.name(), lost.internal(), lost.partitions().stream()
                .map(p -> new PartitionImage(p.index(), -1, -1, p.replicas(), p.isr(), p.version())).toList(), lost.configs(), lost.configsHeld())),
                List.of());
    }

    /** Creates the missing logs of this broker's planned partitions. Logs that exist already are reported too, because a new controller needs all. */
    public void createPlannedLogs(MetadataImage image) {
        createLogs(image.underway().planned().values(), image.brokers());
    }

    /** The first live replica of a planned partition creates its log and becomes the leader. The others create theirs when they follow it. */
    private boolean isFirstLiveReplica(PartitionImage partition, List<BrokerImage> liveBrokers) {
        int first = partition.replicas().stream().filter(replica -> liveBrokers.stream().anyMatch(broker -> broker.id() == replica)).findFirst()
                .orElse(partition.replicas().get(0));
        return first == config.get().nodeId();
    }

    /** Creates and opens the logs for which this broker is the first live replica. The controller gets one report per log directory. */
    private void createLogs(Collection<TopicImage> planned, List<BrokerImage> liveBrokers) {
        int self = config.get().nodeId();
        Map<LogDirectory, List<DirectoryTopic>> byDirectory = new LinkedHashMap<>();
        for (TopicImage topic : planned) {
            Map<LogDirectory, List<PartitionImage>> topicByDirectory = new LinkedHashMap<>();
            for (PartitionImage partition : topic.partitions()) {
                if (isFirstLiveReplica(partition, liveBrokers)) {
                    try {
                        LogDirectory directory = place(new TopicPartition(topic.name(), partition.index()), /* isNew */ true);
                        topicByDirectory.computeIfAbsent(directory, d -> new ArrayList<>()).add(partition);
                    } catch (RuntimeException e) {
                        reportPlanned(List.of(new Opened(self, topic.id(), partition.index(), -1, e)));
                    }
                }
            }
            topicByDirectory.forEach((directory, states) ->
                    byDirectory.computeIfAbsent(directory, d -> new ArrayList<>()).add(new DirectoryTopic(topic, states)));
        }
        byDirectory.forEach((directory, topicParts) -> {
            List<Opened> opened = new ArrayList<>();
            runOnDisk(directory, () -> topicParts.forEach(topicPart -> createLogs(directory, topicPart, opened))).whenComplete((done, error) -> {
                if (error != null) {
                    topicParts.forEach(topicPart -> addResults(topicPart, cause(error), opened));
                }
                reportPlanned(opened);
            });
        });
    }

    /**
     * Reports the results to the controller. If a log cannot be created and a client is waiting, the controller rolls the creation back. If the topic
     * stays planned, its logs are tried again.
     */
    private void reportPlanned(List<Opened> opened) {
        controller.onLogsOpened(opened);
        opened.stream().filter(log -> log.failure() != null).forEach(log -> {
            PlannedTopic subject = new PlannedTopic(log.topicId());
            recordOutcome(subject, log.failure(), () -> {
                failures.resolved(subject);
                createLogs(Stream.ofNullable(image.underway().planned().get(log.topicId())).toList(), image.brokers());
            });
        });
    }

    private void createLogs(LogDirectory directory, DirectoryTopic topicPart, List<Opened> opened) {
        TopicImage topic = topicPart.topic;
        try {
            if (topic.partitions().get(0).index() == 0) { // When partitions are added to an existing topic, its configs are already saved.
                logs.saveTopicConfigs(directory, topic.id(), topic.configs());
            }
            openLogs(topic, topicPart.partitions);
            addResults(topicPart, null, opened);
        } catch (RuntimeException | Error e) { // Even an Error must be reported, because the client that creates the topic is waiting.
            addResults(topicPart, e, opened);
        }
    }

    private void addResults(DirectoryTopic topicPart, Throwable failure, List<Opened> opened) {
        for (PartitionImage partition : topicPart.partitions) {
            int latestEpoch = failure == null ? latestEpoch(topicPart.topic, partition) : -1;
            opened.add(new Opened(config.get().nodeId(), topicPart.topic.id(), partition.index(), latestEpoch, failure));
        }
    }

    private int latestEpoch(TopicImage topic, PartitionImage partition) {
        return logs.log(new TopicPartition(topic.name(), partition.index())).map(log -> log.latestEpoch().orElse(-1)).orElse(-1);
    }

    /**
     * Removes the logs of deleted topics that no image of this broker has shown, for example because they were deleted while it started. Call it
     * before publishing the image that was read together with these ids.
     */
    public void removeUnseenTopics(Set<Uuid> deleted) {
        if (deleted.isEmpty()) {
            return;
        }
        logs.logs().stream().filter(log -> deleted.contains(log.topicId()) && !isKnown(log.topicId()))
                .collect(Collectors.groupingBy(PartitionLog::topicId))
                .forEach((id, topicLogs) -> deleteTopicLogs(new TopicImage(id, topicLogs.get(0).topicPartition().topic(), false, topicLogs.stream()
                        .map(log -> new PartitionImage(log.topicPartition().partition(), -1, -1, List.of(), List.of())).toList(), Map.of(), false)));
    }

    private void deleteTopicLogs(TopicImage topic) {
        partitions.stop(topic, topic.partitions());
        Map<LogDirectory, List<PartitionImage>> byDirectory = new LinkedHashMap<>();
        int missing = 0;
        for (PartitionImage partition : topic.partitions()) {
            TopicPartition tp = new TopicPartition(topic.name(), partition.index());
            LogDirectory directory = logs.directory(tp).map(current -> pendingSteps.queueOf(tp, current)).orElse(null);
            if (directory != null) {
                byDirectory.computeIfAbsent(directory, d -> new ArrayList<>()).add(partition);
            } else if (partition.replicas().contains(config.get().nodeId()) && partition.leaderEpoch() >= 0) { // else it was not created yet
                missing++;
            }
        }
        // A retry also counts the logs of the earlier attempt as missing. On a full disk their files may remain, so the topic id must be remembered.
        boolean complete = missing == 0 && logs.directories().stream().allMatch(LogDirectory::online);
        CompletableFuture.allOf(byDirectory.entrySet().stream()
                .map(each -> removeOnDisk(each.getKey(), topic, each.getValue()))
                .toArray(CompletableFuture[]::new)).whenComplete((done, error) -> {
                    if (recordOutcome(topic.id(), error, () -> deleteTopicLogs(topic))) {
                        LOG.log(WARNING, "Logs of the deleted topic " + topic.name() + " cannot be removed; until they are, this broker cannot "
                                + "host a new topic with that name", cause(error));
                    }
                    controller.onLogsRemoved(config.get().nodeId(), topic.id(), complete, cause(error));
                });
    }

    /** The directory whose executor opens or creates the partition's log. */
    private LogDirectory place(TopicPartition partition, boolean isNew) {
        if (logs.log(partition).isEmpty()) {
            pendingSteps.forget(partition);
        }
        return pendingSteps.queueOf(partition, logs.place(partition, isNew));
    }

    /** A later topic with the same name waits for this step, even if the logs move to another directory meanwhile. */
    private CompletableFuture<Void> removeOnDisk(LogDirectory directory, TopicImage topic, List<PartitionImage> states) {
        return pendingSteps.track(states.stream().map(state -> new TopicPartition(topic.name(), state.index())).toList(), directory,
                runOnDisk(directory, () -> partitions.remove(topic, states)));
    }

    private CompletableFuture<Void> runOnDisk(TopicPartition partition, LogDirectory directory, Runnable work) {
        return pendingSteps.run(partition, directory, queue -> runOnDisk(queue, work));
    }

    private CompletableFuture<Void> runOnDisk(LogDirectory directory, Runnable work) {
        try {
            return CompletableFuture.runAsync(work, disks.apply(directory));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new BrokerNotAvailableException("The broker is stopping", e));
        }
    }

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    // ---- startup

    /**
     * Opens this broker's logs at startup, for an image in which no partition has a leader yet. Blocks. A log that cannot be opened does not affect
     * the others. If a partition has had a leader and is in no log directory, its log is not created: it is lost, or its disk is not available yet.
     *
     * @return the logs that are open, whose partitions this broker can lead
     */
    public List<Opened> openAtStartup(MetadataImage image) {
        int self = config.get().nodeId();
        List<Opened> opened = new ArrayList<>();
        image.topicsById().values().forEach(topic -> {
            List<PartitionImage> local = topic.partitions().stream().filter(p -> p.replicas().contains(self)
                    && (p.leaderEpoch() < 0 || logs.directory(new TopicPartition(topic.name(), p.index())).isPresent())).toList();
            try {
                if (local.stream().anyMatch(partition -> partition.leaderEpoch() < 0)) { // A crash may have interrupted their creation.
                    logs.saveTopicConfigs(topic.id(), topic.configs());
                }
                partitions.open(topic, local, logConfig(topic));
                addResults(new DirectoryTopic(topic, local), null, opened);
            } catch (RuntimeException e) {
                local.forEach(partition -> openSingle(new DirectoryTopic(topic, List.of(partition)), opened));
            }
        });
        return opened;
    }

    private void openSingle(DirectoryTopic topicPart, List<Opened> opened) {
        try {
            partitions.open(topicPart.topic, topicPart.partitions, logConfig(topicPart.topic));
            addResults(topicPart, null, opened);
        } catch (RuntimeException e) {
            LOG.log(ERROR, "Partition " + topicPart.topic.name() + "-" + topicPart.partitions.get(0).index()
                    + " cannot be opened, so it has no leader until the next start of this broker", e);
        }
    }

    /** For DeleteRecords: waits until the low watermark has reached {@code offset}, and completes with it. Fails after {@code timeoutMs}. */
    public CompletableFuture<Long> awaitDeleted(TopicPartition partition, long offset, long timeoutMs) {
        return partitions.awaitDeleted(partition, offset, timeoutMs);
    }

    /** The high watermark of a partition that this broker leads; empty if it is not the leader, or the log directory is offline. */
    public OptionalLong highWatermark(TopicPartition partition) {
        return partitions.highWatermark(partition);
    }
}
