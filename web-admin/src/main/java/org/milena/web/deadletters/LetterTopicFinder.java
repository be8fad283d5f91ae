package org.milena.web.deadletters;

import static org.milena.web.deadletters.LetterSources.SERVER;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.milena.broker.api.operation.JmsOperations.Destination;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.Range;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.web.page.Await;

/**
 * Finds the dead-letter topics to which beans, connectors and queries have given any name, by the headers of their latest record. No broker knows
 * those names. A topic is examined when it first has records. If it changes, it is examined again after a minute for each record that it had, and
 * at the latest after a day. It works only on request. Thread-safe.
 */
final class LetterTopicFinder {

    private static final System.Logger LOG = System.getLogger(LetterTopicFinder.class.getName());
    private static final long VALID_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Some of them may be transaction markers. */
    private static final int SAMPLED_OFFSETS = 4;

    /** @param messages the topic's size at the time; -1 if it could not be read */
    private record Verdict(String topicId, long messages, boolean hasDeadLetters, long expiryNanos) {
    }

    private final LetterSources sources;
    private final Executor executor;
    private final Map<String, Verdict> verdicts = new ConcurrentHashMap<>();
    private CompletableFuture<Boolean> search = CompletableFuture.completedFuture(true);

    LetterTopicFinder(LetterSources sources, Executor executor) {
        this.sources = sources;
        this.executor = executor;
    }

    boolean hasFound(String topic) {
        Verdict verdict = verdicts.get(topic);
        return verdict != null && verdict.hasDeadLetters;
    }

    /** Forgets what was found in an earlier topic with the same name. */
    void forgetIfRecreated(TopicOverview topic) {
        verdicts.computeIfPresent(topic.name(), (name, verdict) -> verdict.topicId.equals(topic.id()) ? verdict : null);
    }

    /** Examines the topics that are due, unless that is under way. The result is false if one could not be examined. */
    synchronized CompletableFuture<Boolean> search() {
        if (search.isDone()) {
            search = CompletableFuture.supplyAsync(this::examineDueTopics, executor).exceptionally(unlisted -> false);
        }
        return search;
    }

    private boolean examineDueTopics() {
        long startNanos = System.nanoTime();
        NameLimits due = new NameLimits(topic -> isDue(verdicts.get(topic), startNanos), group -> true);
        List<TopicOverview> topics;
        do {
            topics = list(due, ListQuery.MAX_SIZE, /* descending */ true).stream().filter(topic -> topic.messages() > 0).toList();
            topics.forEach(topic -> verdicts.put(topic.name(), examine(topic)));
        } while (topics.size() == ListQuery.MAX_SIZE);
        verdicts.values().removeIf(verdict -> verdict.expiryNanos - startNanos < -VALID_NANOS);
        // The size of a topic with an unavailable partition is -1.
        List<TopicOverview> smallestNew = list(new NameLimits(topic -> !verdicts.containsKey(topic), group -> true), 1, /* descending */ false);
        return smallestNew.stream().allMatch(topic -> topic.messages() >= 0)
                && verdicts.values().stream().noneMatch(verdict -> verdict.messages < 0 && !isDue(verdict, startNanos));
    }

    private List<TopicOverview> list(NameLimits limits, int size, boolean descending) {
        return Await.result(sources.topics().overview(SERVER, new TopicQuery(new ListQuery("", 0, size), TopicQuery.Order.MESSAGES, descending,
                /* internal */ false, /* unhealthy */ false, TopicQuery.Owner.APPLICATIONS), limits)).entries();
    }

    private static boolean isDue(Verdict verdict, long nowNanos) {
        return verdict == null || verdict.expiryNanos - nowNanos < 0;
    }

    private Verdict examine(TopicOverview topic) {
        long validNanos = Math.min(VALID_NANOS, TimeUnit.MINUTES.toNanos(topic.messages()));
        Verdict last = verdicts.get(topic.name());
        try {
            boolean isUnchanged = last != null && last.topicId.equals(topic.id()) && last.messages == topic.messages();
            return new Verdict(topic.id(), topic.messages(), isUnchanged ? last.hasDeadLetters : hasDeadLetters(topic),
                    System.nanoTime() + validNanos);
        } catch (OperationException e) {
            LOG.log(Level.DEBUG, () -> "The topic " + topic.name() + " is examined for dead letters later: " + e.getMessage());
            return new Verdict(topic.id(), -1, hasFound(topic.name()), System.nanoTime() + RETRY_NANOS);
        }
    }

    /** A JMS queue may hold dead letters that an operator has moved there. The broker knows which queues are dead-letter queues. */
    private boolean hasDeadLetters(TopicOverview topic) {
        if (sources.jms().destination(SERVER, topic.name()).filter(Destination::queue).isPresent()) {
            return false;
        }
        List<StoredRecord> sample = latestRecords(topic);
        return !sample.isEmpty() && isDeadLetter(sample.get(sample.size() - 1), topic.name());
    }

    /** Those of the first partition that has any. */
    private List<StoredRecord> latestRecords(TopicOverview topic) {
        List<StoredRecord> records = new ArrayList<>();
        List<Integer> partitions = IntStream.range(0, topic.partitions()).boxed().toList();
        for (Map.Entry<Integer, CompletionStage<Range>> range : sources.records().ranges(SERVER, topic.name(), partitions).entrySet()) {
            Offsets offsets = Await.result(range.getValue()).offsets();
            if (records.isEmpty() && offsets.first() < offsets.end()) {
                records.addAll(Await.result(sources.records().read(SERVER, new RecordQuery(topic.name(), range.getKey(),
                        Math.max(offsets.first(), offsets.end() - SAMPLED_OFFSETS), SAMPLED_OFFSETS, /* committed */ false))).records());
            }
        }
        return records;
    }

    /** Spring's retry topics have the headers of its dead letters, whose topics it names with {@code -dlt}. */
    private static boolean isDeadLetter(StoredRecord record, String topic) {
        DeadLetter letter = DeadLetter.of(0, record, /* closed */ false);
        return letter.format() == DeadLetterFormat.SQL
                || letter.format() != DeadLetterFormat.SPRING_RETRY && letter.topic() != null && !letter.topic().equals(topic);
    }
}
