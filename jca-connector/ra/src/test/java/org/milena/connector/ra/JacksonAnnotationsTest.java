package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.Payloads.json;
import static org.milena.connector.ra.Payloads.read;
import static org.milena.connector.ra.Payloads.write;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import jakarta.json.bind.annotation.JsonbTransient;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;

/** Without a choice of a mapper, a class that is written for Jackson keeps its JSON-B format, unless Jackson shows that data would be at risk. */
public class JacksonAnnotationsTest {

    private static final String SECRET = "1234";

    private final ObjectMapper jackson = new ObjectMapper();

    /** Renames its members. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Payment(@JsonProperty("ref") String orderId, @JsonAlias("cents") long amount) {
    }

    /** Hides a member. */
    public record Customer(String name, @JsonIgnore String card) {
    }

    /** Hides it from both mappers. */
    public static class Careful {
        public String name = "Ada";
        @JsonIgnore
        @JsonbTransient
        public String card = SECRET;
    }

    /** Only reads a member. */
    public record Login(String name, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
    }

    /** Lists what it hides. */
    @JsonIgnoreProperties("card")
    public record Listed(String name, String card) {
    }

    /** Lists what it shows. */
    @JsonIncludeProperties("name")
    public record Included(String name, String card) {
    }

    /** An application's own annotation. */
    @Retention(RetentionPolicy.RUNTIME)
    @JacksonAnnotationsInside
    @JsonSerialize(using = Stars.class)
    public @interface Masked {
    }

    /** Masks a value. */
    public static class Stars extends JsonSerializer<String> {
        @Override
        public void serialize(String value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString("****");
        }
    }

    /** Masks a member. */
    public record Card(@Masked String number) {
    }

    /** Hides a member of its implementations. */
    public interface HasPin {
        @JsonIgnore
        String getPin();
    }

    /** Inherits an annotation. */
    public static class Account implements HasPin {
        public String name = "Ada";

        @Override
        public String getPin() {
            return SECRET;
        }
    }

    /** Has a field that only Jackson maps. */
    public static class Annotated {
        public String name = "Ada";
        @JsonProperty
        private String code = SECRET;
    }

    /** Collects all other members. */
    public static class Extensible {
        public String name;

        @JsonAnySetter
        void add(String member, Object value) {
            name += member;
        }
    }

    /** Has subtypes that only Jackson tells apart. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    public interface Animal {
    }

    /** One of them. */
    public record Cat(String name) implements Animal {
    }

    /** Contains a tree. */
    public record Audit(String id, JsonNode details) {
    }

    @Test
    void whatJacksonWithholdsIsNotPublished() throws IOException {
        for (Object value : List.of(new Customer("Ada", SECRET), new Login("Ada", SECRET), new Listed("Ada", SECRET), new Included("Ada", SECRET),
                new Card(SECRET), new Account(), Map.of("nested", List.of(new Customer("Ada", SECRET))))) {
            assertThat(jackson.writeValueAsString(value)).doesNotContain(SECRET);

            assertThatThrownBy(() -> write(value)).as("%s", value).hasMessageContainingAll("would publish", "jsonMapper=jackson");
            assertThat(json(value, "jsonMapper=builtin")).contains(SECRET);
        }
    }

    @Test
    void whatOnlyJacksonWritesIsNotLost() throws IOException {
        assertThat(jackson.writeValueAsString(List.of(new Annotated()))).contains(SECRET);
        assertThat(jackson.writeValueAsString(new Cat("Tom"))).contains("@type");

        assertThatThrownBy(() -> write(new Annotated())).hasMessageContaining("leave out code");
        assertThatThrownBy(() -> write(new Cat("Tom"))).hasMessageContaining("type id");
        for (Object tree : List.of(jackson.readTree("{\"cents\":995}"), new Audit("a", jackson.readTree("[1]")),
                new tools.jackson.databind.ObjectMapper().readTree("1"))) {
            assertThatThrownBy(() -> write(tree)).hasMessageContaining("lose the data of Jackson's");
            assertThatThrownBy(() -> write(tree, "jsonMapper=builtin")).hasMessageContaining("lose the data of Jackson's");
        }
    }

    @Test
    void whatOnlyJacksonReadsIsNotDropped() {
        assertThatThrownBy(() -> read(Payment.class, "{'ref':'o-1','amount':995}")).hasMessageContainingAll("member ref", "jsonMapper=jackson");
        assertThatThrownBy(() -> read(Payment.class, "{'orderId':'o-1','cents':995}", "jsonMode=lenient")).hasMessageContaining("member cents");
        assertThatThrownBy(() -> read(Annotated.class, "{'name':'Ada','code':'7'}")).hasMessageContaining("member code");
        assertThatThrownBy(() -> read(Extensible.class, "{'name':'Ada','age':36}")).hasMessageContaining("member age");
        assertThatThrownBy(() -> Payloads.listener(Audit.class)).hasMessageContainingAll("JsonNode", "jsonMapper=jackson");
        assertThatThrownBy(() -> Payloads.listener(Animal.class)).hasMessageEndingWith("set jsonMapper=jackson");
    }

    @Test
    void aRecordThatIsNotAtRiskKeepsItsFormat() {
        assertThat(json(new Payment("o-1", 995))).isEqualTo("{\"amount\":995,\"orderId\":\"o-1\"}");
        assertThat(read(Payment.class, "{'amount':995,'orderId':'o-1','new':1}")).isEqualTo(new Payment("o-1", 995));
        assertThat(json(new Customer("Ada", null))).isEqualTo(json(new Careful())).isEqualTo("{\"name\":\"Ada\"}");
        assertThat(json(new Audit("a", null))).isEqualTo("{\"id\":\"a\"}");
        try (ObjectWriter cats = Payloads.writer(Cat.class)) {
            assertThat(cats.write("t", null, new Cat("Tom"), List.of()).value()).asString().isEqualTo("{\"name\":\"Tom\"}");
        }
    }

    @Test
    void theWarningNamesTheClassAndTheChoiceUntilOneIsMade() {
        assertThat(new CheckedJson().warning(Payment[].class).orElseThrow()).contains("Payment", "jsonMapper=jackson", "jsonMapper=builtin");
        assertThat(new CheckedJson().warning(Audit.class).orElseThrow()).contains("JsonNode");
        assertThat(new CheckedJson().warning(JsonMembersTest.Shipment.class)).isEmpty();
        assertThat(new CheckedJson(CheckedJson.BUILT_IN, JsonMode.NORMAL).warning(Payment.class)).isEmpty();
    }
}
