package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.cdi.Header;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.ReceivedRecord;
import org.milena.cdi.SendException;
import org.milena.cdi.Sender;

/** The test broker's own methods to send and read records. */
@MilenaTest
class SendAndAwaitTest {

    private final String topic = "topic-" + UUID.randomUUID();
    private final TestBroker broker;

    SendAndAwaitTest(TestBroker broker) {
        this.broker = broker;
    }

    @Test
    void theClassOfAValueSelectsItsFormat() {
        UUID id = UUID.randomUUID();
        List.of("Köln", new byte[] {'a'}, ByteBuffer.wrap(new byte[] {'b'}), 42L, id, DayOfWeek.MONDAY, new Order("o-1", 2))
                .forEach(value -> broker.send(topic, null, value));

        assertThat(broker.awaitValues(topic, 7, String.class))
                .containsExactly("Köln", "a", "b", "42", id.toString(), "MONDAY", "{\"id\":\"o-1\",\"quantity\":2}");
    }

    @Test
    void keysAndValuesAreReadAsTheGivenTypes() {
        UUID id = UUID.randomUUID();
        assertThat(roundTrip(id, UUID.class)).isEqualTo(id);
        assertThat(roundTrip("\"MONDAY\"", DayOfWeek.class)).isEqualTo(DayOfWeek.MONDAY);
        assertThat(roundTrip(42L, long.class)).isEqualTo(42L);
        assertThat(roundTrip("a", byte[].class)).containsExactly('a');
        assertThat(roundTrip(new Order("o-1", 2), Order.class)).isEqualTo(new Order("o-1", 2));
        assertThat(roundTrip(null, Order.class)).isNull();
    }

    private <T> T roundTrip(Object sent, Class<T> type) {
        TopicReader<T, T> reader = broker.reader(topic, type, type).skipExisting();
        broker.send(topic, sent, sent);
        ReceivedRecord<T, T> record = reader.await(1).get(0);
        assertThat(record.key()).isEqualTo(record.value());
        return record.value();
    }

    @Test
    void partitionsAreMergedByTimestampAndEachRecordIsReturnedOnce() {
        broker.createTopic(topic, 2);
        Sender<String> sender = broker.sender(topic);
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        sender.sendRecord(OutgoingRecord.of("k", "second").withPartition(0).withTimestamp(now.plusMillis(1)));
        sender.sendRecord(OutgoingRecord.of("k", "first").withPartition(1).withTimestamp(now).withHeader("source", "shop"));
        TopicReader<String, String> reader = broker.reader(topic, String.class, String.class);

        assertThat(reader.await(1)).containsExactly(new ReceivedRecord<>(topic, 1, 0, now, "k", "first", List.of(Header.of("source", "shop")), 1));
        assertThat(reader.available()).map(ReceivedRecord::value).containsExactly("second");
        assertThat(reader.available()).isEmpty();
    }

    @Test
    void aDelayOrDeliveryTimeIsWrittenAsAHeaderAndReadBack() {
        Sender<String> sender = broker.sender(topic);
        Instant time = Instant.parse("2400-01-01T00:00:00Z");
        Instant before = Instant.now();
        sender.sendAt("k", "at", time);
        sender.sendDelayed("k", "delayed", Duration.ofHours(1));
        List<ReceivedRecord<String, String>> records = broker.reader(topic, String.class, String.class).await(2);

        assertThat(records.get(0).deliveryTime()).isEqualTo(time);
        assertThat(records.get(0).header("milena.deliver-at")).isEqualTo(String.valueOf(time.toEpochMilli()));
        assertThat(records.get(1).deliveryTime()).isBetween(before.plusSeconds(3_600), Instant.now().plusSeconds(3_601));
    }

    @Test
    void manyRecordsAndLargeValuesArriveWhole() {
        broker.createTopic(topic, 1, Map.of("max.message.bytes", "4000000"));
        IntStream.range(0, 1100).forEach(number -> broker.send(topic, null, number));
        broker.send(topic, null, new byte[3_000_000]);

        assertThat(broker.awaitValues(topic, 1101, byte[].class).get(1100)).hasSize(3_000_000);
    }

    @Test
    void aRecordWhoseHeadersWouldBeTruncatedIsRefused() {
        OutgoingRecord<String> many = OutgoingRecord.of(null, "many");
        for (int i = 0; i < 101; i++) {
            many = many.withHeader("header-" + i, "x");
        }
        for (OutgoingRecord<String> record : List.of(many, OutgoingRecord.of(null, "long").withHeader("trace", "x".repeat(20_000)))) {
            TopicReader<String, String> reader = broker.reader(topic, String.class, String.class).skipExisting();
            broker.<String>sender(topic).sendRecord(record);

            assertThatThrownBy(() -> reader.await(1)).hasMessageContaining("100 or more headers, or one of 16 KiB");
        }
    }

    @Test
    void bytesThatAreNotUtf8AreNotReadAsText() {
        broker.send(topic, null, new byte[] {'K', (byte) 0xF6, 'l', 'n'});

        assertThatThrownBy(() -> broker.awaitValues(topic, 1, String.class)).hasMessageContaining("not UTF-8");
    }

    @Test
    void aTimeoutSaysWhatWasFound() {
        TopicReader<String, String> reader = broker.reader(topic, String.class, String.class);
        assertThatThrownBy(() -> reader.await(1, Duration.ZERO)).isInstanceOf(AssertionError.class).hasMessageEndingWith("does not exist.");

        broker.send(topic, "k", "only");

        assertThatThrownBy(() -> reader.await(2, Duration.ofMillis(20))).hasMessage("Expected 2 records in " + topic
                + " within 20 ms, but found 1.\n  " + topic + "-0 at offset 0: key k, value only");
    }

    @Test
    void anUnreadableRecordIsShown() {
        broker.send(topic, null, "no JSON");

        assertThatThrownBy(() -> broker.awaitValues(topic, 1, Order.class)).isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(Order.class.getName(), "offset 0", "no JSON");
    }

    @Test
    void aRefusedSendHasKafkasErrorAndThePositionsOfTheWrittenRecords() {
        broker.createTopic(topic, 1, Map.of("max.message.bytes", "200"));
        List<OutgoingRecord<String>> records = List.of(OutgoingRecord.of(null, "small"), OutgoingRecord.of(null, "x".repeat(300)));

        assertThatThrownBy(() -> broker.<String>sender(topic).sendAll(records)).isInstanceOfSatisfying(SendException.class, failure -> {
            assertThat(failure.errorCode()).isEqualTo("MESSAGE_TOO_LARGE");
            assertThat(failure.positions()).map(position -> position != null).containsExactly(true, false);
        });
    }

    @Test
    void aTopicCanBeCreatedAgainOnlyAfterItsDeletion() {
        broker.send(topic, null, "old");
        assertThatThrownBy(() -> broker.createTopic(topic, 1)).hasMessageContaining("already exists");

        broker.deleteTopic(topic);
        broker.createTopic(topic, 1);
        broker.send(topic, null, "new");

        assertThat(broker.awaitValues(topic, 1, String.class)).containsExactly("new");
    }
}
