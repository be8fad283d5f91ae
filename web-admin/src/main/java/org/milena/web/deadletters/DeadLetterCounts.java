package org.milena.web.deadletters;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedExecutorDefinition;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.page.Await;

/**
 * Counts open dead letters for any page: those that are not replayed, discarded, consumed from a JMS dead-letter queue, aborted or deleted. Inject
 * it, and call {@link #totals} once for each request:
 *
 * <pre>
 * DeadLetterTotals letters = counts.totals(me.caller(), me.limits());
 * letters.topics();              // each with name() and count()
 * letters.ofGroup(group).text(); // "12", "at least 100,000" or "unknown"
 * </pre>
 *
 * A viewer gets the numbers too, but may not open the lists. Each dead letter is read once, so a call every few seconds costs a few requests for
 * each topic that has records. Thread-safe.
 */
@ApplicationScoped
@ManagedExecutorDefinition(name = DeadLetterCounts.EXECUTOR_NAME, maxAsync = 8)
public class DeadLetterCounts {

    static final String EXECUTOR_NAME = "java:module/concurrent/MilenaDeadLetters";

    /** Matches the default names that Milena's resource adapter and Spring Kafka use, and the usual names for Kafka Connect, which has no default. */
    private static final Pattern DEAD_LETTER_NAME = Pattern.compile("(?i)(^|[._-])(dlt|dlq|dead[._-]?letter(s|queue)?)([._-]|$)");
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long TOTALS_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long TOPIC_WAIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @EJB
    private GroupOperations groups;

    @EJB
    private ShareGroupOperations shares;

    @EJB
    private JmsOperations jms;

    @Resource(lookup = EXECUTOR_NAME)
    private ManagedExecutorService executor;

    private LetterSources sources;
    private LetterIndexes indexes;
    private LetterTopicFinder finder;

    @PostConstruct
    void start() {
        start(new LetterSources(topics, records, groups, shares, jms), executor);
    }

    void start(LetterSources operations, Executor refreshes) {
        sources = operations;
        indexes = new LetterIndexes(operations, refreshes);
        finder = new LetterTopicFinder(operations, refreshes);
    }

    public LetterSources sources() {
        return sources;
    }

    /**
     * Returns the counts of the topics that share groups use for dead letters, and of those that are named or look like dead-letter topics. They may
     * be two seconds old. The call waits at most two seconds for new topics and two for the counts, and reports a slower topic as unknown.
     *
     * @throws OperationException if the topics cannot be listed
     */
    public DeadLetterTotals totals(Caller caller, NameLimits limits) {
        boolean isSearched = Await.until(finder.search(), System.nanoTime() + TOTALS_WAIT_NANOS).orElse(false);
        Map<String, String> configured = Await.result(sources.shares().deadLetterTopicsByGroup(LetterSources.SERVER));
        Set<String> names = Set.copyOf(configured.values());
        TopicQuery query = new TopicQuery(new ListQuery("", 0, ListQuery.MAX_SIZE), TopicQuery.Order.BYTES, /* descending */ true,
                /* internal */ false);
        NameLimits wanted = new NameLimits(topic -> names.contains(topic) || isDeadLetterTopic(topic) || finder.hasFound(topic), group -> true)
                .and(limits);
        Page<TopicOverview> found = Await.result(sources.topics().overview(caller, query, wanted));
        Map<TopicOverview, CompletableFuture<LetterSummary>> summaries = new LinkedHashMap<>();
        found.entries().forEach(finder::forgetIfRecreated);
        found.entries().stream().filter(topic -> wanted.topics().test(topic.name())).forEach(topic -> summaries.put(topic, recent(topic)));
        long deadlineNanos = System.nanoTime() + TOTALS_WAIT_NANOS;
        List<DeadLetterTotals.Topic> counted = summaries.entrySet().stream()
                .map(each -> new DeadLetterTotals.Topic(each.getKey(), indexes.await(each.getKey().name(), each.getValue(), deadlineNanos))).toList();
        return new DeadLetterTotals(counted, isSearched && found.total() <= found.entries().size(), configured, limits);
    }

    private CompletableFuture<LetterSummary> recent(TopicOverview topic) {
        if (topic.messages() == 0) {
            return CompletableFuture.completedFuture(LetterSummary.EMPTY);
        }
        indexes.setCompacted(topic.name(), topic.retention() != null && topic.retention().compact());
        return indexes.summary(topic.name(), MAX_AGE_NANOS);
    }

    /** Returns the current summary of any topic, which the caller must be {@linkplain LetterLog#requireReadable allowed to read}. */
    public LetterSummary current(LetterLog log) {
        return indexes.await(log.name(), indexes.summary(log.name(), 0), System.nanoTime() + TOPIC_WAIT_NANOS);
    }

    static boolean isDeadLetterTopic(String name) {
        return DEAD_LETTER_NAME.matcher(name).find();
    }
}
