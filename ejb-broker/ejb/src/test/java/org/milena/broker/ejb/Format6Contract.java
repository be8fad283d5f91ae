package org.milena.broker.ejb;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.api.operation.ListQuery;
import org.milena.common.DeadLetterMarks;
import org.milena.testing.Wait;

/** What must be found in data of format 6, which release 0.5 wrote. {@link ReleasedRecoveryPointsTest} covers its recovery points. */
abstract class Format6Contract extends Format5Contract {

    Format6Contract(Fixture fixture) {
        super(fixture);
    }

    @Override
    List<String> releasedTopics() {
        return Stream.concat(super.releasedTopics().stream(), Stream.of("alarms", "parcels.DLT")).toList();
    }

    @Test
    void aSplitTransactionIsStillListed() {
        assertThat(brokers().first().access().splits().list(ADMIN, new ListQuery("", 0, 10)).entries())
                .extracting(Split::time, Split::server, Split::xid, Split::committed, Split::source, Split::records, Split::cause)
                .containsExactly(tuple(Instant.parse("2026-01-01T00:00:00Z"), "shop-1", "131077:0a0b:0c", true, "Orders.paid",
                        "orders-3 at offset 17", "FATAL: Verbindung für \"shop\" beendet"));
    }

    /** The records have the priorities 1, 9 and 4. The member takes one at a time, because a response is in the order of the offsets. */
    @Test
    void aShareGroupStillDeliversByPriority() {
        List<String> received = new ArrayList<>();
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(Map.of("bootstrap.servers", brokers().bootstrap(),
                "group.id", "urgent", "share.acquire.mode", "record_limit", "max.poll.records", 1),
                new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("alarms"));
            Wait.until("three records", () -> {
                member.poll(Duration.ofMillis(100)).forEach(record -> received.add(record.value()));
                return received.size() >= 3;
            });
        }
        assertThat(received).containsExactly("9", "4", "1");
    }

    /** An operator discarded the odd offsets. */
    @Test
    void deflatedMarksKeepTheirDeadLettersClosed() throws Exception {
        OffsetAndMetadata stored = admin().listConsumerGroupOffsets(DeadLetterMarks.group("parcels.DLT")).partitionsToOffsetAndMetadata()
                .get(PATIENCE_S, SECONDS).get(new TopicPartition("parcels.DLT", 0));
        DeadLetterMarks marks = DeadLetterMarks.of(stored.offset(), stored.metadata());

        assertThat(stored.metadata()).startsWith("deflated:");
        assertThat(LongStream.range(0, 2400).filter(marks::contains)).hasSize(1200).allMatch(offset -> offset % 2 == 1);
    }
}
