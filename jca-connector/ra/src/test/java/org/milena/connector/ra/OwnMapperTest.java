package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.config.PropertyNamingStrategy;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.DayOfWeek;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;
import tools.jackson.databind.json.JsonMapper;

/** An application's mapper gets the declared type of a sender, and does not drop a part of a record. */
public class OwnMapperTest {

    /** Has type ids. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    public interface Pet {
    }

    /** One of its subtypes. */
    @JsonTypeName("dog")
    public record Dog(String name) implements Pet {
    }

    /** A generic class. */
    public static class Box<T> {
        public T content;

        Box(T content) {
            this.content = content;
        }
    }

    /** Adds a member. */
    public static class Parcel<T> extends Box<T> {
        public String label = "fragile";

        Parcel(T content) {
            super(content);
        }
    }

    /** Has no type arguments. */
    public static class Kennel extends Box<Pet> {
        Kennel(Pet content) {
            super(content);
        }
    }

    /** Applies to one type argument only. */
    public static class Unboxing implements JsonbAdapter<Box<String>, String> {
        @Override
        public String adaptToJson(Box<String> box) {
            return box.content;
        }

        @Override
        public Box<String> adaptFromJson(String content) {
            return new Box<>(content);
        }
    }

    /** Has names that depend on the naming convention. */
    public record Order(String orderId, long cents, double weight) {
    }

    /** Has no annotations. */
    public record Tag(String name) implements Comparable<Tag> {
        @Override
        public int compareTo(Tag other) {
            return name.compareTo(other.name);
        }
    }

    static Stream<Object> jacksons() {
        return Stream.of(new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES),
                JsonMapper.builder().propertyNamingStrategy(tools.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)
                        .disable(tools.jackson.databind.DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES).build());
    }

    static Stream<Object> mappers() {
        JsonbConfig config = new JsonbConfig().withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES);
        return Stream.concat(jacksons(), Stream.of(JsonbBuilder.create(config)));
    }

    private static String json(Object mapper, Object value, TypeReference<?> declared) {
        return new CheckedJson(mapper, JsonMode.NORMAL).toJson(value, declared.getType());
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void typeIdsAreWrittenInsideGenericTypes(Object mapper) throws IOException {
        List<Pet> pets = List.of(new Dog("rex"));
        TypeReference<List<Pet>> declared = new TypeReference<>() { };
        String expected = new ObjectMapper().writerFor(declared).writeValueAsString(pets);

        assertThat(json(mapper, pets, declared)).isEqualTo(expected).contains("dog");
        assertThat(json(mapper, new Parcel<>(pets), new TypeReference<Box<List<Pet>>>() { })).contains(expected, "fragile");
        assertThat(json(mapper, new Pet[] {pets.get(0)}, new TypeReference<Pet[]>() { })).isEqualTo(expected);
        assertThat(json(mapper, Map.of("k", pets), new TypeReference<Object>() { })).isEqualTo("{\"k\":" + expected + "}");
        assertThat(json(mapper, new EnumMap<>(Map.of(DayOfWeek.MONDAY, pets)), new TypeReference<Map<DayOfWeek, ? extends List<Pet>>>() { }))
                .contains(expected);
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void aGenericClassWithoutTypeArgumentsIsRefusedOnlyIfItWouldLoseATypeId(Object mapper) {
        TypeReference<Object> undeclared = new TypeReference<>() { };
        Dog rex = new Dog("rex");

        for (Object value : List.of(new Box<>(rex), new Parcel<>(List.of(rex)), List.of(new Box<>(new Box<>(Map.of("k", rex)))))) {
            assertThatThrownBy(() -> json(mapper, value, undeclared)).hasMessageContainingAll("type id", "Dog", "Box.content", "not generic");
        }
        assertThat(json(mapper, new Box<>(new Tag("a")), undeclared)).isEqualTo("{\"content\":{\"name\":\"a\"}}");
        assertThat(json(mapper, new Kennel(rex), undeclared)).contains("dog");
    }

    @Test
    void defaultTypingSeesTheDeclaredType() throws IOException {
        ObjectMapper mapper = new ObjectMapper().activateDefaultTyping(BasicPolymorphicTypeValidator.builder().allowIfSubType(Tag.class).build());
        TypeReference<Comparable<Tag>> declared = new TypeReference<>() { };
        Object read = mapper.readValue(json(mapper, new Tag("a"), declared), declared);

        assertThat(read).isEqualTo(new Tag("a"));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void aSubclassKeepsItsOwnMembers(Object mapper) {
        Parcel<String> parcel = new Parcel<>("tea");

        assertThat(List.of(json(mapper, parcel, new TypeReference<Box<String>>() { }),
                json(mapper, List.of(parcel), new TypeReference<List<Box<String>>>() { }),
                json(mapper, Map.of(parcel, 1).keySet(), new TypeReference<Iterable<? extends Box<String>>>() { }),
                json(mapper, Map.of("k", parcel), new TypeReference<Map<String, Box<String>>>() { }),
                json(mapper, new Box<>(parcel), new TypeReference<Box<Box<String>>>() { }))).allMatch(json -> json.contains("fragile"));
    }

    @Test
    void anAdapterOfJsonbSeesTheTypeArguments() throws Exception {
        Jsonb jsonb = JsonbBuilder.create(new JsonbConfig().withAdapters(new Unboxing()));
        TypeReference<Box<String>> declared = new TypeReference<>() { };

        assertThat(json(jsonb, new Box<>("tea"), declared)).isEqualTo(jsonb.toJson(new Box<>("tea"), declared.getType())).isEqualTo("\"tea\"");
        jsonb.close();
    }

    private static Function<String, Object> reader(Object mapper, Type type, JsonMode mode) {
        return new CheckedJson(mapper, mode).reader(type).compose(text -> text.replace('\'', '"'));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void aMemberInAnotherNamingConventionIsRefused(Object mapper) {
        Function<String, Object> orders = reader(mapper, Order.class, JsonMode.NORMAL);

        assertThat(reader(mapper, Order.class, JsonMode.LENIENT).apply("{'orderId':'1','cents':5}")).isEqualTo(new Order(null, 5, 0));
        assertThatThrownBy(() -> orders.apply("{'orderId':'1'}")).hasMessageContaining("knows none");
        assertThatThrownBy(() -> orders.apply("{'orderId':'1','cents':5}")).hasMessageContainingAll("member orderId", "as order_id");
        assertThat(orders.apply("{'order_id':null,'new':1}")).isEqualTo(new Order(null, 0, 0));
        assertThat(orders.apply("{'order_id':'1','orderId':'1','new':{'Cents':1}}")).isEqualTo(new Order("1", 0, 0));
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void neitherASecondValueNorAFractionIsDropped(Object mapper) {
        Function<String, Object> orders = reader(mapper, Order.class, JsonMode.LENIENT);

        assertThatThrownBy(() -> orders.apply("{'order_id':'1'}{'order_id':'2'}")).hasMessageMatching("(?s).*(Trailing token|not JSON).*");
        assertThatThrownBy(() -> orders.apply("{'cents':1.9,'weight':1.0}")).hasMessageContaining("1.9");
        assertThat(orders.apply("{'order_id':'v1.0','cents':2.0,'weight':1.5} ")).isEqualTo(new Order("v1.0", 2, 1.5));
    }
}
