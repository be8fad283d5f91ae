package org.milena.broker.handler.group;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.handler.DelegatingContext;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.time.BrokerClock;
import org.milena.common.retry.Backoff;

/**
 * Creates the changelog and repartition topics of Streams groups. It submits a CreateTopics request in the name of the member whose heartbeat found
 * them missing, so that the member's ACLs and quota and the audit apply as if it had sent the request itself.
 *
 * <p>A group has one attempt at a time. After a failure, its members receive the reason without a new attempt until a growing backoff has passed.
 * Thread-safe.
 */
final class InternalTopicCreation {

    /** The heartbeat's response waits for this long at most. */
    private static final int TIMEOUT_MS = 2_000;
    private static final Backoff BACKOFF = new Backoff(1_000, 30_000);
    /** A group that has made no attempt for this long is forgotten. */
    private static final long FORGET_AFTER_MS = 120_000;
    private static final int MAX_REASON_LENGTH = 1_000;

    /**
     * The latest attempt of a group.
     *
     * @param failures the consecutive ones so far
     * @param reason   why the last of them failed
     */
    private record Attempt(long notBeforeMs, int failures, Optional<String> reason) {
    }

    private final RequestProcessor processor;
    private final BrokerClock clock;
    /** By group id, the oldest attempt first. */
    private final Map<String, Attempt> attempts = new LinkedHashMap<>();

    InternalTopicCreation(RequestProcessor processor, BrokerClock clock) {
        this.processor = processor;
        this.clock = clock;
    }

    /** Completes, never exceptionally, with the reason why some topic could not be created. */
    CompletableFuture<Optional<String>> create(RequestContext heartbeat, String groupId, List<CreatableTopic> topics) {
        Attempt previous;
        synchronized (this) {
            previous = attempts.getOrDefault(groupId, new Attempt(Long.MIN_VALUE, 0, Optional.empty()));
            if (clock.monotonicMillis() < previous.notBeforeMs()) {
                return CompletableFuture.completedFuture(previous.reason());
            }
            remember(groupId, TIMEOUT_MS, previous.failures(), previous.reason());
        }
        CreateTopicsRequestData request = request(topics);
        CreateTopicsContext context = new CreateTopicsContext(heartbeat);
        heartbeat.executor().execute(() -> processor.process(context, request));
        return context.failure.thenApply(failure -> {
            Optional<String> reason = failure.map(text -> text.substring(0, Math.min(text.length(), MAX_REASON_LENGTH)));
            completed(groupId, previous.failures(), reason);
            return reason;
        });
    }

    /** Asks for as many of the topics as one request may create. Later heartbeats find the others still missing. */
    static CreateTopicsRequestData request(List<CreatableTopic> topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        long partitions = 0;
        for (CreatableTopic topic : topics) {
            partitions += topic.numPartitions();
            if (partitions > Placement.MOST_PARTITIONS && !request.topics().isEmpty()) {
                break;
            }
            request.topics().add(topic.duplicate());
        }
        return request;
    }

    private synchronized void completed(String groupId, int earlierFailures, Optional<String> reason) {
        if (reason.isEmpty()) {
            attempts.remove(groupId);
        } else {
            remember(groupId, BACKOFF.delayMs(earlierFailures), earlierFailures + 1, reason);
        }
    }

    private void remember(String groupId, long delayMs, int failures, Optional<String> reason) {
        long nowMs = clock.monotonicMillis();
        attempts.remove(groupId);
        attempts.put(groupId, new Attempt(nowMs + delayMs, failures, reason));
        for (Iterator<Attempt> oldest = attempts.values().iterator(); oldest.next().notBeforeMs() < nowMs - FORGET_AFTER_MS;) {
            oldest.remove();
        }
    }

    /** Presents the heartbeat's connection and principal as those of a CreateTopics request, and captures the result. */
    private static final class CreateTopicsContext extends DelegatingContext {

        private final CompletableFuture<Optional<String>> failure = new CompletableFuture<>();

        CreateTopicsContext(RequestContext heartbeat) {
            super(heartbeat);
        }

        @Override
        public ApiKeys apiKey() {
            return ApiKeys.CREATE_TOPICS;
        }

        @Override
        public short apiVersion() {
            return ApiKeys.CREATE_TOPICS.latestVersion();
        }

        @Override
        public void reply(ApiMessage response) {
            failure.complete(((CreateTopicsResponseData) response).topics().stream()
                    .filter(topic -> topic.errorCode() != Errors.NONE.code() && topic.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code())
                    .map(topic -> topic.name() + " (" + new ApiError(topic.errorCode(), topic.errorMessage()).messageWithFallback() + ")")
                    .findFirst());
        }

        @Override
        public void fail(Throwable error) {
            failure.complete(Optional.of(ShareGroupApis.error(error).message()));
        }

        @Override
        public void noReply() {
            failure.complete(Optional.empty());
        }
    }
}
