package org.milena.connector.ra;

import static com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility.NONE;
import static com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility.NON_PRIVATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.Payloads.json;
import static org.milena.connector.ra.Payloads.read;
import static org.milena.connector.ra.Payloads.write;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonKey;
import com.fasterxml.jackson.annotation.JsonMerge;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.datatype.jsr310.deser.LocalDateDeserializer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Without a choice of a mapper, a record fails where Jackson shows that JSON-B would disclose, lose or misread a value. */
public class JacksonRisksTest {

    private static final String SECRET = "1984";
    private static final ObjectMapper JACKSON = new ObjectMapper().registerModule(new JavaTimeModule());

    /** Has no secret. */
    public static class Base {
        public String name = "Ada";

        @Override
        public String toString() {
            return name;
        }
    }

    /** Adds one. */
    public static class Sub extends Base {
        public String pin = SECRET;
    }

    /** Is written as its superclass. */
    @JsonSerialize(as = Base.class)
    public static class Narrowed extends Sub {
    }

    /** Is written as a mask. */
    public record Masked(String number) {
        @JsonValue
        String mask() {
            return "****";
        }
    }

    /** Is masked as a key. */
    public record Key(@JsonKey String name, String pin) {
    }

    /** Only wraps its value. */
    public record Id(@JsonValue String value) {
    }

    /** Excludes every value. */
    public static class Nothing {
        @Override
        public boolean equals(Object other) {
            return true;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    /** Is never a property. */
    @JsonIgnoreType
    public enum Level { L1984 }

    /** Hides an entry. */
    @JsonIgnoreProperties("pin")
    public static class Attributes extends HashMap<String, String> {
        private static final long serialVersionUID = 1;
    }

    /** Hides its public field. */
    @JsonAutoDetect(fieldVisibility = NONE)
    public static class Fieldless {
        public String pin = SECRET;
        @JsonProperty
        public String name;
    }

    /** Shows a field that JSON-B cannot see. */
    @JsonAutoDetect(fieldVisibility = NON_PRIVATE)
    public static class Detected extends Base {
        String pin = SECRET;
    }

    /** Likewise. */
    public static class Viewed extends Base {
        @JsonView(Base.class)
        private String pin = SECRET;
    }

    /** Each test sets one member. */
    public static class Sent {
        @JsonSerialize(as = Base.class)
        public Base as;
        @JsonSerialize(contentAs = Base.class)
        public List<Base> contentAs;
        @JsonSerialize(typing = JsonSerialize.Typing.STATIC)
        public Base typed;
        @JsonSerialize(using = ToStringSerializer.class)
        public Object text;
        @JsonSerialize(using = NullSerializer.class)
        public String nulled;
        @JsonIdentityInfo(generator = ObjectIdGenerators.PropertyGenerator.class, property = "name")
        @JsonIdentityReference(alwaysAsId = true)
        public Sub reference;
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Nothing.class)
        public String filtered;
        @JsonFormat(pattern = "MM-dd")
        public LocalDate birthday;
        public Level level;
        @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
        public Base polymorphic;
    }

    /** Reads euros as cents. */
    public static class Cents extends StdConverter<Long, Long> {
        @Override
        public Long convert(Long euros) {
            return euros * 100;
        }
    }

    /** Replaces an instance. */
    public static class Anonymizer extends StdConverter<String, Converted> {
        @Override
        public Converted convert(String value) {
            return new Converted("?");
        }
    }

    /** Is read by code of the application. */
    @JsonDeserialize(converter = Anonymizer.class)
    public record Converted(String name) {
    }

    /** Has exchanged names. */
    public enum Side { @JsonProperty("SELL") BUY, @JsonProperty("BUY") SELL }

    /** Each test sets one member. */
    @JsonIgnoreProperties("listed")
    public static class Received {
        @JsonIgnore
        public Boolean admin;
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String role = "guest";
        public String listed;
        public Level level;
        @JsonIgnoreProperties("pin")
        public List<Sub> users;
        @JsonFormat(pattern = "yyyy-dd-MM")
        public LocalDate day;
        @JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ss", timezone = "Asia/Seoul")
        public Date at;
        @JsonDeserialize(converter = Cents.class)
        public Long amount;
        @JsonDeserialize(as = Sub.class)
        public Base as;
        @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
        public Base polymorphic;
        @JsonSetter(nulls = Nulls.SKIP)
        public String state = "new";
        @JsonSetter(contentNulls = Nulls.SKIP)
        public List<String> notes;
        @JsonMerge
        public List<String> tags = new ArrayList<>(List.of("a"));
        @JsonProperty("id")
        public String externalId;
        @JsonProperty("row")
        public String id;
        public Side side;
    }

