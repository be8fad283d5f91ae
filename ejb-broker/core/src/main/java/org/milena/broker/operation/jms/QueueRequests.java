package org.milena.broker.operation.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.JmsOperations.Definition;
import org.milena.broker.api.operation.JmsOperations.Destination;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupLag;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.group.ShareLoads;
import org.milena.broker.operation.group.ShareLoads.Reports;
import org.milena.broker.operation.overview.Overviews;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;

/**
 * Implements {@link QueueOverviews}. JMS queues and subscriptions come from the metadata, so they are listed even while their coordinator is
 * unavailable. Only the queues on the requested page are counted. Thread-safe.
 */
public final class QueueRequests implements QueueOverviews {

    private static final Comparator<Entry> BY_NAME = Comparator.comparing(Entry::name).thenComparing(Entry::id);

    /**
     * A queue before it is counted.
     *
     * @param destination the topic of a JMS queue or subscription; null for a plain share group
     * @param clientId    of a subscription; otherwise null
     */
    private record Entry(String id, String name, Kind kind, Destination destination, String clientId) {
    }

    /** What a coordinator reports of a share group. */
    private record Found(int members, List<Progress> partitions) {

        static final Found NO_GROUP = new Found(0, List.of());
    }

    private final RequestRouter router;
    private final JmsRequests jms;
    private final Overviews overviews;
    private final ShareLoads loads;

    public QueueRequests(RequestRouter router, JmsRequests jms, Overviews overviews, ShareLoads loads) {
        this.router = router;
        this.jms = jms;
        this.overviews = overviews;
        this.loads = loads;
    }

    @Override
    public CompletionStage<Page<Queue>> list(Caller caller, ListQuery query, Kind kind, Order order, boolean descending) {
        return Failures.wrap("Queues can't be listed", () -> {
            NameLimits limits = router.limits(caller);
            return overviews.offsets().thenCompose(offsets -> {
                DestinationIndex index = jms.index();
                Map<String, GroupLag> groups = offsets.groups().stream()
                        .filter(group -> group.type() == Group.Type.SHARE && limits.groups().test(group.groupId()))
                        .collect(Collectors.toMap(GroupLag::groupId, group -> group, (first, second) -> first));
                Comparator<Entry> key = switch (order) {
                    case NAME -> BY_NAME;
                    case MESSAGES -> Comparator.comparingLong(entry -> cachedTotal(entry, groups.get(entry.id), limits, offsets, index.image()));
                    case CONSUMERS -> Comparator.comparingInt(entry -> groups.containsKey(entry.id) ? groups.get(entry.id).members() : 0);
                };
                List<Entry> matching = ids(index, limits, groups.keySet()).map(id -> entry(index, limits, id))
                        .filter(entry -> kind == null || entry.kind == kind).filter(entry -> matches(query, entry, groups.get(entry.id), limits))
                        .sorted((descending ? key.reversed() : key).thenComparing(BY_NAME)).toList();
                return count(index.image(), limits, matching.stream().skip(query.from()).limit(query.size()).toList())
                        .thenApply(queues -> new Page<>(queues, matching.size()));
            });
        });
    }

    @Override
    public CompletionStage<Queue> describe(Caller caller, String id) {
        return Failures.wrap("Queue " + id + " can't be described", () -> {
            NameLimits limits = router.limits(caller);
            DestinationIndex index = jms.index();
            return count(index.image(), limits, List.of(entry(index, limits, id))).thenApply(queues -> queues.get(0));
        });
    }

    private static Stream<String> ids(DestinationIndex index, NameLimits limits, Set<String> shareGroups) {
        MetadataImage image = index.image();
        Set<String> deadLetterTopics = image.groupConfigs().keySet().stream().filter(limits.groups())
                .map(group -> JmsRequests.groupConfig(image, group, ShareGroupOperations.DEAD_LETTER_TOPIC)).collect(Collectors.toSet());
        List<Destination> visible = index.destinations().stream().filter(each -> limits.topics().test(each.topic())).toList();
        Stream<String> queues = visible.stream().filter(Destination::queue).map(Destination::topic)
                .filter(topic -> !deadLetterTopics.contains(topic) || JmsRequests.isSetUp(image, image.topic(topic)));
        Stream<String> subscriptions =
                visible.stream().flatMap(each -> index.subscriptionsOf(each.topic()).stream()).map(Definition::group).filter(limits.groups());
        return Stream.of(shareGroups.stream(), queues, subscriptions).flatMap(ids -> ids).distinct();
    }

