package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.JsonbException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.junit.jupiter.api.Test;
import org.milena.client.ConsumedRecord;
import org.milena.connector.BatchListener;
import org.milena.connector.InboundRecord;
import org.milena.connector.RecordListener;

/** Key and value types are inferred from a bean's declaration, and checked against it. */
class DeclaredTypeTest {

    private static final UUID ID = new UUID(1, 2);
    private static final String TEA = "{\"name\": \"tea\"}";

    private RecordActivationSpec spec = new RecordActivationSpec();

    public record Item(String name) {
    }

    interface Shape {
    }

    /** Uses neither keys nor values. */
    static class Ignoring<K, V> implements RecordListener<K, V> {
        @Override
        public void onRecord(InboundRecord<K, V> record) {
        }
    }

    static class Items implements RecordListener<UUID, Item> {
        @Override
        public void onRecord(InboundRecord<UUID, Item> record) {
            assertThat(record.key().getMostSignificantBits() + 5_000_000_000L).isEqualTo(record.value().name().length());
        }
    }

    static class Lists<T> extends Ignoring<byte[], List<? extends T>> {
    }

    private DeliveredRecord read(Object bean, String key, String value) throws Exception {
        try (Deserialization all = deserialization(bean.getClass(), spec); RecordReader reader = all.begin()) {
            return reader.read(new ConsumedRecord("t", 0, 0, 0, 0, key.getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8),
                    List.of(), null), 1);
        }
    }

    @Test
    void bothTypesAreInferred() throws Exception {
        DeliveredRecord record = read(new Items(), ID.toString(), TEA);

        assertThat(record.key()).isEqualTo(ID).isEqualTo(read(new Items(), "\"" + ID + "\"", TEA).key());
        assertThat(record.value()).isEqualTo(new Item("tea"));
        assertThatThrownBy(() -> read(new Items() { }, ID.toString(), "no JSON")).isInstanceOf(JsonbException.class);
    }

    @Test
    void jsonThatDoesNotFitTheDeclaredTypeIsRefused() {
        assertThatThrownBy(() -> read(new Items(), ID.toString(), "[" + TEA + "," + TEA + "]")).hasMessageContaining("the value is an array");

        spec.setValueType(Integer.class.getName());
        assertThatThrownBy(() -> read(new Ignoring<String, Integer>() { }, "k", "12.5")).hasMessageContaining("12.5");
    }

    @Test
    void typeVariablesAreResolvedThroughSuperclasses() throws Exception {
        DeliveredRecord record = read(new Lists<Item>() { }, "k", "[" + TEA + "]");

        assertThat(record.key()).isEqualTo(new byte[] {'k'});
        assertThat(record.value()).isEqualTo(List.of(new Item("tea")));
    }

    @Test
    void aBatchListenerIsInferredToo() throws Exception {
        spec = new BatchActivationSpec();
        BatchListener<Long, Item> bean = new BatchListener<>() {
            @Override
            public void onRecords(List<InboundRecord<Long, Item>> records) {
            }
        };
        assertThat(read(bean, "7", TEA)).extracting(DeliveredRecord::key, DeliveredRecord::value).containsExactly(7L, new Item("tea"));
    }

    @Test
    void aTypeThatTextSatisfiesGetsText() throws Exception {
        for (Object bean : List.of(new Ignoring<>(), new Ignoring<CharSequence, Object>() { }, new Ignoring<Void, Comparable<?>>() { })) {
            assertThat(read(bean, "7", TEA)).extracting(DeliveredRecord::key, DeliveredRecord::value).containsExactly("7", TEA);
        }
    }

    @Test
    void aBeanStillReceivesRecordsWhosePartsItDoesNotUse() throws Exception {
        assertThat(read(new Ignoring<Long, Shape>() { }, "no number", TEA).key()).isEqualTo("no number");

        spec.setKeyType("byte[]");
        spec.setBootstrapServers("127.0.0.1:9092"); // never contacted; without schemaRegistryUrl, Avro cannot be inferred
        assertThat(read(new Ignoring<String, AvroOrder>() { }, "k", TEA).value()).isEqualTo(TEA);
    }

    @Test
    void aContradictingPropertyFailsTheDeployment() {
        spec.setValueType("String");
        assertThatThrownBy(() -> deserialization(Items.class, spec)).hasMessage(Items.class.getName() + " declares values of type "
                + Item.class.getName() + ": valueType gives it a java.lang.String. Remove or correct valueType");

        spec.setKeyDeserializer(LongDeserializer.class.getName());
        assertThatThrownBy(() -> deserialization(Items.class, spec)).hasMessageContaining("keyDeserializer gives it a java.lang.Long");
    }

    @Test
    void aTypeThatCannotBeCreatedFailsTheDeployment() {
        RecordListener<String, Shape> bean = new RecordListener<>() {
            @Override
            public void onRecord(InboundRecord<String, Shape> record) {
                Shape shape = record.value();
                assertThat(shape).isNotNull();
            }
        };
        assertThatThrownBy(() -> deserialization(bean.getClass(), spec)).hasMessageContaining("JSON-B cannot create a " + Shape.class.getName());

        spec.setValueFormat("avro");
        assertThatThrownBy(() -> deserialization(bean.getClass(), spec)).hasMessageContaining("is not a class that Avro has generated");
    }

    static class Unloadable {
        static final int NUMBER = Integer.parseInt("the real cause");
    }

    @Test
    void aClassThatCannotBeInitializedIsReportedWithItsCause() {
        spec.setValueType(Unloadable.class.getName());
        assertThatThrownBy(() -> deserialization(Ignoring.class, spec)).hasMessageContainingAll("exists but cannot be loaded", "the real cause")
                .hasCauseInstanceOf(LinkageError.class);
    }

    private static Deserialization deserialization(Class<?> bean, RecordActivationSpec spec) {
        return new Deserialization(bean, spec, Runnable::run);
    }
}