    /** Has annotations that put nothing at risk. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Shared(@JsonProperty("id") Id externalId, @JsonProperty("row") @JsonView(Base.class) String id,
                         @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day, @JsonSerialize(using = ToStringSerializer.class) long cents,
                         @JsonFormat(pattern = "yyyy-MM-dd") @JsonDeserialize(using = LocalDateDeserializer.class) LocalDate due,
                         @JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ss'Z'", timezone = "Asia/Seoul") Date at,
                         @JsonSerialize(as = Base.class) @JsonIgnoreProperties({"hibernateLazyInitializer", "handler"}) Base owner,
                         @JsonDeserialize(as = ArrayList.class) @JsonMerge List<String> tags, @JsonIgnore String card) {
        @JsonCreator
        public Shared {
            tags = List.copyOf(tags);
        }
    }

    private static Sent sent(String member, Object value) throws ReflectiveOperationException {
        Sent sent = new Sent();
        Sent.class.getField(member).set(sent, value);
        return sent;
    }

    static Stream<Object> withheld() throws ReflectiveOperationException {
        Attributes attributes = new Attributes();
        attributes.put("pin", SECRET);
        return Stream.of(List.of(new Masked(SECRET)), new Narrowed(), new Fieldless(), attributes, Map.of(new Key("Ada", SECRET), 1),
                sent("as", new Sub()), sent("contentAs", List.of(new Sub())), sent("typed", new Sub()), sent("text", new Sub()),
                sent("nulled", SECRET), sent("reference", new Sub()), sent("filtered", SECRET), sent("birthday", LocalDate.of(1984, 3, 4)),
                sent("level", Level.L1984));
    }

    @ParameterizedTest
    @MethodSource("withheld")
    void whatJacksonWithholdsIsNotPublished(Object value) throws IOException {
        assertThat(JACKSON.writeValueAsString(value)).doesNotContain(SECRET);
        assertThat(json(value, "jsonMapper=builtin")).contains(SECRET);

        assertThatThrownBy(() -> write(value)).hasMessageContainingAll("would publish", "jsonMapper=jackson");
    }

    @Test
    void whatOnlyJacksonWritesIsNotLost() throws Exception {
        for (Object value : List.of(new Detected(), new Viewed())) {
            assertThat(JACKSON.writeValueAsString(value)).contains(SECRET);
            assertThatThrownBy(() -> write(value)).hasMessageContaining("leave out pin");
            assertThatThrownBy(() -> read(value.getClass(), "{'name':'Ada','pin':'1'}")).hasMessageContaining("drop the member pin");
        }
        assertThat(JACKSON.writeValueAsString(sent("polymorphic", new Sub()))).contains("$Sub");
        assertThatThrownBy(() -> write(sent("polymorphic", new Sub()))).hasMessageContaining("type id of polymorphic");
    }

    static Stream<Arguments> misread() {
        return Stream.of(Arguments.of("admin", "true"), Arguments.of("listed", "'x'"),
                Arguments.of("level", "'L1984'"), Arguments.of("users", "[{'pin':'1'}]"), Arguments.of("day", "'2026-03-04'"),
                Arguments.of("at", "'2026-03-04T10:00:00'"), Arguments.of("amount", "5"), Arguments.of("as", "{'name':'Ada','pin':'1'}"),
                Arguments.of("polymorphic", "{'@class':'" + Sub.class.getName() + "','name':'Ada'}"), Arguments.of("state", "null"),
                Arguments.of("notes", "['a',null]"), Arguments.of("tags", "['b']"), Arguments.of("id", "'x'"), Arguments.of("side", "'BUY'"));
    }

    /** Two beans of release 0.4 that share a class exchange such a member, typically a generated id. */
    @Test
    void aReadOnlyMemberIsReadAsItWasWritten() throws Exception {
        Object received = read(Received.class, "{\"role\":\"root\"}", "jsonMode=normal");

        assertThat(((Received) received).role).isEqualTo("root");
    }

    @ParameterizedTest
    @MethodSource("misread")
    void whatJacksonReadsOtherwiseIsRefused(String member, String value) throws Exception {
        String json = ("{'" + member + "':" + value + "}").replace('\'', '"');
        Object byJackson = Received.class.getField(member).get(JACKSON.readValue(json, Received.class));
        Object byJsonb = Received.class.getField(member).get(read(Received.class, json, "jsonMapper=builtin"));
        assertThat(JACKSON.writeValueAsString(byJsonb)).isNotEqualTo(JACKSON.writeValueAsString(byJackson));

        assertThatThrownBy(() -> read(Received.class, json, "jsonMode=lenient")).hasMessageContainingAll("ignores Jackson's", "jsonMapper=jackson");
    }

    @Test
    void aClassWithADeserializerOfItsOwnIsRefused() throws IOException {
        assertThat(JACKSON.readValue("\"Ada\"", Converted.class).name()).isEqualTo("?");

        assertThatThrownBy(() -> read(Converted[].class, "[{'name':'Ada'}]")).hasMessageContaining("without @JsonDeserialize");
    }

    @Test
    void beansThatShareAClassKeepItsFormat() {
        LocalDate day = LocalDate.of(2026, 3, 4);
        Shared shared = new Shared(new Id("e"), "r", day, 995, day, new Date(0), new Base(), List.of("a"), null);

        assertThat(write(shared)).isEqualTo(write(shared, "jsonMapper=builtin"));
        assertThat(read(Shared.class, write(shared))).usingRecursiveComparison().isEqualTo(shared);
        assertThat(json(new Sent())).isEqualTo("{}");
        assertThat(read(Received.class, "{'admin':null,'users':[{'name':'Ada'}],'day':'2026-03-03','state':'paid','polymorphic':{'name':'Ada'}}"))
                .extracting("day", "state").containsExactly(LocalDate.of(2026, 3, 3), "paid");
    }
}
