package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.milena.client.ConsumedRecord;
import org.milena.schema.wire.RecordPart;

/** A sender and a listener agree on every type, and refuse a class of which Yasson, the judge here, would lose data. */
public class JsonPropertiesTest {

    @AutoClose
    private final Jsonb yasson = JsonbBuilder.create();

    /** Has an accessor that JSON-B does not know. */
    public static class Fluent {
        private final String id = "7";

        public String id() {
            return id;
        }
    }

    /** Has a getter, but no setter. */
    public static class ReadOnly {
        private String id = "7";

        public String getId() {
            return id;
        }
    }

    /** Nests a class. */
    public record Basket(List<Fluent[]> lines) {
    }

    /** Immutable, with a field that is left out on purpose. */
    public static class Created {
        private final boolean isPaid;
        @JsonbTransient
        private int hash;

        @JsonbCreator
        public Created(@JsonbProperty("paid") boolean paid) {
            isPaid = paid;
        }

        public boolean isPaid() {
            return isPaid;
        }

        public int hash() {
            return hash;
        }
    }

    /** Refers to itself. */
    public record Tree(BigDecimal price, LocalDate day, List<Tree> children) {
    }

    record Hidden(String id) {
    }

    @Test
    void aClassThatWouldBeWrittenEmptyIsRefused() {
        assertThat(yasson.toJson(new Fluent())).isEqualTo("{}");

        assertThatThrownBy(() -> JsonProperties.checkWritable(Basket.class)).hasMessageContainingAll("field id of", "Fluent", "public getter");
        assertThatThrownBy(() -> write(new Fluent())).hasMessageContaining("field id of");
    }

    @Test
    void aClassThatWouldBeReadEmptyIsRefused() {
        assertThat(yasson.fromJson("{\"id\":\"8\"}", ReadOnly.class).getId()).isEqualTo("7");

        assertThatThrownBy(() -> read(ReadOnly.class, null)).hasMessageContainingAll("field id of", "public setter");
        assertThat(write(new ReadOnly())).asString(StandardCharsets.UTF_8).isEqualTo("{\"id\":\"7\"}");
    }

    @Test
    void aClassThatIsNotPublicIsRefused() {
        assertThatThrownBy(() -> yasson.toJson(new Hidden("7"))).isInstanceOf(JsonbException.class);

        assertThatThrownBy(() -> JsonProperties.checkWritable(Hidden.class)).hasMessageContaining("Make the class public");
    }

    @Test
    void whatIsSentIsReceived() {
        Tree leaf = new Tree(new BigDecimal("12345678901234567890.10"), LocalDate.of(2026, 2, 28), List.of());
        for (Object value : List.of("Grüße 😀", Long.MIN_VALUE, 0.1, true, UUID.randomUUID(), DayOfWeek.MONDAY, leaf.day(), leaf.price(),
                new Tree(BigDecimal.ONE, null, List.of(leaf)))) {
            assertThat(read(value.getClass(), write(value))).isEqualTo(value);
        }
        assertThat(((Created) read(Created.class, write(new Created(true)))).isPaid()).isTrue();
        assertThat(write(DayOfWeek.MONDAY)).asString(StandardCharsets.UTF_8).isEqualTo("MONDAY");
        assertThat(write(ByteBuffer.wrap(new byte[] {1, 2, 3}, 1, 2))).containsExactly(2, 3);
    }

    @Test
    void aNumberThatDoesNotFitIsRefused() {
        for (String json : List.of("12.5", "2147483648", "1 2", "")) {
            assertThatThrownBy(() -> read(Integer.class, json.getBytes(StandardCharsets.UTF_8))).as(json).isInstanceOf(RuntimeException.class);
        }
        assertThatThrownBy(() -> read(Short.class, "40000".getBytes(StandardCharsets.UTF_8))).isInstanceOf(RuntimeException.class);
    }

    private static byte[] write(Object value) {
        try (ObjectWriter writer = new ObjectWriter(new MilenaManagedConnectionFactory(), Object.class)) {
            return writer.write(RecordPart.VALUE, "t", value);
        }
    }

    private static Object read(Type type, byte[] value) {
        ListenerTypes types = new ListenerTypes(byte[].class, type);
        try (Deserialization all = Deserialization.ofMethod(JsonPropertiesTest.class, types, new RecordActivationSpec());
             RecordReader reader = all.begin()) {
            return reader.read(new ConsumedRecord("t", 0, 0, 1, 0, null, value, List.of(), null), 1).value();
        }
    }
}
