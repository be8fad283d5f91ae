package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.Payloads.read;
import static org.milena.connector.ra.Payloads.write;

import jakarta.json.Json;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbVisibility;
import jakarta.json.bind.config.PropertyVisibilityStrategy;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.connector.json.CheckedJson;

/** A sender and a listener agree on every type, and refuse a class of which Yasson, the judge here, would lose data. */
public class JsonPayloadsTest {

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

    /** Has one property of each kind. */
    public record Mixed(@JsonbProperty("is_paid") Boolean paid, Character grade, Tree tree, List<Line> lines, Map<String, Float> weights,
                        Optional<String> note, Box<Short> box, Shape shape) {
    }

    /** Has a primitive. */
    public record Line(int quantity) {
    }

    /** A generic class. */
    public static class Box<T> {
        public T content;
    }

    /** Has subtypes that JSON-B knows. */
    @JsonbTypeInfo(@JsonbSubtype(alias = "square", type = Square.class))
    public interface Shape {
    }

    /** The subtype. */
    public static class Square implements Shape {
        public long side;
    }

    /** Yasson cannot choose a constructor. */
    public record TwoConstructors(String id) {
        public TwoConstructors() {
            this("");
        }
    }

    /** Yasson cannot resolve the variable. */
    public record Envelope<T>(T content) {
    }

    /** Has a mapping of its own, so its properties are unknown. */
    @JsonbVisibility(AllFields.class)
    public static class Custom {
        int quantity;
    }

    /** Maps fields instead of accessors. */
    public static class AllFields implements PropertyVisibilityStrategy {
        @Override
        public boolean isVisible(Field field) {
            return true;
        }

        @Override
        public boolean isVisible(Method method) {
            return false;
        }
    }

    /** JSON-B would write the bean properties of a currency. */
    public record Price(Currency currency) {
    }

    @ParameterizedTest
    @ValueSource(classes = {TwoConstructors.class, Envelope.class, Price.class})
    void aTypeThatWouldDeadLetterEveryRecordIsRefused(Class<?> type) {
        assertThatThrownBy(() -> CheckedJson.checkReadable(type)).hasMessageStartingWith("JSON-B");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{"grade":"a"},{"grade":"b"}]              | the value is an array
            {"is_paid":"yes"}                          | is_paid is "yes"
            {"is_paid":1}                              | is_paid is 1
            {"grade":"xyz"}                            | grade is "xyz"
            {"tree":[{"price":1},{"price":2}]}         | tree is an array
            {"lines":{"quantity":1}}                   | lines is an object
            {"lines":[{"quantity":null}]}              | quantity is null
            {"weights":{"a":1e39}}                     | weights is 1E+39
            {"note":["x"]}                             | note is an array
            {"box":{"content":32768}}                  | content is 32768
            {"shape":{"@type":"square","side":1.5}}    | side is 1.5
            {}][{}                                     | not
            """)
    void jsonThatDoesNotFitIsRefusedWithItsProperty(String json, String message) {
        assertThatThrownBy(() -> read(Mixed.class, json.getBytes(StandardCharsets.UTF_8))).hasMessageContaining(message);
    }

    @Test
    void jsonThatFitsIsReadAndWrittenBack() {
        String json = "{\"box\":{\"content\":-32768},\"grade\":\"a\",\"is_paid\":true,\"lines\":[{\"quantity\":2}],\"note\":\"x\","
                + "\"shape\":{\"@type\":\"square\",\"side\":3},\"weights\":{\"a\":1.5}}";

        assertThat(write(read(Mixed.class, json.getBytes(StandardCharsets.UTF_8)))).asString(StandardCharsets.UTF_8).isEqualTo(json);
        assertThat(write(List.of(Json.createValue("a")))).asString(StandardCharsets.UTF_8).isEqualTo("[\"a\"]");
        assertThat(write(Json.createValue(1))).asString(StandardCharsets.UTF_8).isEqualTo("1");
    }

    @Test
    void aClassThatWouldBeWrittenEmptyIsRefused() {
        assertThat(yasson.toJson(new Fluent())).isEqualTo("{}");

        assertThatThrownBy(() -> CheckedJson.checkWritable(Basket.class)).hasMessageContainingAll("field id of", "Fluent", "public getter");
        assertThatThrownBy(() -> write(new Fluent())).hasMessageContaining("field id of");
        assertThatThrownBy(() -> write(new Envelope<>(Map.of("a", List.of(new Fluent()))))).hasMessageContaining("field id of");
        assertThatThrownBy(() -> write("😀".substring(1))).hasMessageContaining("surrogate");
    }

    @Test
    void aClassThatWouldBeReadEmptyIsRefused() {
        assertThat(yasson.fromJson("{\"id\":\"8\"}", ReadOnly.class).getId()).isEqualTo("7");

        assertThatThrownBy(() -> read(ReadOnly.class, "{}")).hasMessageContainingAll("field id of", "public setter");
        assertThat(write(new ReadOnly())).asString(StandardCharsets.UTF_8).isEqualTo("{\"id\":\"7\"}");
    }

    @Test
    void aClassThatIsNotPublicIsRefused() {
        assertThatThrownBy(() -> yasson.toJson(new Hidden("7"))).isInstanceOf(JsonbException.class);

        assertThatThrownBy(() -> CheckedJson.checkWritable(Hidden.class)).hasMessageContaining("Make the class public");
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

        String fraction = "{\"quantity\":12.5}";
        assertThat(yasson.fromJson(fraction, Custom.class).quantity).isEqualTo(12);
        assertThatThrownBy(() -> read(Custom.class, fraction.getBytes(StandardCharsets.UTF_8))).hasMessageContaining("cannot hold 12.5");
    }
}
