package org.milena.broker.share;

import static org.apache.kafka.common.record.internal.RecordBatch.NO_PRODUCER_ID;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.group.share.state.DeadLetterAttempt;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.DeadLetterBatch.Format;
import org.milena.broker.share.DeadLetterBatch.Target;
import org.milena.broker.share.Run.Failure;
import org.milena.common.LogThrottle;

/**
 * Copies the archiving records of one share-partition to the group's dead-letter topic or the expiry topic, one batch at a time. Each batch is
 * stored as a {@link DeadLetterAttempt}, appended idempotently, and only then archived, so a record is copied exactly once. After a refusal the
 * records are tried singly and in turn, so that one which the topic refuses does not hold back the others.
 *
 * <p>{@link #write} runs without a lock, one call at a time. The other methods need the monitor of the share-partition.
 */
final class DeadLetterWriter {

    private static final Logger LOG = System.getLogger(DeadLetterWriter.class.getName());
    private static final int MAX_LETTERS = 500;

    /**
     * Records to copy.
     *
     * @param topic    null if they are to be discarded
     * @param repeated null unless an attempt for exactly these records may have succeeded
     */
    record Job(Failure failure, List<StateRange> ranges, String topic, DeadLetterAttempt repeated) {
    }

    /** These offsets are dealt with. */
    record Written(List<StateRange> ranges, int letters) {
    }

    /** No sequence is used for two attempts, because the topic would drop the second batch as a duplicate. */
    private record Producer(long id, int nextSequence) {
    }

