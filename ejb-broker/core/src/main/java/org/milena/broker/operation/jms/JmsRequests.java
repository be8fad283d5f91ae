package org.milena.broker.operation.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.authorizer.AclAuthorizer;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupLag;
import org.milena.broker.jms.SizeLimits;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.group.ShareStatistics;
import org.milena.broker.operation.overview.Overviews;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.protocol.jms.JmsNames;

/** Implements {@link JmsOperations}. The index of the destinations is built on first use after each change of the metadata. Thread-safe. */
public final class JmsRequests implements JmsOperations {

    /** What one page is computed from. */
    private record Figures(DestinationIndex index, NameLimits limits, Map<String, GroupLag> shareGroups, BacklogCounter counter) {
    }

    private final RequestRouter router;
    private final Overviews overviews;
    private final ShareStatistics statistics;
    private final TopicOperations topics;
    private final CountingReads.Sources sources;
    private final AclAuthorizer authorizer;
    private final LongFunction<CompletableFuture<Void>> delay;
    private final Supplier<BrokerConfig> config;
    private volatile DestinationIndex latest;

    /** @param delay returns a future that completes after the given number of milliseconds */
    public JmsRequests(RequestRouter router, Overviews overviews, ShareStatistics statistics, TopicOperations topics, GroupOperations groups,
                       ShareGroupOperations shares, RecordOperations records, AclAuthorizer authorizer, LongFunction<CompletableFuture<Void>> delay,
                       Supplier<BrokerConfig> config) {
        this.config = config;
        this.router = router;
        this.overviews = overviews;
        this.statistics = statistics;
        this.topics = topics;
        this.sources = new CountingReads.Sources(groups, shares, records);
        this.authorizer = authorizer;
        this.delay = delay;
    }

    /** Not synchronized: concurrent callers may each build an index, and either is valid. */
    DestinationIndex index() {
        MetadataImage image = router.image();
        DestinationIndex index = latest;
        if (index == null || index.image() != image) {
            index = new DestinationIndex(image);
            latest = index;
        }
        return index;
    }

    @Override
    public CompletionStage<Page<Queue>> queues(Caller caller, ListQuery query) {
        return Failures.wrap("JMS queues can't be listed", () -> {
            DestinationIndex index = index();
            NameLimits limits = router.limits(caller);
            Page<Destination> page = page(index, limits, query, each -> each.queue() && matches(query, each.name(), each.topic()));
            return figures(index, limits, page.entries().stream().map(Destination::topic))
                    .thenCompose(figures -> FutureUtils.mapAll(page.entries(), queue -> queue(figures, queue)))
                    .thenApply(queues -> new Page<>(queues, page.total()));
        });
    }

    @Override
    public CompletionStage<Page<Topic>> topics(Caller caller, ListQuery query) {
        return Failures.wrap("JMS topics can't be listed", () -> {
            DestinationIndex index = index();
            NameLimits limits = router.limits(caller);
            Page<Destination> page = page(index, limits, query, each -> !each.queue() && (matches(query, each.name(), each.topic())
                    || subscriptions(index, limits, each).anyMatch(subscription -> matches(query, subscription.name(), subscription.clientId()))));
            return figures(index, limits, page.entries().stream().flatMap(topic -> subscriptions(index, limits, topic)).map(Definition::group))
                    .thenCompose(figures -> FutureUtils.mapAll(page.entries(), topic -> FutureUtils
                            .mapAll(subscriptions(index, limits, topic).toList(), each -> subscription(figures, visiblePart(caller, each)))
                            .thenApply(subscriptions -> new Topic(topic, subscriptions))))
                    .thenApply(found -> new Page<>(found, page.total()));
        });
    }

    private static Page<Destination> page(DestinationIndex index, NameLimits limits, ListQuery query, Predicate<Destination> wanted) {
        List<Destination> all = index.destinations().stream().filter(wanted).filter(each -> limits.topics().test(each.topic())).toList();
        return new Page<>(all.stream().skip(query.from()).limit(query.size()).toList(), all.size());
    }

