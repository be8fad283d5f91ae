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

/** Tests how an application's deserializers are created, called and closed. */
class DeserializationTest {

    private static final List<Object> CREATED = new ArrayList<>();
    private static final List<Object> CLOSED = new ArrayList<>();

    @BeforeEach
    void reset() {
        CREATED.clear();
        CLOSED.clear();
    }

    private static Deserialization deserialization(Class<?> keys, Class<?> values) {
        RecordActivationSpec spec = new RecordActivationSpec();
        spec.setKeyDeserializer(keys == null ? null : keys.getName());
        spec.setValueDeserializer(values.getName());
        return new Deserialization(DeserializationTest.class, spec, Runnable::run);
    }

    private static ConsumedRecord record(String key, String value) {
        List<RecordHeader> headers = List.of(new RecordHeader("type", bytes("order")), new RecordHeader("none", null));
        return new ConsumedRecord("t", 0, 7, 8, 0, bytes(key), bytes(value), headers, null);
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * A Kafka deserializer that only works with headers, like the one for CloudEvents. Kafka's default methods delegate to the overload without
     * headers, so a caller that ends up in that overload fails.
     */
    public static class NeedsHeaders implements Deserializer<String> {

        private String field = "not configured";

        public NeedsHeaders() {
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
    void kafkaDeserializersReceiveHeadersAndAreNotCalledForNull() throws Exception {
        try (Deserialization pool = deserialization(NeedsHeaders.class, NeedsHeaders.class); RecordReader reader = pool.begin()) {
            DeliveredRecord record = reader.read(record("k", "value"), 1);
            assertThat(record.key()).isEqualTo("key of t [type=order, none=null, seen by=key] 1");
            assertThat(record.value()).as("includes the header that the key deserializer added")
                    .isEqualTo("value of t [type=order, none=null, seen by=key, seen by=value] 5");
            assertThat(record.headers()).extracting(RecordHeader::key).containsExactly("type", "none");
            DeliveredRecord tombstone = reader.read(record(null, null), 1);
            assertThat(tombstone.key()).isNull();
            assertThat(tombstone.value()).isNull();
        }
    }

    @Test
    void aByteBufferDeserializerIsSupported() throws Exception {
        try (Deserialization pool = deserialization(null, ByteBufferDeserializer.class); RecordReader reader = pool.begin()) {
            assertThat(reader.read(record("k", "value"), 1).value()).isEqualTo(ByteBuffer.wrap(bytes("value")));
        }
    }

    /** Has the method of a Kafka deserializer, but implements no interface. */
    public static final class DuckTyped {
        public String deserialize(String topic, byte[] data) {
            return topic + data.length;
        }
    }

    @Test
    void aDuckTypedDeserializerIsCalledOnlyForNonNullData() throws Exception {
        try (Deserialization pool = deserialization(null, DuckTyped.class); RecordReader reader = pool.begin()) {
            assertThat(reader.read(record("k", "value"), 1).value()).isEqualTo("t5");
            assertThat(reader.read(record("k", null), 1).value()).isNull();
        }
    }

    public static final class TombstoneAware implements RecordDeserializer<String>, Closeable {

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
    void aRecordDeserializerIsAlsoCalledForTombstones() throws Exception {
        try (Deserialization pool = deserialization(null, TombstoneAware.class); RecordReader reader = pool.begin()) {
            assertThat(reader.read(record("k", null), 1).value()).isEqualTo("deleted");
        }
        assertThat(CLOSED).hasSize(1);
    }

    @Test
    void instancesAreLeasedExclusivelyReusedAndFinallyClosed() throws Exception {
        Deserialization pool = deserialization(NeedsHeaders.class, NeedsHeaders.class);
        assertThat(CREATED).as("created at deployment, so that errors are reported early").hasSize(2);
        RecordReader one = pool.begin();
        RecordReader other = pool.begin();
        assertThat(other).isNotSameAs(one);
        assertThat(CREATED).hasSize(4);
        other.close();
        assertThat(pool.begin()).isSameAs(other);
        one.close();
        pool.close();
        assertThat(CLOSED).as("instances in use stay open").hasSize(2);
        other.close();
        assertThat(CLOSED).containsExactlyInAnyOrderElementsOf(CREATED);
    }

    public static final class NoDefaultConstructor extends NeedsHeaders {
        public NoDefaultConstructor(int size) {
        }
    }

    @Test
    void theKeyDeserializerIsClosedIfTheValueOneCannotBeCreated() {
        assertThatThrownBy(() -> deserialization(NeedsHeaders.class, NoDefaultConstructor.class)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("valueDeserializer: " + NoDefaultConstructor.class.getName()
                        + " needs a public constructor without arguments");
        assertThat(CLOSED).isEqualTo(CREATED).hasSize(1);
    }
}
