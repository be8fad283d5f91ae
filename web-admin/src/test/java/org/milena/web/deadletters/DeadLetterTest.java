package org.milena.web.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.common.DeadLetterHeaders;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.web.deadletters.DeadLetter.Obstacle;

class DeadLetterTest {

    private static Header header(String name, String value) {
        return new Header(name, value.getBytes(StandardCharsets.UTF_8));
    }

    private static DeadLetter letter(int valueBytes, Header... headers) {
        return DeadLetter.of(0, new StoredRecord(4, Instant.EPOCH, new byte[] {1}, 1, new byte[] {2}, valueBytes, List.of(headers)), false);
    }

    @Test
    void headerNamesMatchThoseOfTheConnectorAndTheProtocol() {
        assertThat(org.milena.connector.DeadLetter.TOPIC).isEqualTo(DeadLetterHeaders.TOPIC);
        assertThat(org.milena.connector.DeadLetter.PARTITION).isEqualTo(DeadLetterHeaders.PARTITION);
        assertThat(org.milena.connector.DeadLetter.OFFSET).isEqualTo(DeadLetterHeaders.OFFSET);
        assertThat(org.milena.connector.DeadLetter.LAST_OFFSET).isEqualTo(DeadLetterHeaders.LAST_OFFSET);
        assertThat(org.milena.connector.DeadLetter.TIMESTAMP).isEqualTo(DeadLetterHeaders.TIMESTAMP);
        assertThat(org.milena.connector.DeadLetter.GROUP).isEqualTo(DeadLetterHeaders.GROUP);
        assertThat(org.milena.connector.DeadLetter.ATTEMPTS).isEqualTo(DeadLetterHeaders.ATTEMPTS);
        assertThat(org.milena.connector.DeadLetter.CAUSE).isEqualTo(DeadLetterHeaders.CAUSE);
        assertThat(org.milena.connector.DeadLetter.CAUSE_MESSAGE).isEqualTo(DeadLetterHeaders.CAUSE_MESSAGE);
        assertThat(JmsHeaders.DEAD_LETTER_TIMESTAMP).isEqualTo(DeadLetterHeaders.TIMESTAMP);
    }

    @Test
    void aRecordDeadLetteredTwiceReportsTheLastFailure() {
        DeadLetter letter = letter(1, header(DeadLetterHeaders.TOPIC, "orders"), header(DeadLetterHeaders.OFFSET, "7"),
                header(DeadLetterHeaders.CAUSE, "first"), header(DeadLetterHeaders.OFFSET, "9"), header(DeadLetterHeaders.CAUSE, "second"));
        assertThat(letter.originOffset()).isEqualTo(9);
        assertThat(letter.cause()).isEqualTo("second");
        assertThat(letter.obstacle()).isNull();
    }

    /** Returns the headers in which Spring Kafka records the original topic, partition and offset. */
    private static List<Header> springHeaders(String prefix, String topic, int partition, long offset) {
        return List.of(header(prefix + "topic", topic), new Header(prefix + "partition", ByteBuffer.allocate(4).putInt(partition).array()),
                new Header(prefix + "offset", ByteBuffer.allocate(8).putLong(offset).array()));
    }

    @Test
    void usesSpringsLastHeadersAndIgnoresItsStackTrace() {
        List<Header> headers = new ArrayList<>(springHeaders("kafka_dlt-original-", "earlier", 1, 5));
        headers.addAll(List.of(header("__TypeId__", "Order"), header("kafka_dlt-exception-fqcn", "ListenerExecutionFailedException"),
                header("kafka_dlt-exception-cause-fqcn", "IllegalStateException"), header("kafka_dlt-exception-message", "no stock"),
                header("kafka_dlt-exception-stacktrace", "x".repeat(1 << 14)), header("kafka_dlt-original-consumer-group", "shop")));
        headers.addAll(springHeaders("kafka_dlt-original-", "orders", 49, 1L << 40));
        DeadLetter letter = letter(1, headers.toArray(Header[]::new));

        assertThat(letter).extracting("topic", "origin", "originOffset", "consumer", "cause", "message")
                .containsExactly("orders", 49, 1L << 40, "shop", "IllegalStateException", "no stock");
        assertThat(letter.obstacle()).isNull();
        assertThat(letter.toReplayRecord(50).partition()).isEqualTo(49);
        assertThat(letter.toReplayRecord(50).headers()).extracting(Header::name).containsExactly("__TypeId__");
    }

    @Test
    void aReplayRemovesSpringsRetryTopicHeaders() {
        List<Header> headers = new ArrayList<>(springHeaders("kafka_original-", "orders", 2, 7));
        headers.addAll(List.of(header("kafka_exception-fqcn", "Failure"), new Header("retry_topic-attempts", new byte[] {4})));
        DeadLetter letter = letter(1, headers.toArray(Header[]::new));
        assertThat(letter).extracting("topic", "origin", "cause").containsExactly("orders", 2, "Failure");
        assertThat(letter.toReplayRecord(3).headers()).isEmpty();
    }

