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
import org.milena.broker.replication.PartitionReports.Opened;

/**
 * This broker's side of the metadata. It follows each new image: leads the partitions that are given to it, makes the logs of planned
 * ones, deletes those of deleted ones, and tells the controller. Leading needs no disk, and has begun when clients see it; the
 * logs are the business of each directory's executor, so that a disk that hangs holds up only what lies there.
 */
public final class PartitionFollower implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(PartitionFollower.class.getName());

    /** What one directory holds, or is to hold, of a topic. */
    private record Share(TopicImage topic, List<PartitionImage> partitions) {
    }

    /** Identifies the retry of a planned topic's logs. */
    private record Planned(Uuid topicId) {
    }

    /** A topic's log config, with what it was parsed from. */
    private record ParsedConfig(BrokerConfig defaults, TopicImage topic, LogConfig log) {
    }

    private final Supplier<BrokerConfig> config;
    private final LogManager logs;
    private final PartitionLifecycle partitions;
    private final Function<LogDirectory, Executor> disks;
    private volatile PartitionReports controller;
    private volatile boolean leaves;
    /** A broker without a cluster opens its logs at the start and when a client waits for it, and retries nothing. */
    private volatile FailedSteps failures = new FailedSteps(retry -> { });
    private volatile MetadataImage image = MetadataImages.empty("");
    /** The latest result of {@link #logConfig}, which a failover requests for each partition of a topic in turn; null before the first. */
    private volatile ParsedConfig lastParsed;

    /** @param disks for each log directory an executor that runs one task at a time, in order, and may block on that directory's disk */
    public PartitionFollower(Supplier<BrokerConfig> config, LogManager logs, PartitionLifecycle partitions, Function<LogDirectory, Executor> disks) {
        this.config = config;
        this.logs = logs;
        this.partitions = partitions;
        this.disks = disks;
    }

    /** Before the first image. */
    public void reportTo(PartitionReports newController) {
        controller = newController;
    }

    /**
     * There are brokers beside this one: it deletes the logs of partitions that were moved to them. Before the first image.
     *
     * @param trusted false: the metadata is older than the logs, and may name brokers that have nothing of a partition any more
     * @param later   runs a retry after a pause, on the thread that publishes images
     */
    public void beside(boolean trusted, Consumer<Runnable> later) {
        leaves = trusted;
        failures = new FailedSteps(later);
    }

    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        image = after;
        if (before.underway() != after.underway()) { // first: one image may delete a topic and create another with its name
            added(before.underway().deleted(), after.underway().deleted()).forEach(this::remove);
        }
        boolean otherDefaults = !before.brokerConfigs().equals(after.brokerConfigs());
        if (otherDefaults || before.topicsById() != after.topicsById()) {
            before.topicsById().forEach((id, topic) -> {
                if (after.topic(id) == null) {
                    partitions.stop(topic, topic.partitions());
                }
            });
            after.topicsById().forEach((id, topic) -> follow(before.topic(id), topic, otherDefaults));
        }
        if (!after.underway().planned().isEmpty() && !before.brokers().equals(after.brokers())) { // the first living replica may be another
            makePlanned(after);
        } else if (before.underway() != after.underway()) {
            make(added(before.underway().planned(), after.underway().planned()), after.brokers());
        }
    }

    private static List<TopicImage> added(Map<Uuid, TopicImage> before, Map<Uuid, TopicImage> after) {
        return after.values().stream().filter(topic -> before.get(topic.id()) != topic).toList();
    }

    // ---- what clients see

    private void follow(TopicImage before, TopicImage after, boolean otherDefaults) {
        if (before != after) {
            lead(before, after, after.partitions());
        }
        boolean otherSettings = before != null && before != after
                && (before.configsHeld() != after.configsHeld() || !before.configs().equals(after.configs()));
        if (before == null || otherDefaults || otherSettings) {
            partitions.reconfigure(after, logConfig(after));
        }
        if (otherSettings && !after.configsHeld()) { // what lies beside the logs counts as known, should the database be lost
            saveSettings(after);
        }
    }

    private void lead(TopicImage before, TopicImage after, List<PartitionImage> states) {
        int self = config.get().nodeId();
        List<PartitionImage> led = new ArrayList<>();
        List<PartitionImage> lost = new ArrayList<>();
        List<PartitionImage> followed = new ArrayList<>();
        List<PartitionImage> left = new ArrayList<>();
        for (PartitionImage partition : states) {
            int index = partition.index();
            PartitionImage was = before == null || index >= before.partitions().size() ? null : before.partitions().get(index);
            if (partition.equals(was)) {
                continue;
            }
            boolean isLedElsewhere = partition.leader() >= 0 && partition.leader() != self;
            if (partition.leader() == self) {
                led.add(partition);
            } else if (was != null && was.leader() == self && (isLedElsewhere || partition.leaderEpoch() > was.leaderEpoch())) {
                // A partition that has lost its leader in the same epoch stays here: clients hear why.
                lost.add(partition);
            }
            if (isLedElsewhere) {
                (partition.replicas().contains(self) ? followed : left).add(partition);
            }
        }
        if (!lost.isEmpty()) {
            partitions.resign(after, lost);
        }
        if (!led.isEmpty()) {
            List<PartitionImage> missing = partitions.lead(after, led);
            openThen(after, missing, share -> partitions.lead(after, share));
        }
        openThen(after, followed, share -> partitions.follow(after, share));
        if (leaves) {
            left.forEach(partition -> leave(after, partition));
        }
    }

    /** A broker that was away meanwhile does so at its start. */
    private void leave(TopicImage topic, PartitionImage partition) {
        TopicPartition tp = new TopicPartition(topic.name(), partition.index());
        logs.directory(tp).ifPresent(directory -> start(directory, () -> partitions.leave(topic, partition)).whenComplete((done, error) -> {
            if (isNewFailure(tp, error, () -> reconcile(tp))) {
                LOG.log(WARNING, "The log of " + tp + ", which was reassigned to other brokers, cannot be deleted; this broker keeps retrying",
                        cause(error));
            }
        }));
    }

    /** Opens logs, or makes them, on the threads of their directories. What fails is logged and retried. */
    private void openThen(TopicImage topic, List<PartitionImage> all, Consumer<List<PartitionImage>> next) {
        for (PartitionImage partition : all) {
            TopicPartition tp = new TopicPartition(topic.name(), partition.index());
            List<PartitionImage> alone = List.of(partition);
            try {
                start(logs.place(tp, false), () -> {
                    if (image.topic(topic.id()) != null) { // else it was deleted while this task waited
                        open(topic, alone);
                        next.accept(alone);
                    }
                }).whenComplete((done, error) -> opened(tp, error));
            } catch (RuntimeException e) {
                opened(tp, e);
            }
        }
    }

    /** A log directory that was restored from a backup may hold an earlier topic with this name, whose deletion the metadata has forgotten. */
    private void open(TopicImage topic, List<PartitionImage> states) {
        for (PartitionImage state : leaves ? states : List.<PartitionImage>of()) {
            logs.log(new TopicPartition(topic.name(), state.index())).filter(log -> isStray(log.topicId(), topic)).ifPresent(log ->
                    LOG.log(WARNING, "The log of {0} belongs to topic id {1}, which the metadata does not know. It was renamed to {2} to make room "
                            + "for the current topic; delete that directory if its records are not needed", log.topicPartition(), log.topicId(),
                            logs.keepAsStray(log)));
        }
        partitions.open(topic, states, logConfig(topic));
    }

    private boolean isStray(Uuid inLog, TopicImage topic) {
        return !inLog.equals(topic.id()) && !inLog.equals(Uuid.ZERO_UUID) && !isKnown(inLog);
    }

    private boolean isKnown(Uuid topicId) {
        MetadataImage now = image;
        return now.topic(topicId) != null || now.underway().planned().containsKey(topicId);
    }

    private void opened(TopicPartition partition, Throwable error) {
        if (error != null) {
            partitions.notOpened(partition, cause(error));
        }
        if (isNewFailure(partition, error, () -> reconcile(partition))) {
            LOG.log(ERROR, "Partition " + partition + " cannot be opened, so its replica on this broker is offline. Check its log directory",
                    cause(error));
        }
    }

    /** Records the outcome of a step, and schedules the retry of one that has failed. */
    private boolean isNewFailure(Object subject, Throwable error, Runnable retry) {
        if (error == null || cause(error) instanceof BrokerNotAvailableException) { // the latter: this broker is stopping
            failures.resolved(subject);
            return false;
        }
        return failures.failed(subject, cause(error), retry);
    }

    /** Does again what the current image asks of this broker for one partition. */
    private void reconcile(TopicPartition partition) {
        TopicImage topic = image.topic(partition.topic());
        if (topic == null || partition.partition() >= topic.partitions().size()) {
            failures.resolved(partition);
        } else {
            lead(null, topic, List.of(topic.partitions().get(partition.partition())));
        }
    }

    /** The copy beside the logs serves a lost database; the database has the truth, so nobody waits for it, nor fails with it. */
    private void saveSettings(TopicImage topic) {
        for (LogDirectory directory : logs.directories()) {
            start(directory, () -> logs.saveTopicConfigs(directory, topic.id(), topic.configs())).whenComplete((done, error) -> {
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

    // ---- what is underway

    /** Makes the logs of partitions that had a leader once, and whose records are lost; the controller hears of it as of new ones. */
    public void makeAnew(TopicImage lost) {
        make(List.of(new TopicImage(lost.id(), lost.name(), lost.internal(), lost.partitions().stream()
                .map(p -> new PartitionImage(p.index(), -1, -1, p.replicas(), p.isr(), p.version())).toList(), lost.configs(), lost.configsHeld())),
                        List.of());
    }

    /** Tells a new controller of all that is planned, making what is not there yet. */
    public void makePlanned(MetadataImage image) {
        make(image.underway().planned().values(), image.brokers());
    }

    /** The first living replica makes the log, and becomes the leader; the others get theirs when they follow it. */
    private boolean isFirst(PartitionImage partition, List<BrokerImage> living) {
        int first = partition.replicas().stream().filter(replica -> living.stream().anyMatch(broker -> broker.id() == replica)).findFirst()
                .orElse(partition.replicas().get(0));
        return first == config.get().nodeId();
    }

    /** Makes and opens the logs of this broker's share of each topic; the controller hears of each directory as a whole. */
    private void make(Collection<TopicImage> planned, List<BrokerImage> living) {
        int self = config.get().nodeId();
        Map<LogDirectory, List<Share>> places = new LinkedHashMap<>();
        for (TopicImage topic : planned) {
            Map<LogDirectory, List<PartitionImage>> ofTopic = new LinkedHashMap<>();
            for (PartitionImage partition : topic.partitions()) {
                if (isFirst(partition, living)) {
                    try {
                        LogDirectory place = logs.place(new TopicPartition(topic.name(), partition.index()), true);
                        ofTopic.computeIfAbsent(place, d -> new ArrayList<>()).add(partition);
                    } catch (RuntimeException e) {
                        reportPlanned(List.of(new Opened(self, topic.id(), partition.index(), -1, e)));
                    }
                }
            }
            ofTopic.forEach((place, part) -> places.computeIfAbsent(place, d -> new ArrayList<>()).add(new Share(topic, part)));
        }
        places.forEach((place, shares) -> {
            List<Opened> opened = new ArrayList<>();
            start(place, () -> shares.forEach(share -> make(place, share, opened))).whenComplete((done, error) -> {
                if (error != null) {
                    shares.forEach(share -> report(share, cause(error), opened));
                }
                reportPlanned(opened);
            });
        });
    }

    /** A controller with a waiting client takes back a topic whose log cannot be created. If it stays planned, its logs are tried again. */
    private void reportPlanned(List<Opened> opened) {
        controller.opened(opened);
        opened.stream().filter(log -> log.failure() != null).forEach(log -> {
            Planned subject = new Planned(log.topicId());
            isNewFailure(subject, log.failure(), () -> {
                failures.resolved(subject);
                make(Stream.ofNullable(image.underway().planned().get(log.topicId())).toList(), image.brokers());
            });
        });
    }

    private void make(LogDirectory place, Share share, List<Opened> opened) {
        TopicImage topic = share.topic;
        try {
            if (topic.partitions().get(0).index() == 0) { // a topic that grows has them there
                logs.saveTopicConfigs(place, topic.id(), topic.configs());
            }
            open(topic, share.partitions);
            report(share, null, opened);
        } catch (RuntimeException | Error e) { // whoever made the topic waits
            report(share, e, opened);
        }
    }

    private void report(Share share, Throwable failure, List<Opened> opened) {
        for (PartitionImage partition : share.partitions) {
            int latestEpoch = failure == null ? latestEpoch(share.topic, partition) : -1;
            opened.add(new Opened(config.get().nodeId(), share.topic.id(), partition.index(), latestEpoch, failure));
        }
    }

    private int latestEpoch(TopicImage topic, PartitionImage partition) {
        return logs.log(new TopicPartition(topic.name(), partition.index())).map(log -> log.latestEpoch().orElse(-1)).orElse(-1);
    }

    /**
     * Removes the logs of deleted topics that no image of this broker has shown, for example because they were deleted while it started. Call it
     * before publishing the image that was read together with these ids.
     */
    public void removeUnseen(Set<Uuid> deleted) {
        if (deleted.isEmpty()) {
            return;
        }
        logs.logs().stream().filter(log -> deleted.contains(log.topicId()) && !isKnown(log.topicId()))
                .collect(Collectors.groupingBy(PartitionLog::topicId))
                .forEach((id, left) -> remove(new TopicImage(id, left.get(0).topicPartition().topic(), false, left.stream()
                        .map(log -> new PartitionImage(log.topicPartition().partition(), -1, -1, List.of(), List.of())).toList(), Map.of(), false)));
    }

    private void remove(TopicImage topic) {
        partitions.stop(topic, topic.partitions());
        Map<LogDirectory, List<PartitionImage>> places = new LinkedHashMap<>();
        int missing = 0;
        for (PartitionImage partition : topic.partitions()) {
            LogDirectory place = logs.directory(new TopicPartition(topic.name(), partition.index())).orElse(null);
            if (place != null) {
                places.computeIfAbsent(place, d -> new ArrayList<>()).add(partition);
            } else if (partition.replicas().contains(config.get().nodeId()) && partition.leaderEpoch() >= 0) { // else it was not made yet
                missing++;
            }
        }
        boolean complete = missing == 0 && logs.directories().stream().allMatch(LogDirectory::online);
        CompletableFuture.allOf(places.entrySet().stream().map(each -> start(each.getKey(), () -> partitions.remove(topic, each.getValue())))
                .toArray(CompletableFuture[]::new)).whenComplete((done, error) -> {
                    if (isNewFailure(topic.id(), error, () -> remove(topic))) {
                        LOG.log(WARNING, "Logs of the deleted topic " + topic.name() + " cannot be removed; until they are, this broker cannot "
                                + "host a new topic with that name", cause(error));
                    }
                    controller.removed(config.get().nodeId(), topic.id(), complete, cause(error));
                });
    }

    private CompletableFuture<Void> start(LogDirectory directory, Runnable work) {
        try {
            return CompletableFuture.runAsync(work, disks.apply(directory));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new BrokerNotAvailableException("The broker is stopping", e));
        }
    }

    private static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    // ---- at the start

    /**
     * Opens what there is of an image in which nobody leads yet. Blocks. A partition that can't be opened takes no other with it; one that
     * has had a leader and is in no directory is lost, or not there yet, and is not made anew.
     *
     * @return those that can be led
     */
    public List<Opened> open(MetadataImage image) {
        int self = config.get().nodeId();
        List<Opened> opened = new ArrayList<>();
        image.topicsById().values().forEach(topic -> {
            List<PartitionImage> here = topic.partitions().stream().filter(p -> p.replicas().contains(self)
                    && (p.leaderEpoch() < 0 || logs.directory(new TopicPartition(topic.name(), p.index())).isPresent())).toList();
            try {
                if (here.stream().anyMatch(partition -> partition.leaderEpoch() < 0)) { // a crash may have left their logs out
                    logs.saveTopicConfigs(topic.id(), topic.configs());
                }
                partitions.open(topic, here, logConfig(topic));
                report(new Share(topic, here), null, opened);
            } catch (RuntimeException e) {
                here.forEach(partition -> openAlone(new Share(topic, List.of(partition)), opened));
            }
        });
        return opened;
    }

    private void openAlone(Share share, List<Opened> opened) {
        try {
            partitions.open(share.topic, share.partitions, logConfig(share.topic));
            report(share, null, opened);
        } catch (RuntimeException e) {
            LOG.log(ERROR, "Partition " + share.topic.name() + "-" + share.partitions.get(0).index()
                    + " can't be opened: it has no leader until the next start", e);
        }
    }

    /** See {@link PartitionLifecycle#awaitDeleted}. */
    public CompletableFuture<Long> awaitDeleted(TopicPartition partition, long start, long timeoutMs) {
        return partitions.awaitDeleted(partition, start, timeoutMs);
    }

    /** Of a partition led here; empty when it is not, or its directory is offline. */
    public OptionalLong highWatermark(TopicPartition partition) {
        return partitions.highWatermark(partition);
    }
}
