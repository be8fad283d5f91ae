package org.milena.broker.handler.offsets;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.OffsetNotAvailableException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessCheck;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.log.DownloadWait;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/**
 * ListOffsets: earliest, latest (last stable offset for read_committed), by timestamp, and the special timestamps -3 (largest
 * timestamp, KIP-734), -4 (earliest local, KIP-405), -5 (latest tiered, KIP-1005) and -6 (earliest pending upload, KIP-1023). A lookup
 * that needs the bucket of tiered storage waits for it within a timeout (KIP-1075).
 */
public final class ListOffsetsHandler implements RequestHandler<ListOffsetsRequestData> {

    private static final short FIRST_WITH_EPOCH = 4;
    private static final short KNOWS_NOT_AVAILABLE = 5;
    /** A follower that hangs must not hold up the request's other partitions for long. */
    private static final long CONFIRMATION_TIMEOUT_MS = 2_000;
    private static final Logger LOG = System.getLogger(ListOffsetsHandler.class.getName());

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final TimestampedOffset NOT_FOUND = new TimestampedOffset(-1, -1, -1);

    /** Special timestamps and the version that brought them; any other negative one means nothing. */
    private static final Map<Long, Short> FIRST_WITH = Map.of(LATEST, (short) 0, EARLIEST, (short) 0, MAX_TIMESTAMP, (short) 7,
            EARLIEST_LOCAL, (short) 8, LATEST_TIERED, (short) 9, EARLIEST_PENDING_UPLOAD, (short) 11);

    private final ReplicaManager replicas;
    private final LongSupplier remoteTimeoutMs;

    /** @param remoteTimeoutMs {@code remote.list.offsets.request.timeout.ms} */
    public ListOffsetsHandler(ReplicaManager replicas, LongSupplier remoteTimeoutMs) {
        this.replicas = replicas;
        this.remoteTimeoutMs = remoteTimeoutMs;
    }

