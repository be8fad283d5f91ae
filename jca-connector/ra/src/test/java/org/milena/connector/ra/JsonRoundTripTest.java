package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.Payloads.json;
import static org.milena.connector.ra.Payloads.read;
import static org.milena.connector.ra.Payloads.write;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbVisibility;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.xml.datatype.DatatypeFactory;
import javax.xml.datatype.XMLGregorianCalendar;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** A listener reads whatever a sender writes, for random values of every supported type, and a time keeps its instant. */
public class JsonRoundTripTest {

    private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "Asia/Seoul", "America/St_Johns", "Australia/Lord_Howe", "GMT+05:45");
    private static final Map<Class<?>, Function<Random, Object>> SCALARS = new LinkedHashMap<>();

    /** One constant has a class of its own. */
    public enum Status {
        NEW, ÜBER, $ODD, PAID {
        }
    }

    /** A key that JSON cannot have as a name. */
    public record Key(String name, int number) {
    }

    /** The ways in which a value can be nested. The test replaces T by each scalar class. */
    private record Containers<T>(T plain, List<T> list, Set<T> set, Map<String, T> map, Map<Key, T> byKey, JsonPayloadsTest.Box<T> box) {
    }

    /** The other supported types. */
    public record Mixed(boolean flag, char letter, byte tiny, short small, int medium, long large, float single, double precise, byte[] bytes,
                        int[][] matrix, char[] letters, Timestamp[] times, Optional<Instant> maybe, Optional<Key> maybeKey,
                        Map<Status, List<Date>> byStatus, Map<Integer, UUID> byNumber, Map<LocalDate, Calendar> byDay, Map<UUID, TimeZone> byId,
                        Map<ZoneId, Boolean> byZone, Map<Date, Long> byDate, Map<Timestamp, Byte> byTime, Map<Calendar, Short> byCalendar,
                        Map<BigDecimal, Float> byPrice, Map<Character, URI> byLetter, Map<Duration, Period> byDuration) {
    }

    /** Yasson writes such a key in a form that it cannot read. */
    public record Offices(Map<TimeZone, String> byZone) {
    }

    /** Has times in the default format and in its own. */
    public static class Times {
        public Timestamp plain;
        @JsonbDateFormat("dd.MM.yyyy HH:mm XXX")
        public Timestamp formatted;
        @JsonbDateFormat("yyyy-MM-dd")
        public Date day;
        @JsonbDateFormat(JsonbDateFormat.TIME_IN_MILLIS)
        public Instant millis;
        public Map<String, List<Timestamp>> nested;
        public Fields fields;
    }

    /** Has a mapping of its own. */
    @JsonbVisibility(JsonPayloadsTest.AllFields.class)
    public static class Fields {
        Timestamp at;
    }

    private record Generic(Type getRawType, Type getOwnerType, Type[] getActualTypeArguments) implements ParameterizedType {

        @Override
        public String toString() {
            return getRawType.getTypeName() + List.of(getActualTypeArguments);
        }
    }

    static {
        SCALARS.put(String.class, JsonRoundTripTest::text);
        SCALARS.put(Boolean.class, Random::nextBoolean);
        SCALARS.put(Character.class, random -> (char) random.nextInt(random.nextBoolean() ? 128 : 0xD000));
        SCALARS.put(Byte.class, random -> (byte) random.nextInt());
        SCALARS.put(Short.class, random -> (short) random.nextInt());
        SCALARS.put(Integer.class, Random::nextInt);
        SCALARS.put(Long.class, Random::nextLong);
        SCALARS.put(Float.class, random -> Math.scalb(random.nextFloat() - 0.5f, random.nextInt(-120, 127)));
        SCALARS.put(Double.class, random -> Math.scalb(random.nextDouble() - 0.5, random.nextInt(-1000, 1023)));
        SCALARS.put(BigInteger.class, random -> new BigInteger(100, random).negate());
        SCALARS.put(BigDecimal.class, random -> new BigDecimal(new BigInteger(100, random), random.nextInt(-5, 50)));
        SCALARS.put(Status.class, random -> Status.values()[random.nextInt(Status.values().length)]);
        SCALARS.put(UUID.class, random -> new UUID(random.nextLong(), random.nextLong()));
        SCALARS.put(URI.class, random -> URI.create("urn:order:" + random.nextInt()));
        SCALARS.put(OptionalInt.class, random -> OptionalInt.of(random.nextInt()));
        SCALARS.put(OptionalLong.class, random -> OptionalLong.of(random.nextLong()));
        SCALARS.put(OptionalDouble.class, random -> OptionalDouble.of(random.nextDouble()));
        SCALARS.put(JsonObject.class, random -> Json.createObjectBuilder().add(text(random), random.nextLong()).build());
        SCALARS.put(Duration.class, random -> Duration.ofNanos(random.nextLong()));
        SCALARS.put(Period.class, random -> Period.of(random.nextInt(-9, 9), random.nextInt(20), random.nextInt(40)));
        SCALARS.put(ZoneId.class, random -> time(random).getZone());
        SCALARS.put(ZoneOffset.class, random -> time(random).getOffset());
        SCALARS.put(TimeZone.class, random -> random.nextBoolean() ? TimeZone.getTimeZone("PST") : TimeZone.getTimeZone(time(random).getZone()));
        SCALARS.put(SimpleTimeZone.class, random -> new SimpleTimeZone(9 * 3_600_000, "Asia/Seoul"));
        SCALARS.put(ZonedDateTime.class, JsonRoundTripTest::time);
        SCALARS.put(Instant.class, random -> time(random).toInstant());
        SCALARS.put(OffsetDateTime.class, random -> time(random).toOffsetDateTime());
        SCALARS.put(OffsetTime.class, random -> time(random).toOffsetDateTime().toOffsetTime());
        SCALARS.put(LocalDateTime.class, random -> time(random).toLocalDateTime());
        SCALARS.put(LocalDate.class, random -> time(random).toLocalDate());
        SCALARS.put(LocalTime.class, random -> time(random).toLocalTime());
        SCALARS.put(YearMonth.class, random -> YearMonth.from(time(random)));
        SCALARS.put(MonthDay.class, random -> MonthDay.from(time(random)));
        SCALARS.put(Timestamp.class, random -> Timestamp.from(time(random).toInstant()));
        SCALARS.put(java.sql.Date.class, random -> java.sql.Date.valueOf(time(random).toLocalDate()));
        SCALARS.put(Date.class, random -> switch (random.nextInt(3)) { // JPA puts the subclasses into a Date
            case 0 -> java.sql.Date.valueOf(time(random).toLocalDate());
            case 1 -> new Timestamp(time(random).toInstant().toEpochMilli());
            default -> Date.from(time(random).toInstant());
        });
        SCALARS.put(Calendar.class, random -> GregorianCalendar.from(time(random)));
        SCALARS.put(XMLGregorianCalendar.class,
                random -> DatatypeFactory.newDefaultInstance().newXMLGregorianCalendar(GregorianCalendar.from(time(random))));
    }

    private static String text(Random random) {
        List<String> parts = List.of("a", "\"", "\\", "\n", "\0", "null", "ü", "😀", " ", "7", "{");
        return String.join("", random.ints(random.nextInt(5), 0, parts.size()).mapToObj(parts::get).toList());
    }

    /** Half of the times are close to a change of their zone's offset. */
    private static ZonedDateTime time(Random random) {
        ZoneId zone = ZoneId.of(ZONES.get(random.nextInt(ZONES.size())));
        Instant instant = Instant.ofEpochSecond(random.nextLong(-1_000_000_000L, 4_000_000_000L), random.nextBoolean() ? 0 : random.nextInt());
        ZoneOffsetTransition change = zone.getRules().nextTransition(instant);
        return (change == null || random.nextBoolean() ? instant : change.getInstant().plusSeconds(random.nextInt(-3600, 3600))).atZone(zone);
    }

    @Test
    void everyScalarIsReadBackWhereverItIs() {
        try (ObjectWriter writer = Payloads.writer(Object.class)) {
            List<Type> types = new ArrayList<>(List.of(Mixed.class));
            for (Class<?> scalar : SCALARS.keySet()) {
                for (RecordComponent container : Containers.class.getRecordComponents()) {
                    types.add(substitute(container.getGenericType(), scalar));
                }
            }
            Map<Type, Deserialization> listeners = new LinkedHashMap<>();
            types.forEach(type -> listeners.put(type, Payloads.listener(type)));
            Seeds.forEach(20, 1000, random -> {
                Map<String, String> failures = new TreeMap<>();
                listeners.forEach((type, listener) -> {
                    Object value = generate(type, random);
                    try {
                        byte[] written = writer.write("t", null, value, List.of()).value();
                        assertThat(meaning(read(listener, written, List.of()))).as(() -> new String(written, StandardCharsets.UTF_8))
                                .isEqualTo(meaning(value));
                    } catch (AssertionError | RuntimeException e) {
                        failures.put(type.getTypeName(), DeadLetters.message(e));
                    }
                });
                assertThat(failures).isEmpty();
            });
            listeners.values().forEach(Deserialization::close);
        }
    }

    private static Type substitute(Type container, Class<?> scalar) {
        if (!(container instanceof ParameterizedType generic)) {
            return scalar;
        }
        Type[] arguments = generic.getActualTypeArguments();
        arguments[arguments.length - 1] = scalar;
        return new Generic(generic.getRawType(), generic.getOwnerType(), arguments);
    }

    private static Object generate(Type type, Random random) {
        Class<?> raw = MethodType.methodType(ListenerTypes.erase(type)).wrap().returnType();
        if (SCALARS.containsKey(raw)) {
            return SCALARS.get(raw).apply(random);
        }
        if (raw.isRecord()) {
            return generateRecord(raw, random);
        }
        int size = random.nextInt(3);
        if (raw.isArray()) {
            Object array = Array.newInstance(raw.getComponentType(), size);
            IntStream.range(0, size).forEach(i -> Array.set(array, i, generate(raw.getComponentType(), random)));
            return array;
        }
        Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
        List<Object> firsts = IntStream.range(0, size).mapToObj(i -> generate(arguments[0], random)).toList();
        if (raw == Map.class) {
            Map<Object, Object> map = new LinkedHashMap<>();
            firsts.forEach(key -> map.put(key, generate(arguments[1], random)));
            return map;
        }
        if (raw == JsonPayloadsTest.Box.class) {
            JsonPayloadsTest.Box<Object> box = new JsonPayloadsTest.Box<>();
            box.content = generate(arguments[0], random);
            return box;
        }
        if (raw == Optional.class) {
            return firsts.stream().findFirst();
        }
        return raw == Set.class ? new LinkedHashSet<>(firsts) : firsts;
    }

    private static Object generateRecord(Class<?> type, Random random) {
        try {
            return type.getConstructors()[0].newInstance(List.of(type.getRecordComponents()).stream()
                    .map(component -> generate(component.getGenericType(), random)).toArray());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns an object that equals that of every value with the same meaning. */
    private static Object meaning(Object value) {
        if (value instanceof Date date) {
            return date instanceof Timestamp exact ? exact.toInstant() : Instant.ofEpochMilli(date.getTime());
        }
        if (value instanceof Calendar calendar) {
            return List.of(calendar.toInstant(), calendar.getTimeZone().getOffset(calendar.getTimeInMillis()));
        }
        if (value instanceof XMLGregorianCalendar calendar) {
            return calendar.toGregorianCalendar().toInstant();
        }
        if (value instanceof TimeZone zone) {
            return List.of(zone.getID(), zone.useDaylightTime());
        }
        if (value instanceof JsonPayloadsTest.Box<?> box) {
            return List.of(meaning(box.content));
        }
        if (value instanceof Collection<?> collection) {
            List<Object> elements = collection.stream().map(JsonRoundTripTest::meaning).toList();
            return value instanceof Set ? Set.copyOf(elements) : elements;
        }
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, each) -> entries.put(meaning(key), meaning(each)));
            return entries;
        }
        if (value instanceof Mixed) {
            return meaning(List.of(Mixed.class.getRecordComponents()).stream().map(component -> component(value, component)).toList());
        }
        return value.getClass().isArray() ? meaning(IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList()) : value;
    }

    private static Object component(Object value, RecordComponent component) {
        try {
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void whatCouldNotBeReadIsNotWritten() {
        for (Object value : List.of(new Offices(Map.of(TimeZone.getDefault(), "here")), Double.NaN, List.of(Float.POSITIVE_INFINITY),
                List.of(new java.sql.Time(0)))) {
            assertThatThrownBy(() -> write(value)).as("%s", value).hasMessageStartingWith("The value cannot be serialized");
        }
    }

    @Test
    void aTimestampKeepsTheInstantOfItsOffset() {
        Times times = (Times) read(Times.class, """
                {'plain':'2026-12-31T19:00:00+09:00','formatted':'31.12.2026 19:00 +09:00','millis':1798711200000,
                'nested':{'a':['2026-12-31T11:00:00+01:00[Europe/Berlin]','2026-12-31T10:00:00']},'fields':{'at':'2026-12-31T05:00:00-05:00'}}""");

        assertThat(List.of(times.plain, times.formatted, times.nested.get("a").get(0), times.nested.get("a").get(1), times.fields.at))
                .extracting(Timestamp::toInstant).containsOnly(Instant.parse("2026-12-31T10:00:00Z")).containsOnly(times.millis);
    }

    @Test
    void aDayIsReadBackInTheFormatThatEarlierReleasesWrote() {
        Times times = new Times();
        times.day = Date.from(Instant.parse("2026-12-31T00:00:00Z"));

        assertThat(json(List.<Date>of(java.sql.Date.valueOf("2026-12-31")))).isEqualTo("[\"2026-12-31Z\"]");
        assertThat(((Times) read(Times.class, write(times))).day).isEqualTo(times.day);
        assertThat(read(TimeZone.class, "null")).isNull();
    }
}