    private final ShareEnvironment environment;
    private final String groupId;
    private final Partition partition;
    private final Function<DeadLetterAttempt, CompletableFuture<Void>> store;
    private final PacedCall pace = new PacedCall(20, 5_000);
    /** By topic. */
    private final Map<String, Producer> producers = new HashMap<>(0);
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(1));
    private long attempts;
    private long nextOffset;
    private int maxLetters = MAX_LETTERS;

    /** @param store makes an attempt durable, with all earlier changes */
    DeadLetterWriter(ShareEnvironment environment, String groupId, Partition partition, Function<DeadLetterAttempt, CompletableFuture<Void>> store) {
        this.environment = environment;
        this.groupId = groupId;
        this.partition = partition;
        this.store = store;
    }

    PacedCall pace() {
        return pace;
    }

    /** There must be an archiving record. */
    Job next(InFlightRecords records, String deadLetterTopic) {
        ArchivingRecords archiving = records.archiving();
        attempts = Math.max(attempts, archiving.storedAttempts());
        Function<Failure, String> topicFor = failure -> failure == Failure.EXPIRED ? records.unfinished().expiry.target() : deadLetterTopic;
        DeadLetterAttempt open = archiving.attempt();
        if (open != null) {
            Failure failure = Failure.values()[open.cause()];
            if (open.topic().equals(topicFor.apply(failure))) {
                return new Job(failure, open.ranges(), open.topic(), open);
            }
            abandon(archiving);
        }
        Run first = archiving.next(nextOffset);
        return new Job(first.failure, archiving.rangesFrom(first, maxLetters), topicFor.apply(first.failure), null);
    }

    /** Copies the first records of a job, or all of a repeated one. */
    CompletableFuture<Written> write(Job job) {
        // A record of the dead-letter topic is there already, and a copy would be delivered and fail again without end.
        if (job.topic == null || job.topic.equals(partition.topicPartition().topic())) {
            return CompletableFuture.supplyAsync(() -> new Written(job.ranges, 0), partition::executeRead);
        }
        return RemotePendingException.retry(() -> read(job), partition::executeRead, partition::online).thenCompose(letters -> {
            Written written = new Written(letters.covered(), letters.count());
            return letters.count() == 0 ? CompletableFuture.completedFuture(written) : append(job, letters).thenApply(done -> written);
        });
    }

    private CompletableFuture<Void> append(Job job, DeadLetterBatch letters) {
        CompletableFuture<DeadLetterAttempt> planned = job.repeated != null ? CompletableFuture.completedFuture(job.repeated)
                : producer(job.topic).thenApply(producer -> newAttempt(job, letters, producer));
        return planned.thenCompose(attempt -> store.apply(attempt).thenComposeAsync(stored -> environment.deadLetters()
                .produce(attempt.topic(), attempt.partition(), letters.records(attempt.producerId(), attempt.sequence())), partition::executeRead));
    }

    /** Without the metadata database there may be no new producer id. The records must not wait for it. */
    private CompletableFuture<Producer> producer(String topic) {
        Producer known = producers.get(topic);
        return known != null && known.id != NO_PRODUCER_ID && known.nextSequence < Integer.MAX_VALUE - MAX_LETTERS
                ? CompletableFuture.completedFuture(known)
                : environment.producerIds().get().handle((id, error) -> new Producer(error == null ? id : NO_PRODUCER_ID, 0));
    }

    private DeadLetterAttempt newAttempt(Job job, DeadLetterBatch letters, Producer producer) {
        producers.put(job.topic, new Producer(producer.id, producer.nextSequence + letters.count()));
        TopicImage topic = environment.metadata().get().topic(job.topic);
        int source = partition.topicPartition().partition();
        return new DeadLetterAttempt(++attempts, environment.clock().millis(), job.failure.ordinal(), letters.covered(), job.topic,
                topic == null ? source : source % topic.partitions().size(), producer.id, producer.nextSequence);
    }

    private Target target(Job job) {
        MetadataImage image = environment.metadata().get();
        TopicImage topic = image.topic(job.topic);
        BrokerConfig broker = environment.config().get();
        LogConfig config = LogConfigs.of(broker, topic == null ? Map.of() : topic.configs(), false);
        Format format;
        if (job.failure == Failure.EXPIRED) {
            format = Format.EXPIRED;
        } else if (!ShareGroupConfig.copiesDeadLetterRecords(image.groupConfigs().getOrDefault(groupId, Map.of()))) {
            format = Format.KAFKA_HEADERS_ONLY;
        } else {
            // A missing topic may exist by the time of the write, if another share-partition has had it created.
            boolean kafkaHeaders = topic == null ? broker.flag(ShareKeys.AUTO_CREATE_DEAD_LETTER_TOPICS)
                    : LogConfigs.flag(broker, topic.configs(), TopicConfig.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE_CONFIG);
            format = kafkaHeaders ? Format.COPY_WITH_KAFKA_HEADERS : Format.COPY;
        }
        return new Target(format, config.maxMessageBytes(), config.maxDecompressedMessageBytes());
    }

    private DeadLetterBatch read(Job job) {
        DeadLetterBatch letters = new DeadLetterBatch(job, groupId, partition.topicPartition(), target(job), environment.clock().millis());
        while (!letters.isComplete()) {
            try {
                readNext(letters);
            } catch (KafkaException e) {
                if (letters.count() == 0 || job.repeated != null) {
                    throw e;
                }
                break; // It is the first record of the next job.
            }
        }
        return letters;
    }

    private void readNext(DeadLetterBatch letters) {
        StateRange next = letters.nextRange();
        long logStartOffset = partition.log().logStartOffset();
        if (next.firstOffset() < logStartOffset) {
            long last = Math.min(letters.lastOffset(), logStartOffset - 1);
            LOG.log(Level.WARNING, "Offsets {0,number,#} to {1,number,#} of {2} were deleted before their dead letters for share group {3} were "
                    + "written. Increase the retention of the topic.", next.firstOffset(), last, partition.topicPartition(), groupId);
            letters.passTo(last);
            return;
        }
        LogRead read = partition.log().read(next.firstOffset(), 1, partition.highWatermark(), true);
        try {
            if (read.sizeInBytes() == 0) {
                if (next.lastOffset() >= partition.highWatermark()) {
                    throw Errors.OFFSET_NOT_AVAILABLE.exception();
                }
                letters.passTo(next.lastOffset()); // removed by compaction
            } else if (letters.admits(read.sizeInBytes())) {
                read.verify();
                letters.add(BatchScanner.readFully(read, ByteBuffer.allocate(read.sizeInBytes()), 0).flip());
            }
        } catch (IOException e) {
            throw new KafkaStorageException("Cannot read offset " + next.firstOffset() + ": " + e.getMessage(), e);
        } finally {
            read.release();
        }
    }

    /** Applies the result of {@link #write}. */
    void completed(InFlightRecords records, Job job, Written written, Throwable error) {
        if (error != null) {
            failed(records, job, Errors.maybeUnwrapException(error));
            return;
        }
        if (job.repeated != null && job.repeated.producerId() == NO_PRODUCER_ID) {
            warnOfDuplicates(job.repeated, "the metadata database was not available for a producer id");
        } else if (job.repeated != null
                && environment.clock().millis() - job.repeated.timeMs() > environment.config().get().intValue("producer.id.expiration.ms")) {
            warnOfDuplicates(job.repeated, "it was longer ago than producer.id.expiration.ms");
        }
        records.archiving().written(written.ranges, job.failure == Failure.EXPIRED ? 0 : written.letters);
        nextOffset = written.ranges.get(written.ranges.size() - 1).lastOffset() + 1;
        maxLetters = Math.min(MAX_LETTERS, maxLetters * 2);
        pace.succeeded();
    }

    private void failed(InFlightRecords records, Job job, Throwable cause) {
        long nowMs = environment.clock().monotonicMillis();
        long first = job.ranges.get(0).firstOffset();
        boolean isMissing = job.topic == null || environment.metadata().get().topic(job.topic) == null;
        boolean isRefused = cause instanceof ApiException && !(cause instanceof RetriableException || cause instanceof UnknownServerException);
        if (records.archiving().attempt() == null || isMissing || isRefused) {
            if (job.repeated != null && !isMissing) {
                warnOfDuplicates(job.repeated, "the topic has refused the repetition: " + cause.getMessage());
            }
            abandon(records.archiving());
            nextOffset = maxLetters == 1 ? first + 1 : first;
            maxLetters = 1;
        }
        if (pace.backOff(nowMs) >= 5 && warnings.tryAcquire(nowMs)) {
            boolean expired = job.failure == Failure.EXPIRED;
            String remedy = expired ? "Check the topic that " + JmsKeys.EXPIRY_TOPIC + " names, or remove that topic config to discard them."
                    : "Check the topic that " + ShareKeys.DEAD_LETTER_TOPIC + " names, or remove that group config to discard them.";
            LOG.log(Level.WARNING, "Cannot write the {0} for offset {1} of {2} in share group {3}: {4}. {5} record(s) keep their locks until this "
                    + "succeeds. {6}", expired ? "expired record" : "dead letter", Long.toString(first), partition.topicPartition(), groupId,
                    cause.getMessage(), records.count(RecordState.ARCHIVING),
                    cause instanceof RemoteReadException ? "Check the bucket of tiered storage." : remedy);
        }
    }

    /** The topic may or may not have the attempt's sequences, so the next one needs another producer id. */
    private void abandon(ArchivingRecords archiving) {
        if (archiving.attempt() != null) {
            producers.remove(archiving.attempt().topic());
            archiving.setAttempt(null);
        }
    }

    private void warnOfDuplicates(DeadLetterAttempt attempt, String reason) {
        LOG.log(Level.WARNING, "Topic {0} may get the records of share group {1} between offsets {2,number,#} and {3,number,#} of {4} twice. "
                + "The outcome of their first write is unknown, and {5}", attempt.topic(), groupId, attempt.ranges().get(0).firstOffset(),
                attempt.lastOffset(), partition.topicPartition(), reason);
    }
}
