package org.milena.web.deadletters;

import static org.milena.common.DeadLetterHeaders.CONNECT_PREFIX;
import static org.milena.common.DeadLetterHeaders.SHARE_GROUP_PREFIX;
import static org.milena.common.DeadLetterHeaders.SQL_PREFIX;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.common.DeadLetterHeaders;

/**
 * The headers in which a framework records where a dead letter came from and why it failed. A record that has failed repeatedly may repeat them,
 * even in several formats. The last ones describe the latest failure, and only those are used.
 */
public enum DeadLetterFormat {

    /** Milena's connector; numbers are decimal text. */
    CONNECTOR(DeadLetterHeaders.PREFIX, List.of(DeadLetterHeaders.CAUSE), List.of(DeadLetterHeaders.CAUSE_MESSAGE), DeadLetterHeaders.GROUP),
    /** Spring Kafka's {@code DeadLetterPublishingRecoverer}; numbers are big-endian. The exception's cause, if any, follows its wrapper. */
    SPRING("kafka_dlt-original-", List.of("kafka_dlt-exception-fqcn", "kafka_dlt-key-exception-fqcn", "kafka_dlt-exception-cause-fqcn"),
            List.of("kafka_dlt-exception-message", "kafka_dlt-key-exception-message"), "kafka_dlt-original-consumer-group"),
    /** Spring Kafka's non-blocking retries ({@code @RetryableTopic}), which name the topic before the retry topics. */
    SPRING_RETRY("kafka_original-", List.of("kafka_exception-fqcn", "kafka_key-exception-fqcn", "kafka_exception-cause-fqcn"),
            List.of("kafka_exception-message", "kafka_key-exception-message"), "kafka_dlt-original-consumer-group"),
    /** Kafka Connect with {@code errors.deadletterqueue.context.headers.enable}; numbers are decimal text. */
    CONNECT(CONNECT_PREFIX, List.of(CONNECT_PREFIX + "exception.class.name"), List.of(CONNECT_PREFIX + "exception.message"),
            CONNECT_PREFIX + "connector.name"),
    /** A persistent SQL query, which names neither itself nor an exception. A row that has no source record has only the problem. */
    SQL(SQL_PREFIX, List.of(), List.of(SQL_PREFIX + "error"), null),
    /** A share group with only Kafka's headers (KIP-1191), which are written without the record or without its own headers. */
    SHARE_GROUP(SHARE_GROUP_PREFIX, List.of(), List.of(SHARE_GROUP_PREFIX + "message"), SHARE_GROUP_PREFIX + "group");

    /** With its {@code retry_topic-} headers, a replayed record would have no attempts left. */
    private static final List<String> SPRING_PREFIXES = List.of("kafka_dlt-", "kafka_original-", "kafka_exception-", "kafka_key-exception-",
            "retry_topic-");

    private final String originPrefix;
    private final List<String> exceptionNames;
    private final List<String> messageNames;
    private final String consumerName;

    DeadLetterFormat(String originPrefix, List<String> exceptionNames, List<String> messageNames, String consumerName) {
        this.originPrefix = originPrefix;
        this.exceptionNames = exceptionNames;
        this.messageNames = messageNames;
        this.consumerName = consumerName;
    }

    /** The format of the last header that names an original topic or a query's problem; the connector's if there is none. */
    static DeadLetterFormat of(List<Header> headers) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            for (DeadLetterFormat format : values()) {
                String name = headers.get(i).name();
                if (name.equals(format.originPrefix + "topic") || (format == SQL && format.messageNames.contains(name))) {
                    return format;
                }
            }
        }
        return CONNECTOR;
    }

    String topic(List<Header> headers) {
        return text(headers, List.of(originPrefix + "topic"));
    }

    int partition(List<Header> headers) {
        long partition = number(headers, originPrefix + "partition", Integer.BYTES);
        return partition > Integer.MAX_VALUE ? -1 : (int) partition;
    }

    long offset(List<Header> headers) {
        return number(headers, originPrefix + "offset", Long.BYTES);
    }

    /** The consumer group; for Kafka Connect, the connector. */
    String consumer(List<Header> headers) {
        return consumerName == null ? null : text(headers, List.of(consumerName));
    }

    long attempts(List<Header> headers) {
        return this == CONNECTOR ? number(headers, DeadLetterHeaders.ATTEMPTS, Long.BYTES) : -1;
    }

    String exception(List<Header> headers) {
        return text(headers, exceptionNames);
    }

    String message(List<Header> headers) {
        return text(headers, messageNames);
    }

    /** Whether the framework added the header, so that a replay removes it. */
    boolean owns(Header header) {
        if (this == CONNECTOR && header.name().startsWith(SHARE_GROUP_PREFIX)) {
            return true;
        }
        return isSpring() ? SPRING_PREFIXES.stream().anyMatch(header.name()::startsWith) : header.name().startsWith(originPrefix);
    }

    private boolean isSpring() {
        return this == SPRING || this == SPRING_RETRY;
    }

    /** -1 if the header is missing or malformed. */
    private long number(List<Header> headers, String name, int binaryLength) {
        if (!isSpring()) {
            String digits = text(headers, List.of(name));
            return digits != null && digits.matches("\\d{1,18}") ? Long.parseLong(digits) : -1;
        }
        byte[] value = last(headers, List.of(name));
        if (value == null || value.length != binaryLength) {
            return -1;
        }
        return Math.max(-1, binaryLength == Integer.BYTES ? ByteBuffer.wrap(value).getInt() : ByteBuffer.wrap(value).getLong());
    }

    /** The last header with one of the names; null if there is none. */
    static String text(List<Header> headers, List<String> names) {
        byte[] value = last(headers, names);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    private static byte[] last(List<Header> headers, List<String> names) {
        return headers.stream().filter(header -> names.contains(header.name())).reduce((first, second) -> second).map(Header::value).orElse(null);
    }
}