    /** @param names may contain null */
    static boolean matches(ListQuery query, String... names) {
        String search = query.search().toLowerCase(Locale.ROOT);
        return search.isEmpty() || Stream.of(names).filter(Objects::nonNull).anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(search));
    }

    private static Stream<Definition> subscriptions(DestinationIndex index, NameLimits limits, Destination topic) {
        return index.subscriptionsOf(topic.topic()).stream().filter(each -> limits.groups().test(each.group()));
    }

    private CompletableFuture<Figures> figures(DestinationIndex index, NameLimits limits, Stream<String> groups) {
        Set<String> wanted = groups.collect(Collectors.toSet());
        return overviews.offsets().thenCombine(statistics.loads(wanted), (offsets, loads) -> new Figures(index, limits,
                offsets.groups().stream().filter(group -> group.type() == Group.Type.SHARE)
                        .collect(Collectors.toMap(GroupLag::groupId, group -> group, (first, second) -> first)),
                new BacklogCounter(newReads(), offsets.inLog(), loads)));
    }

    /** Starts the budget of one page. */
    CountingReads newReads() {
        return new CountingReads(sources, delay.apply(CountingReads.TIMEOUT_MS));
    }

    private static CompletableFuture<Queue> queue(Figures figures, Destination queue) {
        MetadataImage image = figures.index.image();
        TopicImage topic = image.topic(queue.topic());
        if (!figures.limits.groups().test(topic.name())) {
            return completedFuture(new Queue(queue, null, Backlog.UNKNOWN, -1, null, Backlog.UNKNOWN));
        }
        GroupLag group = figures.shareGroups.get(topic.name());
        boolean hasGroup = group != null || isSetUp(image, topic);
        int consumers = group != null ? group.members() : hasGroup ? -1 : 0;
        TopicImage deadLetters = image.topic(groupConfig(image, topic.name(), ShareGroupOperations.DEAD_LETTER_TOPIC));
        boolean visible = deadLetters != null && figures.limits.topics().test(deadLetters.name());
        CompletableFuture<Backlog> failed = visible ? backlog(figures, deadLetters)
                : completedFuture(deadLetters == null ? Backlog.EMPTY : Backlog.UNKNOWN);
        return backlog(figures, topic).thenCombine(failed, (backlog, letters) ->
                new Queue(queue, hasGroup ? topic.name() : null, backlog, consumers, visible ? deadLetters.name() : null, letters));
    }

    /** The backlog of a queue, or of a dead-letter topic that need not be one. */
    private static CompletableFuture<Backlog> backlog(Figures figures, TopicImage topic) {
        GroupLag group = figures.shareGroups.get(topic.name());
        if (!figures.limits.groups().test(topic.name()) || group == null && isSetUp(figures.index.image(), topic)) {
            return completedFuture(Backlog.UNKNOWN);
        }
        return group == null ? figures.counter.withoutGroup(topic) : figures.counter.of(topic, group);
    }

    /** Whether the queue has a group, although its coordinator may not have reported it. */
    static boolean isSetUp(MetadataImage image, TopicImage topic) {
        return topic.id().toString().equals(groupConfig(image, topic.name(), JmsKeys.QUEUE_TOPIC_ID));
    }

    static String groupConfig(MetadataImage image, String group, String name) {
        return image.groupConfigs().getOrDefault(group, Map.of()).getOrDefault(name, "").trim();
    }

    private static CompletableFuture<Subscription> subscription(Figures figures, Definition definition) {
        GroupLag group = figures.shareGroups.get(definition.group());
        return group == null ? completedFuture(new Subscription(definition, Backlog.UNKNOWN, -1))
                : figures.counter.of(figures.index.image().topic(definition.topic().topic()), group)
                        .thenApply(backlog -> new Subscription(definition, backlog, group.members()));
    }

    /** The selector is a config of the group. */
    private Definition visiblePart(Caller caller, Definition all) {
        return all.selector() == null || authorizer.wouldAllow(Principal.of(caller), Operation.DESCRIBE_CONFIGS, Resource.group(all.group())) ? all
                : new Definition(all.group(), all.name(), all.clientId(), all.durable(), all.shared(), all.topic(), null, true, all.noLocal());
    }

    @Override
    public boolean hasDestinations(Caller caller) {
        List<Destination> all = index().destinations();
        return !all.isEmpty() && all.stream().map(Destination::topic).anyMatch(router.limits(caller).topics());
    }

    @Override
    public Optional<Destination> destination(Caller caller, String topic) {
        return Optional.ofNullable(index().destination(topic)).filter(found -> router.limits(caller).topics().test(topic));
    }

    @Override
    public Optional<Destination> queueOfGroup(Caller caller, String group) {
        return destination(caller, group).filter(found -> found.queue() && router.limits(caller).groups().test(group));
    }

    @Override
    public Optional<Definition> subscriptionOfGroup(Caller caller, String group) {
        return Optional.ofNullable(index().subscription(group)).filter(found -> {
            NameLimits limits = router.limits(caller);
            return limits.groups().test(group) && limits.topics().test(found.topic().topic());
        }).map(found -> visiblePart(caller, found));
    }

    @Override
    public String withJmsNames(String text) {
        return DisplayNames.in(text);
    }

    @Override
    public String topicOf(String name) {
        return DisplayNames.topicOf(name);
    }

    @Override
    public CompletionStage<Destination> create(Caller caller, boolean queue, NewTopic topic) {
        String kind = queue ? "queue" : "topic";
        return Failures.wrap("JMS " + kind + " " + topic.name() + " can't be created", () -> {
            Map<String, String> configs = SizeLimits.withDefault(config.get(), topic.settings());
            if (!configs.computeIfAbsent(DESTINATION_CONFIG, key -> kind).equals(kind)) {
                throw new InvalidConfigurationException(DESTINATION_CONFIG + " must be " + kind + ", or omitted");
            }
            configs.putIfAbsent(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
            int partitions = topic.partitions() == -1 ? 1 : topic.partitions();
            return completedFuture(new NewTopic(JmsNames.topic(queue, topic.name()), partitions, topic.replicationFactor(), configs));
        }).thenCompose(mapped -> topics.create(caller, mapped).thenApply(created -> new Destination(topic.name(), mapped.name(), queue)));
    }
}
