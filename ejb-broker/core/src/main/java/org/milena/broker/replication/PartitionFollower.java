package org.milena.broker.replication;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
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

    private final Supplier<BrokerConfig> config;
    private final LogManager logs;
    private final PartitionLifecycle partitions;
    private final Function<LogDirectory, Executor> disks;
    private volatile PartitionReports controller;
    private volatile boolean leaves;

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
     */
    public void beside(boolean trusted) {
        leaves = trusted;
    }

    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        boolean otherDefaults = !before.brokerConfigs().equals(after.brokerConfigs());
        if (otherDefaults || before.topicsById() != after.topicsById()) {
            before.topicsById().forEach((id, topic) -> {
                if (after.topic(id) == null) {
                    partitions.stop(topic, topic.partitions());
                }
            });
            after.topicsById().forEach((id, topic) -> follow(before.topic(id), topic, otherDefaults));
        }
        if (before.underway() != after.underway()) {
            make(added(before.underway().planned(), after.underway().planned()), after.brokers());
            added(before.underway().deleted(), after.underway().deleted()).forEach(this::remove);
        }
    }

    private static List<TopicImage> added(Map<Uuid, TopicImage> before, Map<Uuid, TopicImage> after) {
        return after.values().stream().filter(topic -> before.get(topic.id()) != topic).toList();
    }

    // ---- what clients see

    private void follow(TopicImage before, TopicImage after, boolean otherDefaults) {
        if (before != after) {
            lead(before, after);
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

    private void lead(TopicImage before, TopicImage after) {
        int self = config.get().nodeId();
        List<PartitionImage> led = new ArrayList<>();
        List<PartitionImage> lost = new ArrayList<>();
        List<PartitionImage> followed = new ArrayList<>();
        List<PartitionImage> left = new ArrayList<>();
        for (PartitionImage partition : after.partitions()) {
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
            if (error != null && !(cause(error) instanceof BrokerNotAvailableException)) {
                LOG.log(WARNING, "The log of " + tp + ", which is on other brokers now, can't be deleted; the next start tries again", cause(error));
            }
        }));
    }

    /** Opens logs, or makes them, on the threads of their directories. What fails is told and comes again with the partition's next state. */
    private void openThen(TopicImage topic, List<PartitionImage> all, Consumer<List<PartitionImage>> next) {
        for (PartitionImage partition : all) {
            TopicPartition tp = new TopicPartition(topic.name(), partition.index());
            List<PartitionImage> alone = List.of(partition);
            try {
                start(logs.place(tp, false), () -> {
                    partitions.open(topic, alone, logConfig(topic));
                    next.accept(alone);
                }).whenComplete((done, error) -> logUnopened(tp, error));
            } catch (RuntimeException e) {
                logUnopened(tp, e);
            }
        }
    }

    private static void logUnopened(TopicPartition partition, Throwable error) {
        if (error != null && !(cause(error) instanceof BrokerNotAvailableException)) { // else this broker is stopping
            LOG.log(ERROR, "Partition " + partition + " can't be opened: this broker neither leads nor follows it", cause(error));
        }
    }

    /** The copy beside the logs serves a lost database; the database has the truth, so nobody waits for it, nor fails with it. */
    private void saveSettings(TopicImage topic) {
        for (LogDirectory directory : logs.directories()) {
            start(directory, () -> logs.saveTopicConfigs(directory, topic.id(), topic.configs())).whenComplete((done, error) -> {
                if (error != null) {
                    LOG.log(WARNING, "The settings of topic " + topic.name() + " could not be saved beside its logs in " + directory.path(),
                            cause(error));
                }
            });
        }
    }

    private LogConfig logConfig(TopicImage topic) {
        return LogConfigs.of(config.get(), topic.configs(), topic.configsHeld());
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
                        controller.opened(List.of(new Opened(self, topic.id(), partition.index(), -1, e)));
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
                controller.opened(opened);
            });
        });
    }

    private void make(LogDirectory place, Share share, List<Opened> opened) {
        TopicImage topic = share.topic;
        try {
            if (topic.partitions().get(0).index() == 0) { // a topic that grows has them there
                logs.saveTopicConfigs(place, topic.id(), topic.configs());
            }
            partitions.open(topic, share.partitions, logConfig(topic));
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

    private void remove(TopicImage topic) {
        partitions.stop(topic, topic.partitions());
        Map<LogDirectory, List<PartitionImage>> places = new LinkedHashMap<>();
        int missing = 0;
        for (PartitionImage partition : topic.partitions()) {
            if (!partition.replicas().contains(config.get().nodeId())) {
                continue;
            }
            LogDirectory place = logs.directory(new TopicPartition(topic.name(), partition.index())).orElse(null);
            if (place != null) {
                places.computeIfAbsent(place, d -> new ArrayList<>()).add(partition);
            } else if (partition.leaderEpoch() >= 0) { // else it was not made yet
                missing++;
            }
        }
        boolean complete = missing == 0 && logs.directories().stream().allMatch(LogDirectory::online);
        CompletableFuture.allOf(places.entrySet().stream().map(each -> start(each.getKey(), () -> partitions.remove(topic, each.getValue())))
                .toArray(CompletableFuture[]::new)).whenComplete((done, error) -> controller.removed(config.get().nodeId(), topic.id(), complete,
                        cause(error)));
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
