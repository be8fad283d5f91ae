package org.milena.web.deadletters;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.common.DeadLetterHeaders;
import org.milena.records.content.Content;
import org.milena.records.content.PlainText;

/**
 * A record of a dead-letter topic. Information that is missing from the record's headers is null or -1. To "replay" a dead letter is to produce it to
 * its original topic again. The format {@link DeadLetterFormat#CONNECTOR} is that of Milena's Jakarta Connectors resource adapter, not Kafka Connect.
 *
 * @param partition the partition of the dead-letter topic
 * @param format    the framework that wrote the dead letter, which determines the names of its headers
 * @param topic     the original topic
 * @param origin    the original partition, in which the record had the offset {@code originOffset}
 * @param consumer  the consumer group that failed; for Kafka Connect, the name of the connector
 * @param attempts  the number of deliveries; 0 if the record could not be deserialized
 * @param cause     the class of the last exception
 * @param message   the message of that exception
 * @param closed    whether it was replayed or discarded, or consumed from a JMS dead-letter queue
 */
public record DeadLetter(int partition, StoredRecord record, DeadLetterFormat format, String topic, int origin, long originOffset, String consumer,
                         long attempts, String cause, String message, boolean closed) {

    /** The {@link #causeName} of a dead letter whose headers say nothing about the failure. */
    public static final String UNKNOWN_CAUSE = "unknown";
    private static final int MAX_CAUSE_LENGTH = 200;
    /** Where a message begins to quote the record. */
    private static final Pattern DETAILS = Pattern.compile("[:\"'`(\\n]|\\.$");
    private static final Pattern SUBSCRIPTION = Pattern.compile("[^:]+:jms-(durable|shared)(:[^:]+)?");
    /** Addresses a record to one JMS subscription. */
    private static final String ONLY_GROUP = "JMS_MilenaOnlyGroup";
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Why the console cannot replay a dead letter. */
    public enum Obstacle {
        /** No header names the original topic. */
        NO_ORIGIN,
        /** The dead letter lacks the record, or the record's headers. */
        NO_COPY,
        /** The dead letter represents a record batch that cannot be read. */
        UNREADABLE,
        /** The record is too large for the console to read completely. */
        TOO_LARGE
    }

    static DeadLetter of(int partition, StoredRecord record, boolean closed) {
        List<Header> headers = record.headers();
        DeadLetterFormat format = DeadLetterFormat.of(headers);
        return new DeadLetter(partition, record, format, format.topic(headers), format.partition(headers), format.offset(headers),
                format.consumer(headers), format.attempts(headers), format.exception(headers), format.message(headers), closed);
    }

    /** Returns the original {@code topic-partition} for display, or the dead letter's own topic and partition if the original topic is unknown. */
    public String place(String deadLetterTopic) {
        return topic == null || topic.isEmpty() ? deadLetterTopic + "-" + partition : origin < 0 ? topic : topic + "-" + origin;
    }

    /** The exception's class without its package; "" if it is unknown. */
    public String exceptionName() {
        return cause == null ? "" : cause.substring(cause.lastIndexOf('.') + 1);
    }

    /** What dead letters are grouped by: the exception's class, or else the start of the message, without its numbers. */
    public String causeName() {
        String name = cause;
        if (name == null || name.isBlank()) {
            name = message == null ? "" : NUMBER.matcher(DETAILS.split(message, 2)[0]).replaceAll("N");
        }
        return name.isBlank() ? UNKNOWN_CAUSE : PlainText.escapeInvisible(PlainText.abbreviate(name.strip(), MAX_CAUSE_LENGTH, false));
    }

    /** The size of the record, as far as it is known. */
    long bytes() {
        long headerBytes = record.headers().stream().mapToLong(header -> header.name().length() + Math.max(0, Content.of(header).size())).sum();
        return headerBytes + Math.max(0, record.keyBytes()) + Math.max(0, record.valueBytes());
    }

    /** Returns the consumer group that failed. For a Kafka Connect sink connector, this is the group id that it uses by default. */
    public String group() {
        return format == DeadLetterFormat.CONNECT && consumer != null ? "connect-" + consumer : consumer;
    }

    /**
     * Returns why the dead letter cannot be replayed, or null if it can. A truncated header with a stack trace is no obstacle, because a replay
     * removes the headers that the framework added.
     */
    public Obstacle obstacle() {
        if (topic == null || topic.isEmpty()) {
            return Obstacle.NO_ORIGIN;
        }
        if (format == DeadLetterFormat.SHARE_GROUP) {
            return Obstacle.NO_COPY;
        }
        if (adapterHeader(DeadLetterHeaders.LAST_OFFSET) != null) {
            return Obstacle.UNREADABLE;
        }
        // The values of the framework's headers must not count as truncated, so they are emptied. The headers themselves stay in the list, because
        // a list that has reached the maximum number of headers counts as truncated too.
        List<Header> headers = record.headers().stream().map(header -> format.owns(header) ? new Header(header.name(), new byte[0]) : header)
                .toList();
        boolean tooLarge = Math.max(record.keyBytes(), record.valueBytes()) > RecordQuery.MAX_LARGE_FIELD_BYTES
                || Content.hasTruncatedHeaders(new StoredRecord(record.offset(), record.timestamp(), null, -1, null, -1, headers));
        return tooLarge ? Obstacle.TOO_LARGE : null;
    }

    /** Whether a group, which may be null, is that of a JMS subscription. No other subscription gets its replays. */
    static boolean isSubscription(String group) {
        return group != null && SUBSCRIPTION.matcher(group).matches();
    }

    /** Whether only the beginning of the key or value was read. */
    boolean truncated() {
        return Content.ofKey(record).isTruncated() || Content.ofValue(record).isTruncated();
    }

    /** Returns a header that the resource adapter wrote; null if it is missing or the dead letter has another format. */
    private String adapterHeader(String name) {
        return format == DeadLetterFormat.CONNECTOR ? DeadLetterFormat.text(record.headers(), List.of(name)) : null;
    }

    /**
     * Returns the original record for a replay. The record gets the time of the replay as its timestamp, because with the old timestamp retention
     * could delete it unread. For a dead letter from the resource adapter, the old timestamp is preserved in the header
     * {@value DeadLetterHeaders#TIMESTAMP}.
     *
     * @param partitions the partition count of the original topic; if the original partition no longer exists, the partitioner chooses by key
     */
    NewRecord toReplayRecord(int partitions) {
        List<Header> headers = new ArrayList<>(record.headers());
        headers.removeIf(header -> format.owns(header) || header.name().equals(ONLY_GROUP));
        if (format == DeadLetterFormat.CONNECTOR && isSubscription(consumer)) {
            headers.add(new Header(ONLY_GROUP, consumer.getBytes(StandardCharsets.UTF_8)));
        }
        String time = adapterHeader(DeadLetterHeaders.TIMESTAMP);
        if (time != null) {
            headers.add(new Header(DeadLetterHeaders.TIMESTAMP, time.getBytes(StandardCharsets.UTF_8)));
        }
        return new NewRecord(origin < partitions ? origin : -1, null, record.key(), record.value(), headers);
    }
}