    public Api<ListOffsetsRequestData, ListOffsetsResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.LIST_OFFSETS),
                Routing.leader(ListOffsetsHandler::firstPartition),
                AccessRule.of(ListOffsetsHandler::authorize),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    private static TopicPartition firstPartition(ListOffsetsRequestData request) {
        var topic = request.topics().get(0);
        return new TopicPartition(topic.name(), topic.partitions().get(0).partitionIndex());
    }

    private static void authorize(ListOffsetsRequestData request, AccessCheck<ListOffsetsResponseData> check) {
        check.retainTopics(Operation.DESCRIBE, request.topics(), ListOffsetsTopic::name, (response, topic, denial) -> response.topics().add(
                new ListOffsetsTopicResponse().setName(topic.name()).setPartitions(topic.partitions().stream().map(partition ->
                        new ListOffsetsPartitionResponse().setPartitionIndex(partition.partitionIndex()).setErrorCode(denial.error().code()))
                        .toList())));
    }

    @Override
    public void handle(RequestContext context, ListOffsetsRequestData request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        AtomicInteger pending = new AtomicInteger(1);
        DownloadWait downloads = new DownloadWait(context::schedule, request.timeoutMs() > 0 ? request.timeoutMs() : remoteTimeoutMs.getAsLong());
        Runnable done = () -> {
            if (pending.decrementAndGet() == 0) {
                downloads.close();
                if (context.apiVersion() < FIRST_WITH_EPOCH) {
                    withoutEpochs(response);
                }
                context.reply(response);
            }
        };
        Set<TopicPartition> duplicates = duplicates(request);
        Set<TopicPartition> refused = new HashSet<>();
        for (ListOffsetsTopic topic : request.topics()) {
            ListOffsetsTopicResponse answers = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(answers);
            for (ListOffsetsPartition wanted : topic.partitions()) {
                ListOffsetsPartitionResponse answer = new ListOffsetsPartitionResponse().setPartitionIndex(wanted.partitionIndex());
                TopicPartition tp = new TopicPartition(topic.name(), wanted.partitionIndex());
                if (!duplicates.contains(tp)) {
                    answers.partitions().add(answer);
                    pending.incrementAndGet();
                    lookUp(context, topic.name(), wanted, request.isolationLevel() == 1, downloads).whenComplete((found, error) -> {
                        if (error == null) {
                            answer.setTimestamp(found.timestamp()).setOffset(found.offset()).setLeaderEpoch(found.leaderEpoch());
                        } else {
                            answer.setErrorCode(code(context.apiVersion(), tp, wanted.timestamp(), Errors.maybeUnwrapException(error)));
                        }
                        done.run();
                    });
                } else if (refused.add(tp)) {
                    answers.partitions().add(answer.setErrorCode(Errors.INVALID_REQUEST.code()));
                }
            }
        }
        done.run();
    }

    /** Older clients (librdkafka 2.0 asks in version 2) have no field for it. */
    private static void withoutEpochs(ListOffsetsResponseData response) {
        response.topics().forEach(topic -> topic.partitions().forEach(p -> p.setLeaderEpoch(-1)));
    }

    private static Set<TopicPartition> duplicates(ListOffsetsRequestData request) {
        Set<TopicPartition> seen = new HashSet<>();
        Set<TopicPartition> twice = new HashSet<>();
        request.topics().forEach(t -> t.partitions().forEach(p -> {
            TopicPartition tp = new TopicPartition(t.name(), p.partitionIndex());
            if (!seen.add(tp)) {
                twice.add(tp);
            }
        }));
        return twice;
    }

    private CompletableFuture<TimestampedOffset> lookUp(RequestContext context, String topic, ListOffsetsPartition wanted, boolean readCommitted,
                                                        DownloadWait downloads) {
        long timestamp = wanted.timestamp();
        if (timestamp < 0 && context.apiVersion() < FIRST_WITH.getOrDefault(timestamp, Short.MAX_VALUE)) {
            return CompletableFuture.failedFuture(Errors.UNSUPPORTED_VERSION.exception());
        }
        try {
            Partition partition = replicas.partition(topic, wanted.partitionIndex());
            partition.checkLeaderEpoch(wanted.currentLeaderEpoch());
            if (timestamp == LATEST) {
                ensureKnown(partition);
                TimestampedOffset end = new TimestampedOffset(-1, end(partition, readCommitted), partition.leaderEpoch());
                return confirmLeadership(context, partition).thenApply(done -> end);
            }
            if (timestamp == EARLIEST || timestamp == EARLIEST_LOCAL) {
                PartitionLog log = partition.log();
                return CompletableFuture.completedFuture(at(partition, timestamp == EARLIEST ? log.logStartOffset() : log.localStartOffset()));
            }
            if (timestamp == LATEST_TIERED || timestamp == EARLIEST_PENDING_UPLOAD) {
                return downloads.run(() -> tieredOffset(partition, timestamp, readCommitted), Runnable::run);
            }
            return downloads.run(() -> search(partition, timestamp, readCommitted), partition::execute)
                    .thenCombine(confirmLeadership(context, partition), (found, done) -> found);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A leader that has been replaced would hide records that its successor has acknowledged from a client that reads up to the end. */
    private static CompletableFuture<Void> confirmLeadership(RequestContext context, Partition partition) {
        CompletableFuture<Void> confirmed = partition.confirmLeadership();
        if (!confirmed.isDone()) {
            context.schedule(CONFIRMATION_TIMEOUT_MS, () -> confirmed.completeExceptionally(Errors.NOT_LEADER_OR_FOLLOWER.exception()));
        }
        return confirmed;
    }

    private static long end(Partition partition, boolean readCommitted) {
        return readCommitted ? partition.lastStableOffset() : partition.highWatermark();
    }

    /** A new leader may not know yet what was committed before it: an end that it told now could be less than what clients have seen (KIP-207). */
    private static void ensureKnown(Partition partition) {
        if (!partition.knowsCommitted()) {
            throw new OffsetNotAvailableException("The high watermark of " + partition.topicPartition() + " is not known yet after a leader change");
        }
    }

    private static short code(short version, TopicPartition partition, long timestamp, Throwable error) {
        if (!(error instanceof ApiException)) { // e.g. a codec whose native library can't be loaded
            LOG.log(Level.ERROR, "ListOffsets for " + partition + " at timestamp " + timestamp + " failed", error);
            return Errors.UNKNOWN_SERVER_ERROR.code();
        }
        boolean isUnknown = error instanceof OffsetNotAvailableException && version < KNOWS_NOT_AVAILABLE;
        return (isUnknown ? Errors.LEADER_NOT_AVAILABLE : Errors.forException(error)).code();
    }

    /** An offset with the epoch of the record there; at the log's end, with that of the next record. */
    private static TimestampedOffset at(Partition partition, long offset) {
        OptionalInt known = partition.log().epochForOffset(offset);
        return new TimestampedOffset(-1, offset, known.orElse(offset < partition.log().logEndOffset() ? -1 : partition.leaderEpoch()));
    }

    /** As in Kafka, the last tiered offset stays when the log start offset passes it, and an offset that cannot be fetched yet is not reported. */
    private static TimestampedOffset tieredOffset(Partition partition, long timestamp, boolean readCommitted) {
        PartitionLog log = partition.log();
        if (!log.config().remote().isEnabled()) {
            return NOT_FOUND;
        }
        long remoteEnd = log.remoteEndOffset();
        long offset = timestamp == LATEST_TIERED ? remoteEnd - 1 : Math.max(remoteEnd, log.logStartOffset());
        if (offset >= end(partition, readCommitted)) {
            ensureKnown(partition);
            return NOT_FOUND;
        }
        return offset < 0 || remoteEnd < 0 && log.localStartOffset() > offset ? NOT_FOUND : at(partition, offset);
    }

    private static TimestampedOffset search(Partition partition, long timestamp, boolean readCommitted) {
        PartitionLog log = partition.log();
        long bound = end(partition, readCommitted);
        Optional<TimestampedOffset> found = timestamp == MAX_TIMESTAMP ? log.offsetOfMaxTimestamp(bound) : log.offsetForTimestamp(timestamp, bound);
        if (found.isEmpty()) {
            ensureKnown(partition);
        }
        return found.orElse(NOT_FOUND);
    }
}
