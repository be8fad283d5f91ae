package org.milena.web.topics;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;

/**
 * The lag of groups on the topics of one page, as the group pages show it: a partition in which only transaction markers and aborted records remain
 * counts as 0. That takes a request per group, so only groups with a lag are requested, each once. A group keeps the lag of the topic's overview if
 * its response fails or is late, so an unavailable broker does not block the page.
 */
final class GroupLags {

    static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_GROUPS = 100;

    private final Function<String, CompletionStage<List<Progress>>> progress;
    private final long deadlineNanos;
    private final Map<String, CompletionStage<List<Progress>>> requests = new HashMap<>();

    /** @param timeout for all requests together */
    GroupLags(Function<String, CompletionStage<List<Progress>>> progress, Duration timeout) {
        this.progress = progress;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    /** All groups of a topic, the largest lag first. */
    List<Reader> all(TopicOverview topic) {
        topic.readers().forEach(this::request);
        return topic.readers().stream().map(reader -> corrected(topic, reader)).sorted(Comparator.comparingLong(Reader::lag).reversed()).toList();
    }

    /** The group with the largest lag, by topic name. A topic without groups has no entry. */
    Map<String, Reader> largest(List<TopicOverview> topics) {
        topics.forEach(topic -> topic.readers().stream().findFirst().ifPresent(this::request));
        Map<String, Reader> largest = new HashMap<>();
        for (TopicOverview topic : topics) {
            for (Reader reader : topic.readers()) {
                Reader known = largest.get(topic.name());
                if (known == null || reader.lag() > known.lag()) {
                    largest.merge(topic.name(), corrected(topic, reader), (first, next) -> next.lag() > first.lag() ? next : first);
                }
            }
        }
        return largest;
    }

    /** Null if the group has no lag or the page has reached its limit of requests. */
    private CompletionStage<List<Progress>> request(Reader reader) {
        if (reader.lag() <= 0) {
            return null;
        }
        return requests.size() < MAX_GROUPS ? requests.computeIfAbsent(reader.group(), progress) : requests.get(reader.group());
    }

    private Reader corrected(TopicOverview topic, Reader reader) {
        List<Long> lags = await(request(reader)).stream().filter(each -> each.topic().equals(topic.name())).map(Progress::lag).toList();
        return lags.isEmpty() || lags.contains(-1L) ? reader
                : new Reader(reader.group(), lags.stream().mapToLong(Long::longValue).sum(), reader.complete());
    }

    private List<Progress> await(CompletionStage<List<Progress>> request) {
        try {
            return request == null ? List.of() : request.toCompletableFuture().get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