    @Test
    void parsesKafkaConnectHeaders() {
        DeadLetter letter = letter(1, header(DeadLetterHeaders.TOPIC, "earlier"), header("__connect.errors.topic", "orders"),
                header("__connect.errors.partition", "1000"), header("__connect.errors.offset", "42"),
                header("__connect.errors.connector.name", "s3"),
                header("__connect.errors.exception.class.name", "DataException"), new Header("__connect.errors.exception.message", null));
        assertThat(letter).extracting("topic", "origin", "originOffset", "cause", "message")
                .containsExactly("orders", 1000, 42L, "DataException", null);
        assertThat(letter.group()).isEqualTo("connect-s3");
    }

    @Test
    void aQuerysDeadLetterIsGroupedByTheStartOfItsProblem() {
        Header problem = header("milena.sql.error", "The record has 12 columns: {\"id\": 7}");
        DeadLetter letter = letter(1, header("trace", "x"), problem, header("milena.sql.topic", "orders"), header("milena.sql.partition", "2"));

        assertThat(letter).extracting("topic", "origin", "consumer").containsExactly("orders", 2, null);
        assertThat(letter.causeName()).isEqualTo("The record has N columns");
        assertThat(letter.toReplayRecord(3).headers()).extracting(Header::name).containsExactly("trace");
        assertThat(letter(1, problem)).returns(letter.causeName(), DeadLetter::causeName).returns(Obstacle.NO_ORIGIN, DeadLetter::obstacle);
        assertThat(letter(1).causeName()).isEqualTo(DeadLetter.UNKNOWN_CAUSE);
    }

    @Test
    void aDeadLetterWithOnlyKafkasHeadersNamesItsGroupButCannotBeReplayed() {
        DeadLetter letter = letter(1, header("__dlq.errors.topic", "orders"), header("__dlq.errors.group", "shop"),
                header("__dlq.errors.message", "Offset rejected by client."));

        assertThat(letter).returns("shop", DeadLetter::group).returns("Offset rejected by client", DeadLetter::causeName)
                .returns(Obstacle.NO_COPY, DeadLetter::obstacle);
    }

    @Test
    void deadLetterTopicsAreFoundByTheirNames() {
        assertThat(List.of("orders.DLT", "orders-dlt", "dlq-s3-sink", "shop.dead-letters", "a_DLQ_b")).allMatch(DeadLetterCounts::isDeadLetterTopic);
        assertThat(List.of("orders", "adlt", "dltx.events", "deadline")).noneMatch(DeadLetterCounts::isDeadLetterTopic);
    }

    @Test
    void aReplayKeepsTheHeadersOfAJmsMessageOrIsRefused() {
        List<Header> message = List.of(header("JMS_MilenaBody", "map"), header("JMSMessageID", "ID:1"), header("JMS_MilenaTypes", "n=int"),
                header("n", "7"), new Header("absent", null));
        List<Header> headers = new ArrayList<>(message);
        headers.addAll(List.of(header(DeadLetterHeaders.TOPIC, "jms--u002Forders"), header("__dlq.errors.offset", "7")));
        assertThat(letter(1, headers.toArray(Header[]::new)).toReplayRecord(1).headers()).isEqualTo(message);
        headers.add(0, header("large", "x".repeat(1 << 14)));
        assertThat(letter(1, headers.toArray(Header[]::new)).obstacle()).isEqualTo(Obstacle.TOO_LARGE);
    }

    @Test
    void aReplayRestoresTheOriginalRecord() {
        NewRecord replayed = letter(1, header("trace", "x"), header(DeadLetterHeaders.TOPIC, "orders"),
                header(DeadLetterHeaders.PARTITION, "2"), header(DeadLetterHeaders.TIMESTAMP, "1000"),
                header(DeadLetterHeaders.CAUSE, "c"), header("__dlq.errors.offset", "7")).toReplayRecord(3);
        assertThat(replayed.partition()).isEqualTo(2);
        assertThat(replayed.timestamp()).as("gets the time of the replay").isNull();
        assertThat(replayed.key()).containsExactly(1);
        assertThat(replayed.value()).containsExactly(2);
        assertThat(replayed.headers()).extracting(Header::name).containsExactly("trace", DeadLetterHeaders.TIMESTAMP);
        assertThat(letter(1, header(DeadLetterHeaders.PARTITION, "2")).toReplayRecord(2).partition())
                .as("the topic was recreated with fewer partitions").isEqualTo(-1);
    }

    @Test
    void anIncompleteDeadLetterCannotBeReplayed() {
        Header origin = header(DeadLetterHeaders.TOPIC, "orders");
        assertThat(letter(1).obstacle()).isEqualTo(Obstacle.NO_ORIGIN);
        assertThat(letter(1, origin, header(DeadLetterHeaders.LAST_OFFSET, "12")).obstacle()).isEqualTo(Obstacle.UNREADABLE);
        assertThat(letter((16 << 20) + 1, origin).obstacle()).isEqualTo(Obstacle.TOO_LARGE);
        assertThat(letter(1, origin, header("long", "x".repeat(1 << 14))).obstacle()).isEqualTo(Obstacle.TOO_LARGE);
        List<Header> many = new ArrayList<>(Collections.nCopies(99, header("h", "v")));
        many.add(0, origin);
        assertThat(letter(1, many.toArray(Header[]::new)).obstacle()).isEqualTo(Obstacle.TOO_LARGE);
    }
}
