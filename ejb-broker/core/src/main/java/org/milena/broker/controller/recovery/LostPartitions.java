package org.milena.broker.controller.recovery;

import static java.lang.System.Logger.Level.WARNING;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.partition.Reconciliations;
import org.milena.broker.controller.topic.TopicChanges;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;

/**
 * Partitions that the metadata knows and no log directory holds: a disk is not mounted, a directory is missing in {@code log.dirs}, or
 * their records are gone for good. Only an operator knows which. They have no leader until an unclean election begins them anew,
 * empty; an empty log made by ourselves would hide the full one, and take over its offsets.
 */
public final class LostPartitions {

    /** What an operator is told to do. */
    public static final String ADVICE = "check that all disks are mounted and that log.dirs lists every directory. "
            + "If the records are permanently lost, run kafka-leader-election --election-type unclean to recreate a partition with an empty log";

    private static final System.Logger LOG = System.getLogger(LostPartitions.class.getName());

    private final AdminContext context;
    private final TopicChanges changes;
    private final PendingPartitions partitions;

    public LostPartitions(AdminContext context, TopicChanges changes, PendingPartitions partitions) {
        this.context = context;
        this.changes = changes;
        this.partitions = partitions;
    }

    /** In the order of the topics' names. */
    public static List<TopicPartition> in(MetadataImage image, LogManager logs) {
        return in(image, logs, partition -> true);
    }

    /** Only those that {@code expected} accepts: a member of a cluster is not expected to hold every partition. */
    public static List<TopicPartition> in(MetadataImage image, LogManager logs, Predicate<PartitionImage> expected) {
        return image.topicsByName().values().stream()
                .flatMap(topic -> in(topic, logs).stream().filter(expected).map(p -> new TopicPartition(topic.name(), p.index())))
                .sorted((a, b) -> a.topic().equals(b.topic()) ? Integer.compare(a.partition(), b.partition()) : a.topic().compareTo(b.topic()))
                .toList();
    }

    private static List<PartitionImage> in(TopicImage topic, LogManager logs) {
        return topic.partitions().stream().filter(p -> p.leader() < 0
                && logs.directory(new TopicPartition(topic.name(), p.index())).isEmpty()).toList();
    }

    /** Also those with an empty log, which an attempt leaves behind if it cannot store their leader. */
    private List<PartitionImage> withoutRecords(TopicImage topic) {
        return topic.partitions().stream().filter(p -> p.leader() < 0 && hasNoRecords(new TopicPartition(topic.name(), p.index()))).toList();
    }

    private boolean hasNoRecords(TopicPartition partition) {
        return context.logs().directory(partition).isEmpty() || context.logs().log(partition).filter(log -> log.logEndOffset() == 0).isPresent();
    }

    /**
     * Begins those that are asked for anew, under the epoch that nobody has led them in. Nothing is lost for good while a directory is
     * offline: then none.
     *
     * @return those that have a leader now
     */
    public CompletableFuture<Set<TopicPartition>> beginAnew(Collection<TopicImage> topics, Predicate<TopicPartition> asked) {
        Set<TopicPartition> begun = ConcurrentHashMap.newKeySet();
        if (!context.allOnline()) {
            return CompletableFuture.completedFuture(begun);
        }
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (TopicImage topic : topics) {
            if (withoutRecords(topic).stream().anyMatch(p -> asked.test(new TopicPartition(topic.name(), p.index())))) {
                all.add(changes.run(topic.name(), () -> beginAnew(topic.id(), asked, begun)).exceptionally(error -> {
                    LOG.log(WARNING, "Lost partitions of topic " + topic.name() + " could not be recreated", TopicChanges.cause(error));
                    return null;
                }));
            }
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).thenApply(done -> begun);
    }

    private CompletableFuture<Void> beginAnew(Uuid id, Predicate<TopicPartition> asked, Set<TopicPartition> begun) {
        TopicImage topic = context.image().topic(id);
        if (topic == null) {
            return CompletableFuture.completedFuture(null);
        }
        Set<Integer> wanted = withoutRecords(topic).stream().map(PartitionImage::index)
                .filter(index -> asked.test(new TopicPartition(topic.name(), index))).collect(Collectors.toSet());
        if (wanted.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // Before the empty logs exist: after a crash, the next start would take them for the partitions' own.
        TopicImage marked = new Reconciliations(context, true).change(topic,
                p -> wanted.contains(p.index()) ? p.reconciliation().dueIn(topic.configs()) : p.reconciliation());
        TopicImage lost = MetadataImages.withPartitions(marked, marked.partitions().stream().filter(p -> wanted.contains(p.index())).toList());
        CompletableFuture<Void> led = partitions.awaitLeaders(lost);
        context.broker().recreateLostLogs(lost);
        return led.thenAccept(shown -> {
            List<Integer> indexes = lost.partitions().stream().map(PartitionImage::index).toList();
            LOG.log(WARNING, "Partitions {0} of topic {1} were recreated with empty logs at the request of an operator, "
                    + "because no log directory held their records",
                    indexes, topic.name());
            indexes.forEach(index -> begun.add(new TopicPartition(topic.name(), index)));
        });
    }
}
