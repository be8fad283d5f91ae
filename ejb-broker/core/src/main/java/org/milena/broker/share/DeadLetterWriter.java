package org.milena.broker.share;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.DeadLetterBatch.Format;
import org.milena.broker.share.DeadLetterBatch.Target;

/**
 * Copies the archiving records of one share-partition to the group's dead-letter topic or the expiry topic, one batch at a time. A record is
 * archived only after its dead letter is committed, so a crash can duplicate a dead letter but not lose one. After a failure the records are tried
 * singly and in turn, so that one which the topic refuses does not hold back the others.
 *
 * <p>{@link #write} runs without a lock, one call at a time. The other methods need the monitor of the share-partition.
 */
final class DeadLetterWriter {

    private static final Logger LOG = System.getLogger(DeadLetterWriter.class.getName());
    private static final int MAX_LETTERS = 500;
    private static final long WARNING_INTERVAL_MS = 60_000;

    /** The offsets up to {@code lastOffset} are dealt with. */
    record Written(long lastOffset, int letters) {
    }

    private final ShareEnvironment environment;
    private final String groupId;
    private final Partition partition;
    private final PacedCall pace = new PacedCall(20, 5_000);
    private long nextOffset;
    private long nextWarningMs = Long.MIN_VALUE;
    private volatile int maxLetters = MAX_LETTERS;

    DeadLetterWriter(ShareEnvironment environment, String groupId, Partition partition) {
        this.environment = environment;
        this.groupId = groupId;
        this.partition = partition;
    }

    PacedCall pace() {
        return pace;
    }

    /** Where to look for the next archiving records. */
    long nextOffset() {
        return nextOffset;
    }

    /**
     * Writes the dead letters of the first records of a run.
     *
     * @param topic null if the group no longer has a dead-letter topic
     */
    CompletableFuture<Written> write(Run run, String topic) {
        // A record of the dead-letter topic is there already, and a copy would be delivered and fail again without end.
        if (topic == null || topic.equals(partition.topicPartition().topic())) {
            return CompletableFuture.supplyAsync(() -> new Written(run.last, 0), partition::executeRead);
        }
        return RemotePendingException.retry(() -> read(run, target(run, topic)), partition::executeRead, partition::online).thenCompose(letters -> {
            Written written = new Written(letters.lastOffset(), letters.count());
            return letters.count() == 0 ? CompletableFuture.completedFuture(written)
                    : environment.deadLetters().produce(topic, partition.topicPartition().partition(), letters.records()).thenApply(done -> written);
        });
    }

    private Target target(Run run, String name) {
        MetadataImage image = environment.metadata().get();
        TopicImage topic = image.topic(name);
        BrokerConfig broker = environment.config().get();
        int maxDecompressedBytes = LogConfigs.of(broker, topic == null ? Map.of() : topic.configs(), false).maxDecompressedMessageBytes();
        if (run.failure == Run.Failure.EXPIRED) {
            return new Target(Format.EXPIRED, maxDecompressedBytes);
        }
        if (!ShareGroupConfig.copiesDeadLetterRecords(image.groupConfigs().getOrDefault(groupId, Map.of()))) {
            return new Target(Format.KAFKA_HEADERS_ONLY, maxDecompressedBytes);
        }
        // A missing topic may exist by the time of the write, if another share-partition has had it created.
        boolean kafkaHeaders = topic == null ? broker.flag(ShareKeys.AUTO_CREATE_DEAD_LETTER_TOPICS)
                : LogConfigs.flag(broker, topic.configs(), TopicConfig.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE_CONFIG);
        return new Target(kafkaHeaders ? Format.COPY_WITH_KAFKA_HEADERS : Format.COPY, maxDecompressedBytes);
    }

    private DeadLetterBatch read(Run run, Target target) {
        long logStartOffset = partition.log().logStartOffset();
        if (run.first < logStartOffset) {
            long last = Math.min(run.last, logStartOffset - 1);
            LOG.log(Level.WARNING, "Offsets {0} to {1} of {2} were deleted before their dead letters for share group {3} were written. "
                    + "Increase the retention of the topic.", Long.toString(run.first), Long.toString(last), partition.topicPartition(), groupId);
            return new DeadLetterBatch(MemoryRecords.EMPTY, 0, last);
        }
        LogRead read = partition.log().read(run.first, 1, partition.highWatermark(), true);
        try {
            if (read.sizeInBytes() == 0) {
                if (run.last >= partition.highWatermark()) {
                    throw Errors.OFFSET_NOT_AVAILABLE.exception();
                }
                return new DeadLetterBatch(MemoryRecords.EMPTY, 0, run.last); // removed by compaction
            }
            ByteBuffer batch = BatchScanner.readFully(read, ByteBuffer.allocate(read.sizeInBytes()), 0).flip();
            return DeadLetterBatch.of(batch, run, maxLetters, groupId, partition.topicPartition(), target, environment.clock().millis());
        } catch (IOException e) {
            throw new KafkaStorageException("Cannot read offset " + run.first + ": " + e.getMessage(), e);
        } finally {
            read.release();
        }
    }

    /** Applies the result of {@link #write}. */
    void completed(InFlightRecords records, Run run, Written written, Throwable error) {
        if (error == null) {
            records.archived(run.first, written.lastOffset(), run.failure == Run.Failure.EXPIRED ? 0 : written.letters());
            nextOffset = written.lastOffset() + 1;
            maxLetters = Math.min(MAX_LETTERS, maxLetters * 2);
            pace.succeeded();
            return;
        }
        long nowMs = environment.clock().monotonicMillis();
        nextOffset = maxLetters == 1 ? run.first + 1 : run.first;
        maxLetters = 1;
        if (pace.backOff(nowMs) >= 5 && nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            Throwable cause = Errors.maybeUnwrapException(error);
            boolean expired = run.failure == Run.Failure.EXPIRED;
            String remedy = expired ? "Check the topic that " + JmsKeys.EXPIRY_TOPIC + " names, or remove that topic config to discard them."
                    : "Check the topic that " + ShareKeys.DEAD_LETTER_TOPIC + " names, or remove that group config to discard them.";
            LOG.log(Level.WARNING, "Cannot write the {0} for offset {1} of {2} in share group {3}: {4}. {5} record(s) keep their locks until this "
                    + "succeeds. {6}", expired ? "expired record" : "dead letter", Long.toString(run.first), partition.topicPartition(), groupId,
                    cause.getMessage(), records.count(RecordState.ARCHIVING),
                    cause instanceof RemoteReadException ? "Check the bucket of tiered storage." : remedy);
        }
    }
}