    private static Entry entry(DestinationIndex index, NameLimits limits, String id) {
        Destination queue = index.destination(id);
        if (queue != null && queue.queue() && limits.topics().test(id)) {
            return new Entry(id, queue.name(), Kind.JMS_QUEUE, queue, null);
        }
        Definition subscription = index.subscription(id);
        if (subscription != null && limits.groups().test(id) && limits.topics().test(subscription.topic().topic())) {
            return new Entry(id, subscription.name(), Kind.JMS_SUBSCRIPTION, subscription.topic(), subscription.clientId());
        }
        return new Entry(id, id, Kind.SHARE_GROUP, null, null);
    }

    /** @param group null if no coordinator has reported it */
    private static boolean matches(ListQuery query, Entry entry, GroupLag group, NameLimits limits) {
        if (entry.destination != null) {
            return JmsRequests.matches(query, entry.name, entry.id, entry.clientId, entry.destination.name(), entry.destination.topic());
        }
        return JmsRequests.matches(query, entry.id) || group != null
                && group.lagByTopic().keySet().stream().filter(limits.topics()).anyMatch(topic -> JmsRequests.matches(query, topic));
    }

    /** @param group null if no coordinator has reported it */
    private static long cachedTotal(Entry entry, GroupLag group, NameLimits limits, Overviews.Offsets offsets, MetadataImage image) {
        if (group != null) {
            return group.lagByTopic().entrySet().stream().filter(each -> limits.topics().test(each.getKey())).mapToLong(Map.Entry::getValue).sum();
        }
        return entry.kind == Kind.JMS_QUEUE ? offsets.inLog().applyAsLong(image.topic(entry.id)) : -1;
    }

    private CompletableFuture<List<Queue>> count(MetadataImage image, NameLimits limits, List<Entry> entries) {
        if (entries.isEmpty()) {
            return completedFuture(List.of());
        }
        CountingReads reads = jms.newReads();
        CompletableFuture<Reports> reports =
                reads.orElse(loads.collect(entries.stream().map(Entry::id).collect(Collectors.toSet())), Reports.MISSING);
        return FutureUtils.mapAll(entries, entry -> queue(entry, limits, new QueueCounter(reads, reports, image, entry.id)));
    }

    private static CompletableFuture<Queue> queue(Entry entry, NameLimits limits, QueueCounter counter) {
        List<String> destination = entry.destination == null ? List.of() : List.of(entry.destination.topic());
        boolean isVisible = limits.groups().test(entry.id);
        boolean expectsGroup = entry.kind != Kind.JMS_QUEUE || JmsRequests.isSetUp(counter.image(), counter.image().topic(entry.id));
        Queue unknown = new Queue(entry.id, entry.name, entry.kind, destination, isVisible && expectsGroup, -1, Messages.UNKNOWN);
        if (!isVisible) {
            return completedFuture(unknown);
        }
        return counter.reads().orElse(find(counter.reads().sources().groups(), entry.id), null).thenCompose(found -> {
            if (found == null) {
                return completedFuture(unknown);
            }
            List<Progress> partitions = found.partitions.stream().filter(each -> limits.topics().test(each.topic())).toList();
            TopicImage topic = entry.destination == null ? null : counter.image().topic(entry.destination.topic());
            List<String> topics = topic == null ? partitions.stream().map(Progress::topic).distinct().toList() : destination;
            return (topic == null ? counter.ofShareGroup(partitions) : counter.ofDestination(topic, partitions)).thenApply(messages ->
                    new Queue(entry.id, entry.name, entry.kind, topics, found != Found.NO_GROUP, found.members, messages));
        });
    }

    private static CompletionStage<Found> find(GroupOperations groups, String id) {
        return groups.describe(CountingReads.SERVER, id).<Found>thenCompose(group -> !group.type().equals(ShareGroupOperations.TYPE)
                        ? completedFuture(Found.NO_GROUP)
                        : groups.progressOfAllPartitions(CountingReads.SERVER, id).thenApply(all -> new Found(group.members().size(), all)))
                .exceptionallyCompose(error -> isNotFound(error) ? completedFuture(Found.NO_GROUP) : CompletableFuture.failedFuture(error));
    }

    private static boolean isNotFound(Throwable error) {
        return Errors.maybeUnwrapException(error) instanceof OperationException failed && failed.error().equals(Errors.GROUP_ID_NOT_FOUND.name());
    }
}
