package org.milena.broker.controller.partition;

import static java.lang.System.Logger.Level.DEBUG;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.replication.PartitionReports;

/**
 * What is decided and brokers have still to do. Planned partitions get their first leader when all logs that were asked for with them
 * are open, and only then do clients see them. What brokers report is taken together: one transaction and one image for all that came
 * meanwhile.
 * Called on the serial executor, but for the reports.
 */
public final class PartitionChanges implements PartitionReports {

    private static final System.Logger LOG = System.getLogger(PartitionChanges.class.getName());

    private record Removed(int broker, Uuid topicId, boolean complete, Throwable failure) {
    }

    /** Partitions of one topic that are to be led. */
    private static final class Start {
        private final TopicImage planned;
        private final CompletableFuture<Void> led = new CompletableFuture<>();
        private final Map<Integer, Opened> reported = new HashMap<>();

        private Start(TopicImage planned) {
            this.planned = planned;
        }

        private Throwable failure() {
            return reported.values().stream().filter(each -> each.failure() != null).map(Opened::failure).findFirst().orElse(null);
        }
    }

    private final AdminContext context;
    private final Elections elections;
    private final Map<Uuid, Start> starts = new HashMap<>();
    private final Map<Uuid, CompletableFuture<Void>> removals = new HashMap<>();
    /** By deleted topic the brokers that have told that they have nothing of it. */
    private final Map<Uuid, Set<Integer>> freeOf = new HashMap<>();
    private final RegisteredBrokers registered;
    private IntToLongFunction bytes = broker -> 0;
    private final Queue<Opened> opened = new ConcurrentLinkedQueue<>();
    private final Queue<Removed> removed = new ConcurrentLinkedQueue<>();

    public PartitionChanges(AdminContext context, Elections elections, RegisteredBrokers registered) {
        this.context = context;
        this.elections = elections;
        this.registered = registered;
    }

    public RegisteredBrokers registered() {
        return registered;
    }

    /** @param sizes the bytes in the logs of each broker */
    public void beside(IntToLongFunction sizes) {
        bytes = sizes;
    }

    /** For the new partitions of one request. */
    public Placement placement() {
        return new Placement(context.image(), registered.all(), bytes);
    }

    /**
     * Awaits the reports on partitions that the next image plans.
     *
     * @param planned the partitions in question, and no others of their topic
     * @return completed when clients see a leader of each; when it fails nobody leads them
     */
    public CompletableFuture<Void> start(TopicImage planned) {
        Start start = new Start(planned);
        starts.put(planned.id(), start);
        return start.led;
    }

    /**
     * Takes over partitions that an earlier controller planned. No client waits for them, so a log that cannot be created is awaited again.
     *
     * @param storeFailed called when their first election failed; the metadata store may have it or not
     */
    public void resume(TopicImage planned, Consumer<RuntimeException> storeFailed) {
        Start start = new Start(planned);
        starts.put(planned.id(), start);
        start.led.whenComplete((done, error) -> {
            if (error == null || error instanceof LedUnseenException) {
                return;
            }
            if (start.failure() != null) {
                resume(planned, storeFailed);
            } else {
                storeFailed.accept(new IllegalStateException("The first leaders of topic " + planned.name() + " could not be stored", error));
            }
        });
    }

    /** The image that was to plan them could not be published. */
    public void fail(TopicImage planned, Throwable cause) {
        Start start = starts.remove(planned.id());
        if (start != null) {
            start.led.completeExceptionally(cause);
        }
    }

    /** This broker is the controller no longer: who asked for changes may ask another. */
    public void abandon(RuntimeException reason) {
        List<Start> left = List.copyOf(starts.values());
        List<CompletableFuture<Void>> gone = List.copyOf(removals.values());
        starts.clear();
        removals.clear();
        freeOf.clear();
        left.forEach(start -> start.led.completeExceptionally(new LedUnseenException(reason)));
        gone.forEach(removal -> removal.completeExceptionally(reason));
    }

    /**
     * Awaits the report on what the next image deletes.
     *
     * @return fails when logs are left, which the next start removes
     */
    public CompletableFuture<Void> remove(TopicImage deleted) {
        return removals.computeIfAbsent(deleted.id(), id -> new CompletableFuture<>());
    }

    @Override
    public void opened(List<Opened> logs) {
        opened.addAll(logs);
        submit();
    }

    @Override
    public void removed(int broker, Uuid topicId, boolean complete, Throwable failure) {
        removed.add(new Removed(broker, topicId, complete, failure));
        submit();
    }

    private void submit() {
        try {
            context.serial().execute(this::takeReports);
        } catch (RejectedExecutionException stopping) {
            // the next start finds in the database what was decided
        }
    }

    private void takeReports() {
        takeOpened();
        takeRemoved();
    }

    // ---- first leaders

