package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.config.BinaryDataStrategy;
import jakarta.json.bind.config.PropertyNamingStrategy;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordHeader;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;
import org.slf4j.Logger;
import org.springframework.kafka.support.JacksonMapperUtils;
import org.springframework.kafka.support.JacksonUtils;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;
import org.springframework.kafka.support.serializer.JsonDeserializer;
import org.springframework.kafka.support.serializer.JsonSerializer;

/** With the application's mapper or with Kafka serializers, beans exchange records with Spring's serializers for Jackson 2 and 3. */
@SuppressWarnings("removal") // Spring's classes for Jackson 2
public class SpringPayloadsTest {

    private static final Booking BOOKING = new Booking("o-1", Instant.parse("2026-12-31T10:00:00.5Z"), LocalDate.of(2026, 12, 31),
            new byte[] {1, -2}, null);

    /** Has members for which Jackson and JSON-B differ. */
    public record Booking(@JsonProperty("order_id") @JsonAlias("ref") String orderId, Instant at, LocalDate day, byte[] code,
                          @JsonIgnore String card) {
    }

    /** Has no annotations. */
    public record Order(String id, int itemCount) {
    }

    /** Has a time that Yasson misreads. */
    public static class Stay {
        public byte[] code;
        public Timestamp checkedIn;
    }

    record Spring(Object mapper, Serializer<Object> serializer, Deserializer<Booking> deserializer) {

        @Override
        public String toString() {
            return serializer.getClass().getSimpleName();
        }
    }

    static Stream<Spring> springs() {
        return Stream.of(new Spring(JacksonUtils.enhancedObjectMapper(), new JsonSerializer<>(), new JsonDeserializer<>(Booking.class)),
                new Spring(JacksonMapperUtils.enhancedJsonMapper(), new JacksonJsonSerializer<>(), new JacksonJsonDeserializer<>(Booking.class)));
    }

    @ParameterizedTest
    @MethodSource("springs")
    void theApplicationsMapperReadsAndWritesLikeSpring(Spring spring) {
        CheckedJson json = new CheckedJson(spring.mapper(), JsonMode.NORMAL);
        byte[] written = spring.serializer().serialize("t", BOOKING);

        assertThat(json.reader(Booking.class).apply(new String(written, StandardCharsets.UTF_8))).usingRecursiveComparison().isEqualTo(BOOKING);
        assertThat(json.write(new Booking("o-1", BOOKING.at(), BOOKING.day(), BOOKING.code(), "1234"), Booking.class)).isEqualTo(written);
        assertThatThrownBy(() -> Payloads.read(Booking.class, written)).hasMessageContaining("jsonMapper=jackson");
    }

    @ParameterizedTest
    @MethodSource("springs")
    void springsSerializersWorkInSendersAndListenersWithTheirHeaders(Spring spring) {
        OutboundRecord sent;
        try (ObjectWriter writer = Payloads.writer(Booking.class, "valueSerializer=" + spring.serializer().getClass().getName(),
                "valueSerializerConfig=spring.json.type.mapping=booking:" + Booking.class.getName())) {
            sent = writer.write("t", "k", BOOKING, List.of(Map.entry("source", new byte[] {1}), Map.entry("__TypeId__", new byte[] {'?'})));
            assertThat(writer.write("t", "k", null, List.of()).value()).isNull();
        }
        assertThat(sent.headers()).extracting(RecordHeader::key).containsExactly("source", "__TypeId__");
        assertThat(sent.headers().get(1).value()).asString().isEqualTo("booking");
        assertThat(spring.deserializer().deserialize("t", sent.value())).usingRecursiveComparison().isEqualTo(BOOKING);

        try (Deserialization listener = Payloads.listener(Booking.class, "valueDeserializer=" + spring.deserializer().getClass().getName(),
                "valueDeserializerConfig=spring.json.type.mapping=booking:" + Booking.class.getName())) {
            assertThat(Payloads.read(listener, sent.value(), sent.headers())).usingRecursiveComparison().isEqualTo(BOOKING);
        }

        RecordHeaders headers = new RecordHeaders();
        byte[] written = spring.serializer().serialize("t", headers, BOOKING);
        try (Deserialization listener = Payloads.listener(Booking.class, "valueDeserializer=" + spring.deserializer().getClass().getName(),
                "valueDeserializerConfig=spring.json.trusted.packages=" + Booking.class.getPackageName())) {
            assertThat(Payloads.read(listener, written, List.of(new RecordHeader("__TypeId__", headers.lastHeader("__TypeId__").value()))))
                    .usingRecursiveComparison().isEqualTo(BOOKING);
        }
    }

    @ParameterizedTest
    @MethodSource("springs")
    void aFailureThatSpringReportsInAHeaderIsNoTombstone(Spring spring) {
        try (Deserialization listener = Payloads.listener(Order.class, "valueDeserializer=" + ErrorHandlingDeserializer.class.getName(),
                "valueDeserializerConfig=spring.deserializer.value.delegate.class=" + spring.deserializer().getClass().getName()
                        + ";spring.json.type.mapping=order:" + Order.class.getName())) {
            List<RecordHeader> headers = List.of(new RecordHeader("__TypeId__", "order".getBytes(StandardCharsets.UTF_8)),
                    new RecordHeader("springDeserializerExceptionKey", new byte[1]));
            Function<String, Object> orders = text -> Payloads.read(listener, text.getBytes(StandardCharsets.UTF_8), headers);

            assertThatThrownBy(() -> orders.apply("{broken")).hasMessageContaining("header springDeserializerExceptionValue");
            assertThat(orders.apply("{\"id\":\"o-1\",\"itemCount\":2}")).isEqualTo(new Order("o-1", 2));
            assertThat(orders.apply("null")).isNull();
            assertThat(Payloads.read(listener, null, headers)).isNull();
        }
    }

