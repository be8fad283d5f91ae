package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.client.ConsumedRecord;
import org.milena.connector.RecordDeserializer;
import org.milena.connector.RecordHeader;

/** The application's deserializers, as they are made, called and closed. */
class DeserializationTest {

    private static final List<Object> CREATED = new ArrayList<>();
    private static final List<Object> CLOSED = new ArrayList<>();

    @BeforeEach
    void forget() {
        CREATED.clear();
        CLOSED.clear();
    }

    private static Deserialization of(Class<?> keys, Class<?> values) {
        RecordActivationSpec spec = new RecordActivationSpec();
        spec.setKeyDeserializer(keys == null ? null : keys.getName());
        spec.setValueDeserializer(values.getName());
        return new Deserialization(DeserializationTest.class, spec);
    }

    private static ConsumedRecord record(String key, String value) {
        List<RecordHeader> headers = List.of(new RecordHeader("type", bytes("order")), new RecordHeader("none", null));
        return new ConsumedRecord("t", 0, 7, 8, 0, bytes(key), bytes(value), headers, null);
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /** Kafka's default methods lead to the one without headers: who calls that one brings such a deserializer to its end, as that of CloudEvents. */
    public static class Typed implements Deserializer<String> {

        private String field = "not configured";

        public Typed() {
            CREATED.add(this);
        }

        @Override
        public void configure(Map<String, ?> configs, boolean isKey) {
            assertThat(configs.get("specific.avro.reader")).isNull();
            field = isKey ? "key" : "value";
        }

        @Override
        public String deserialize(String topic, byte[] data) {
            throw new UnsupportedOperationException("only with headers");
        }

        @Override
        public String deserialize(String topic, Headers headers, byte[] data) {
            headers.add("seen by", bytes(field));
            List<String> names = new ArrayList<>();
            headers.forEach(header -> names.add(header.key() + "="
                    + (header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8))));
            return field + " of " + topic + " " + names + " " + data.length;
        }

        @Override
        public void close() {
            CLOSED.add(this);
        }
    }

    @Test
    void kafkasDeserializersHaveTheHeadersAndNeverSeeNull() throws Exception {
        try (Deserialization all = of(Typed.class, Typed.class); RecordReader reader = all.begin()) {
            DeliveredRecord record = reader.read(record("k", "value"), 1);
            assertThat(record.key()).isEqualTo("key of t [type=order, none=null, seen by=key] 1");
            assertThat(record.value()).as("with what the key's has changed")
                    .isEqualTo("value of t [type=order, none=null, seen by=key, seen by=value] 5");
            assertThat(record.headers()).extracting(RecordHeader::key).containsExactly("type", "none");
            DeliveredRecord tombstone = reader.read(record(null, null), 1);
            assertThat(tombstone.key()).isNull();
            assertThat(tombstone.value()).isNull();
        }
    }

    @Test
    void aDeserializerOfBuffersGetsOne() throws Exception {
        try (Deserialization all = of(null, ByteBufferDeserializer.class); RecordReader reader = all.begin()) {
            assertThat(reader.read(record("k", "value"), 1).value()).isEqualTo(ByteBuffer.wrap(bytes("value")));
        }
    }

    /** Of no interface. */
    public static final class Plain {
        public String deserialize(String topic, byte[] data) {
            return topic + data.length;
        }
    }

    @Test
    void oneThatIsOnlyLikeKafkasIsCalledForWhatIsThere() throws Exception {
        try (Deserialization all = of(null, Plain.class); RecordReader reader = all.begin()) {
            assertThat(reader.read(record("k", "value"), 1).value()).isEqualTo("t5");
            assertThat(reader.read(record("k", null), 1).value()).isNull();
        }
    }

    public static final class Own implements RecordDeserializer<String>, Closeable {

        @Override
        public String deserialize(String topic, byte[] data) {
            return data == null ? "deleted" : "there";
        }

        @Override
        public void close() {
            CLOSED.add(this);
            throw new IllegalStateException("can't be closed");
        }
    }

    @Test
    void theConnectorsOwnKindIsToldOfTombstones() throws Exception {
        try (Deserialization all = of(null, Own.class); RecordReader reader = all.begin()) {
            assertThat(reader.read(record("k", null), 1).value()).isEqualTo("deleted");
        }
        assertThat(CLOSED).hasSize(1);
    }

    @Test
    void eachThreadHasItsInstanceUntilItGivesItBackAndAllAreClosedAtTheEnd() throws Exception {
        Deserialization all = of(Typed.class, Typed.class);
        assertThat(CREATED).as("at the deployment, so that it tells what is wrong").hasSize(2);
        RecordReader one = all.begin();
        RecordReader other = all.begin();
        assertThat(other).isNotSameAs(one);
        assertThat(CREATED).hasSize(4);
        other.close();
        assertThat(all.begin()).isSameAs(other);
        one.close();
        all.close();
        assertThat(CLOSED).as("but for what is in use").hasSize(2);
        other.close();
        assertThat(CLOSED).containsExactlyInAnyOrderElementsOf(CREATED);
    }

    public static final class Unfit extends Typed {
        public Unfit(int size) {
        }
    }

    @Test
    void whatIsThereAlreadyIsClosedWhereTheOtherCanNotBeMade() {
        assertThatThrownBy(() -> of(Typed.class, Unfit.class)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("valueDeserializer: " + Unfit.class.getName() + " needs a public constructor without arguments");
        assertThat(CLOSED).isEqualTo(CREATED).hasSize(1);
    }
}