    private void takeOpened() {
        List<Start> done = new ArrayList<>();
        for (Opened log = opened.poll(); log != null; log = opened.poll()) {
            Start start = starts.get(log.topicId());
            if (start != null) {
                start.reported.put(log.partition(), log);
                if (start.reported.size() == start.planned.partitions().size()) {
                    done.add(starts.remove(log.topicId()));
                }
            }
        }
        List<Start> ready = done.stream().filter(start -> start.failure() == null).toList();
        if (!ready.isEmpty()) {
            lead(ready);
        }
        done.forEach(start -> {
            if (start.failure() != null) {
                start.led.completeExceptionally(start.failure());
            }
        });
    }

    private void lead(List<Start> ready) {
        List<TopicImage> led;
        try {
            led = elections.elect(ready.stream().map(this::withInitialIsr).toList(),
                    ready.stream().flatMap(start -> start.reported.values().stream()).toList(), 1);
        } catch (RuntimeException | Error e) {
            if (ready.size() > 1) { // one of them takes no other with it
                ready.forEach(start -> lead(List.of(start)));
            } else {
                ready.get(0).led.completeExceptionally(e);
            }
            return;
        }
        try {
            publish(led);
            ready.forEach(start -> start.led.complete(null));
        } catch (RuntimeException | Error e) { // nobody else hears of it
            ready.forEach(start -> start.led.completeExceptionally(new LedUnseenException(e)));
        }
    }

    /**
     * Brokers may have failed or returned since the assignment. The first ISR includes the leader and no offline broker: that would delay writes,
     * and would count as a complete replica in later elections although it has no log.
     */
    private TopicImage withInitialIsr(Start start) {
        Set<Integer> live = context.image().brokers().stream().map(BrokerImage::id).collect(Collectors.toSet());
        return MetadataImages.withPartitions(start.planned, start.planned.partitions().stream().map(partition -> {
            Opened log = start.reported.get(partition.index());
            if (log == null || partition.leaderEpoch() >= 0) {
                return partition;
            }
            List<Integer> isr = partition.replicas().stream()
                    .filter(replica -> replica == log.broker() || live.contains(replica) && partition.isr().contains(replica)).toList();
            return new PartitionImage(partition.index(), partition.leader(), partition.leaderEpoch(), partition.replicas(), isr, partition.version());
        }).toList());
    }

    /** The store knows the leaders, but the image could not be shown to all: what was made is not to be taken back. */
    public static final class LedUnseenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private LedUnseenException(Throwable cause) {
            super(cause);
        }
    }

    private void publish(List<TopicImage> led) {
        MetadataImage image = context.image();
        Map<Uuid, TopicImage> planned = new HashMap<>(image.underway().planned());
        List<TopicImage> shown = new ArrayList<>();
        for (TopicImage topic : led) {
            planned.remove(topic.id());
            TopicImage now = image.topic(topic.id()); // its settings may have changed while the logs were made
            shown.add(now == null ? topic : MetadataImages.withPartitions(now, merge(now.partitions(), topic.partitions())));
        }
        context.cache().publish(MetadataImages.with(MetadataImages.withUnderway(image, planned, image.underway().deleted()), shown));
    }

    private static List<PartitionImage> merge(List<PartitionImage> known, List<PartitionImage> led) {
        List<PartitionImage> all = new ArrayList<>(known);
        for (PartitionImage partition : led) {
            if (partition.index() < all.size()) {
                all.set(partition.index(), partition);
            } else {
                all.add(partition);
            }
        }
        return all;
    }

    // ---- deletions

    private void takeRemoved() {
        List<Removed> done = new ArrayList<>();
        for (Removed report = removed.poll(); report != null; report = removed.poll()) {
            done.add(report);
        }
        if (done.isEmpty()) {
            return;
        }
        MetadataImage image = context.image();
        Map<Uuid, TopicImage> deleted = new HashMap<>(image.underway().deleted());
        if (deleted.keySet().removeAll(done.stream().map(Removed::topicId).toList())) { // else others have told before
            context.cache().publish(MetadataImages.withUnderway(image, image.underway().planned(), deleted));
        }
        forget(done.stream().filter(report -> report.complete && report.failure == null && isGone(report)).map(Removed::topicId).toList());
        for (Removed report : done) {
            CompletableFuture<Void> removal = removals.remove(report.topicId);
            if (removal != null && report.failure == null) {
                removal.complete(null);
            } else if (removal != null) {
                removal.completeExceptionally(report.failure);
            }
        }
    }

    /** A broker that is away learns of the deletion when it is back: until then it is remembered. */
    private boolean isGone(Removed report) {
        Set<Integer> told = freeOf.computeIfAbsent(report.topicId, id -> new HashSet<>());
        told.add(report.broker);
        return registered.all().stream().allMatch(broker -> told.contains(broker.id())) && freeOf.remove(report.topicId) != null;
    }

    /** What no directory holds any more need not be known as deleted. */
    private void forget(List<Uuid> gone) {
        if (gone.isEmpty()) {
            return;
        }
        try {
            context.store().forgetDeleted(gone);
        } catch (RuntimeException e) {
            LOG.log(DEBUG, "Deletions that are done could not be forgotten; the next start tries again", e);
        }
    }
}
