package org.milena.broker.controller.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.controller.config.UnknownSettings;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * DeleteRecords: moves log starts up, each partition on the threads of its own directory, so that a stalled disk holds up no other. Then each
 * directory puts them on disk, once, and the in-sync followers do the same.
 */
public final class RecordDeletion {

    /** A partition whose log start was moved. */
    private record Moved(PartitionLog log, DeleteRecordsPartitionResult result) {
    }

    /** A partition that has nothing before {@code start}. */
    private record Deleted(TopicPartition partition, long start, DeleteRecordsPartitionResult result) {
    }

    private final AdminContext context;

    public RecordDeletion(AdminContext context) {
        this.context = context;
    }

    public CompletableFuture<DeleteRecordsResponseData> delete(DeleteRecordsRequestData request) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        List<CompletableFuture<Void>> parts = new ArrayList<>();
        Queue<Moved> moved = new ConcurrentLinkedQueue<>();
        Queue<Deleted> deleted = new ConcurrentLinkedQueue<>();
        request.topics().forEach(topic -> {
            DeleteRecordsTopicResult results = new DeleteRecordsTopicResult().setName(topic.name());
            response.topics().add(results);
            topic.partitions().forEach(partition -> {
                DeleteRecordsPartitionResult result = new DeleteRecordsPartitionResult().setPartitionIndex(partition.partitionIndex());
                results.partitions().add(result);
                TopicPartition tp = new TopicPartition(topic.name(), partition.partitionIndex());
                parts.add(delete(tp, partition.offset(), result, moved, deleted).exceptionally(error -> {
                    fail(result, error);
                    return null;
                }));
            });
        });
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).thenCompose(done -> keep(moved))
                .thenCompose(done -> awaitFollowers(deleted, request.timeoutMs())).thenApply(done -> response);
    }

    private static void fail(DeleteRecordsPartitionResult result, Throwable error) {
        result.setLowWatermark(-1L).setErrorCode(Errors.forException(TopicChanges.cause(error)).code());
    }

    private CompletableFuture<Void> delete(TopicPartition tp, long offset, DeleteRecordsPartitionResult result, Queue<Moved> moved,
            Queue<Deleted> deleted) {
        try {
            PartitionLog log = find(tp);
            return run(log, () -> {
                long start = start(log, tp, offset);
                if (start > log.logStartOffset()) {
                    log.advanceLogStart(start);
                    moved.add(new Moved(log, result));
                }
                deleted.add(new Deleted(tp, log.logStartOffset(), result));
            });
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> keep(Queue<Moved> moved) {
        Map<LogDirectory, List<Moved>> byDirectory = moved.stream().collect(Collectors.groupingBy(each -> each.log.directory()));
        return CompletableFuture.allOf(byDirectory.entrySet().stream().map(entry ->
                run(entry.getValue().get(0).log, entry.getKey()::keepLogStarts).exceptionally(error -> {
                    entry.getValue().forEach(each -> fail(each.result, error));
                    return null;
                })).toArray(CompletableFuture[]::new));
    }

    /** As Kafka: the answer tells the least log start of all in-sync replicas, once it is where this one's is. */
    private CompletableFuture<Void> awaitFollowers(Queue<Deleted> deleted, int timeoutMs) {
        return CompletableFuture.allOf(deleted.stream().filter(each -> each.result.errorCode() == Errors.NONE.code()).map(each ->
                context.broker().awaitDeleted(each.partition, each.start, timeoutMs).thenAccept(each.result::setLowWatermark).exceptionally(error -> {
                    fail(each.result, error);
                    return null;
                })).toArray(CompletableFuture[]::new));
    }

    /** On a thread of the log's directory. */
    private static CompletableFuture<Void> run(PartitionLog log, Runnable work) {
        try {
            return CompletableFuture.runAsync(work, log.directory().executor().forPartition(log.topicPartition()));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new KafkaStorageException("The log directory is closing", e));
        }
    }

    private PartitionLog find(TopicPartition tp) {
        MetadataImage image = context.image();
        TopicImage topic = image.topic(tp.topic());
        if (topic == null || tp.partition() < 0 || tp.partition() >= topic.partitions().size()) {
            throw new UnknownTopicOrPartitionException();
        }
        if (topic.internal()) {
            throw new InvalidTopicException("Cannot delete records of internal topic " + tp.topic());
        }
        context.gate().ensureOpen();
        PartitionLog log = context.logs().log(tp).orElseThrow(() -> new NotLeaderOrFollowerException("This broker is not the leader of " + tp));
        if (log.config().held()) {
            throw new PolicyViolationException("The configs of topic " + tp.topic()
                    + " are unknown, so its records cannot be deleted until you set these configs: " + UnknownSettings.WANTED);
        }
        if (log.config().cleanupCompact() && !log.config().cleanupDelete()) {
            throw new PolicyViolationException("Records of partition can not be deleted due to the configured policy");
        }
        return log;
    }

    /** @return up to where records are to go */
    private long start(PartitionLog log, TopicPartition tp, long offset) {
        OptionalLong highWatermark = context.broker().highWatermark(tp);
        if (highWatermark.isEmpty()) {
            throw log.directory().online() ? new NotLeaderOrFollowerException("This broker does not lead " + tp)
                    : new KafkaStorageException("Partition " + tp + " is in an offline log directory");
        }
        // "All there is", but not what an undecided transaction may still need (decision 9).
        long start = offset == -1 ? Math.min(highWatermark.getAsLong(), log.firstUnstableOffset()) : offset;
        if (start < 0 || start > highWatermark.getAsLong()) {
            throw new OffsetOutOfRangeException("The offset " + offset + " for partition " + tp + " is not valid: the high watermark is "
                    + highWatermark.getAsLong());
        }
        return start;
    }
}