    /** Spring's mappers ignore unknown members. */
    @ParameterizedTest
    @MethodSource("springs")
    void aMapperDoesNotTurnAnotherObjectIntoAnEmptyInstance(Spring spring) {
        CheckedJson json = new CheckedJson(spring.mapper(), JsonMode.NORMAL);
        Function<String, Object> bookings = json.reader(Booking.class).compose(text -> text.replace('\'', '"'));

        assertThatThrownBy(() -> bookings.apply("{'schema':{},'payload':{'order_id':'o-1'}}")).hasMessageContaining("Connect's envelope");
        assertThatThrownBy(() -> bookings.apply("{'OrderId':'o-1'}")).hasMessageContaining("knows none");
        assertThatThrownBy(() -> json.reader(Order.class).apply("""
                {"specversion":"1.0","id":"e-9","source":"/shop","type":"t","itemCount":1,"data":{}}""")).hasMessageContaining("CloudEvent");
        assertThat(bookings.apply("{'ref':'o-1','new':1}")).extracting("orderId").isEqualTo("o-1");
        assertThat(bookings.apply("{'order_id':null,'new':1}")).extracting("orderId").isNull();
        assertThat(new CheckedJson(spring.mapper(), JsonMode.LENIENT).reader(Booking.class).apply("{\"new\":1}")).isInstanceOf(Booking.class);
        assertThatThrownBy(() -> new CheckedJson(spring.mapper(), JsonMode.STRICT)).hasMessageContaining("needs the built-in JSON-B");
    }

    @Test
    void aMapperConvertsTreesAndLeavesPlainValuesAsTheyWere() {
        CheckedJson json = new CheckedJson(new ObjectMapper(), JsonMode.NORMAL);
        Object tree = json.reader(JsonNode.class).apply("{\"cents\":995}");

        assertThat(json.write(tree, Object.class)).asString().isEqualTo("{\"cents\":995}");
        for (Object plain : List.of(UUID.randomUUID(), DayOfWeek.MONDAY, 7L)) {
            assertThat(json.write(plain, Object.class)).isEqualTo(Payloads.write(plain));
            assertThat(json.reader(plain.getClass()).apply(plain.toString())).isEqualTo(plain);
        }
        assertThatThrownBy(() -> new CheckedJson(new Object(), JsonMode.NORMAL)).hasMessageContaining("neither Jackson's ObjectMapper nor a Jsonb");
    }

    @Test
    void theApplicationsJsonbKeepsItsConfiguration() {
        JsonbConfig config = new JsonbConfig().withPropertyNamingStrategy(PropertyNamingStrategy.LOWER_CASE_WITH_UNDERSCORES)
                .withBinaryDataStrategy(BinaryDataStrategy.BASE_64);
        CheckedJson json = new CheckedJson(JsonbBuilder.create(config), JsonMode.NORMAL);

        assertThat(json.write(new Order("o-1", 2), Order.class)).asString().isEqualTo("{\"id\":\"o-1\",\"item_count\":2}");
        Stay stay = (Stay) json.reader(Stay.class).apply("{\"code\":\"Af4=\",\"checked_in\":\"2026-12-31T19:00:00+09:00\"}");
        assertThat(stay.code).containsExactly(1, -2);
        assertThat(stay.checkedIn.toInstant()).isEqualTo("2026-12-31T10:00:00Z");
    }

    @Test
    void aSerializerMayComeWithTheApplicationsOwnKafka() throws IOException {
        URL[] jars = Stream.of(Serializer.class, Logger.class).map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader application = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            SenderProperties properties = new SenderProperties("own", application);
            properties.setValueSerializer(StringSerializer.class.getName());
            properties.setValueSerializerConfig("value.serializer.encoding=UTF-16BE");
            try (ObjectWriter writer = new ObjectWriter(properties, String.class)) {
                OutboundRecord sent = writer.write("t", null, "a", List.of(Map.entry("source", new byte[] {1})));

                assertThat(sent.value()).containsExactly(0, 'a');
                assertThat(sent.headers()).extracting(RecordHeader::key).containsExactly("source");
            }
        }
    }

    @Test
    void aSenderTakesAnyKafkaSerializerAndNamesItsMistakes() {
        String longs = LongSerializer.class.getName();
        try (ObjectWriter writer = Payloads.writer(String.class, "keySerializer=" + longs); LongDeserializer kafka = new LongDeserializer()) {
            assertThat(kafka.deserialize("t", writer.write("t", 7L, "v", List.of()).key())).isEqualTo(7L);
            assertThatThrownBy(() -> writer.write("t", "7", "v", List.of())).hasMessageStartingWith("The key cannot be serialized");
        }
        assertThatThrownBy(() -> Payloads.writer(Long.class, "valueSerializer=x.Y")).hasMessageContaining("there is no class x.Y");
        assertThatThrownBy(() -> Payloads.writer(Long.class, "valueSerializer=java.lang.Object")).hasMessageContaining("does not implement");
        assertThatThrownBy(() -> Payloads.writer(Long.class, "valueSerializerConfig=a=b")).hasMessage("valueSerializerConfig needs valueSerializer");
        assertThatThrownBy(() -> Payloads.writer(Long.class, "valueSerializer=" + longs, "valueFormat=avro")).hasMessageEndingWith("not both");
    }
}
