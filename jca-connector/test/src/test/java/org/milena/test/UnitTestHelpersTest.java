package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.milena.cdi.Header;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.ReceivedRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.SendException;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordHeader;

/** {@link RecordingSender} and {@link RecordBuilder}. */
class UnitTestHelpersTest {

    private final RecordingSender<String> sender = new RecordingSender<>("orders");
    private final SendException failure = new SendException("The broker is unavailable");

    @Test
    void aValueThatARealSenderRefusesIsNotRecorded() {
        RecordingSender<Object> objects = new RecordingSender<>();

        assertThatThrownBy(() -> objects.send(List.of(Locale.ROOT))).isInstanceOf(SendException.class).hasMessageContaining("no mapping");
        assertThat(objects.records()).isEmpty();
    }

    @Test
    void theSenderRecordsInOrderAndCountsOffsetsByPartition() {
        OutgoingRecord<String> placed = OutgoingRecord.of("k", "b").withHeader("source", "shop").withPartition(2).withTimestamp(Instant.EPOCH);

        sender.send("a");
        List<RecordPosition> positions = sender.sendAll(List.of(placed, OutgoingRecord.<String>of("k", null)));

        assertThat(sender.values()).containsExactly("a", "b", null);
        assertThat(sender.records().get(1)).isEqualTo(placed);
        assertThat(positions.get(0)).isEqualTo(new RecordPosition("orders", 2, 0, Instant.EPOCH));
        assertThat(positions.get(1).offset()).isEqualTo(1);
    }

    @Test
    void theSenderFailsOnce() {
        sender.failNext(failure);

        assertThatThrownBy(() -> sender.send("a")).isSameAs(failure);
        sender.send("b");

        assertThat(sender.values()).containsExactly("b");
    }

    @Test
    void theSenderFailsUntilItIsReset() {
        sender.send("a");
        sender.failAlways(failure);

        assertThatThrownBy(() -> sender.send("b")).isSameAs(failure);
        assertThatThrownBy(() -> sender.send("c")).isSameAs(failure);
        sender.reset();

        assertThat(sender.send("d").offset()).isZero();
        assertThat(sender.values()).containsExactly("d");
    }

    @Test
    void theBuilderBuildsBothKindsOfRecord() {
        RecordBuilder<Integer, String> builder = RecordBuilder.of(7, "seven").topic("numbers").partition(1).offset(42).timestamp(Instant.EPOCH)
                .header("h", "first").header("h", "last").deliveryCount(3);

        assertThat(builder.build()).isEqualTo(new ReceivedRecord<>("numbers", 1, 42, Instant.EPOCH, 7, "seven",
                List.of(Header.of("h", "first"), Header.of("h", "last")), 3));
        InboundRecord<Integer, String> inbound = builder.buildInbound();
        assertThat(inbound).extracting(InboundRecord::topic, InboundRecord::partition, InboundRecord::offset, InboundRecord::timestamp,
                InboundRecord::key, InboundRecord::value, InboundRecord::deliveryCount)
                .containsExactly("numbers", 1, 42L, Instant.EPOCH, 7, "seven", 3);
        assertThat(inbound.headers()).map(RecordHeader::key).containsExactly("h", "h");
        assertThat(inbound.header("h")).isEqualTo("last");
    }
}
