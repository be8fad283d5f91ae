package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.connector.ra.Payloads.read;
import static org.milena.connector.ra.Payloads.write;

import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import java.beans.ConstructorProperties;
import java.lang.reflect.Type;
import java.time.DayOfWeek;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An object that was written for another class is refused with its cause, and so is what a strict listener does not expect. */
public class JsonMembersTest {

    /** The class of the examples. */
    public record Order(String id, int quantity) {
    }

    /** Nests it. */
    public record Shipment(List<Order> orders, DayOfWeek day, Map<DayOfWeek, String> hours, Optional<String> note) {
    }

    /** Is meant for a CloudEvent. */
    public record Event(String id, Order data) {
    }

    /** Has no state. */
    public record Ping() {
    }

    /** Writes a name that it does not read. */
    public static class Lopsided {
        public int count;
        private String id = "7";

        @JsonbProperty("ref")
        public String getId() {
            return id;
        }

        public void setId(String id) {
            this.id = id;
        }
    }

    /** Names a member only for its constructor. */
    public static class Immutable {
        private final String orderId;

        @JsonbCreator
        public Immutable(@JsonbProperty("order_id") String orderId) {
            this.orderId = orderId;
        }

        public String getOrderId() {
            return orderId;
        }
    }

    /** Names the member of its implementations. */
    public interface HasOrderId {
        @JsonbProperty("order_id")
        void setOrderId(String id);
    }

    /** Inherits the name. */
    public static class Inheriting implements HasOrderId {
        private String orderId;

        @Override
        public void setOrderId(String id) {
            orderId = id;
        }
    }

    /** Has the less obvious kinds of properties. */
    public static class Unusual {
        @JsonbTypeAdapter(CurrencyCode.class)
        public Currency currency;
        private final String name;
        private Integer xAxis;

        @ConstructorProperties("name")
        public Unusual(String other) {
            name = other;
        }

        public String getName() {
            return name;
        }

        public Integer getxAxis() {
            return xAxis;
        }

        public void setxAxis(Integer value) {
            xAxis = value;
        }

        public boolean isNamed() {
            return name != null;
        }
    }

    /** Maps a class that JSON-B does not know. */
    public static class CurrencyCode implements JsonbAdapter<Currency, String> {
        @Override
        public String adaptToJson(Currency currency) {
            return currency.getCurrencyCode();
        }

        @Override
        public Currency adaptFromJson(String code) {
            return Currency.getInstance(code);
        }
    }

    /** The types of parameters. */
    private record Parameters(Optional<Order> order, Optional<String> text, Optional<? extends DayOfWeek> day, Optional<byte[]> bytes,
                              Optional<List<Order>> orders) {

        static Type of(String name) throws NoSuchFieldException {
            return Parameters.class.getDeclaredField(name).getGenericType();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'schema':{'type':'struct'},'payload':{'id':'o-1','quantity':2}}                 | Kafka Connect's envelope
            {'specversion':'1.0','id':'e-9','source':'/shop','type':'t','data':{'id':'o-1'}} | a structured CloudEvent
            {'before':null,'after':{'id':'o-1'},'source':{},'op':'c'}                        | a change event of Debezium
            {'Id':'o-1','Quantity':2}                                                        | drop the member Id
            {'id':'o-1','QUANTITY':2}                                                        | reads it as quantity
            {'name':'Ada','age':36}                                                          | the members name, age, of which
            """)
    void anObjectOfAnotherKindIsRefusedUnlessTheListenerIsLenient(String json, String cause) {
        assertThatThrownBy(() -> read(Order.class, json)).hasMessageContaining(cause);
        assertThatThrownBy(() -> read(Shipment.class, "{'orders':[" + json + "]}")).hasMessageContaining(cause);

        assertThat(read(Order.class, json, "jsonMode=lenient")).extracting("quantity").isEqualTo(0);
    }

    @Test
    void addedAndMissingMembersAreAccepted() {
        assertThat(read(Order.class, "{'id':'o-1','new':1,'Id':2,'schema':1,'payload':2}")).isEqualTo(new Order("o-1", 0));
        assertThat(read(Order.class, "{}")).isEqualTo(new Order(null, 0));
        assertThat(read(Ping.class, "{'at':1}")).isEqualTo(new Ping());
        assertThat(read(Event.class, "{'specversion':'1.0','id':'e-9','source':'/shop','type':'t','data':{'id':'o-1','quantity':2}}"))
                .isEqualTo(new Event("e-9", new Order("o-1", 2)));
    }

    @Test
    void everyKindOfPropertyCountsAsKnown() {
        assertThat(read(Unusual.class, "{'currency':'EUR'}")).extracting("currency").hasToString("EUR");
        assertThat(read(Unusual.class, "{'name':'a'}")).extracting("name").isEqualTo("a");
        assertThat(((Inheriting) read(Inheriting.class, "{'order_id':'7'}")).orderId).isEqualTo("7");
        assertThat(read(Unusual.class, "{'xAxis':3}")).extracting("xAxis").isEqualTo(3);
        assertThat(read(Unusual.class, write(new Unusual(null)))).extracting("name").isNull();
        assertThat(read(Unusual.class, "{'currency':'EUR','name':'a','named':true,'xAxis':null}", "jsonMode=strict")).isInstanceOf(Unusual.class);
    }

    @Test
    void aMemberThatTheClassWritesButDoesNotReadIsRefused() {
        assertThatThrownBy(() -> read(Lopsided.class, write(new Lopsided()))).hasMessageContainingAll("member ref", "reads it as id");
        assertThatThrownBy(() -> read(Immutable.class, write(new Immutable("7")))).hasMessageContaining("reads it as order_id");
    }

    @Test
    void aStrictListenerRefusesUnknownAndMissingMembers() {
        String strict = "jsonMode=strict";

        assertThatThrownBy(() -> read(Order.class, "{'id':'o-1','quantity':2,'new':null}", strict)).hasMessageEndingWith("has no property new");
        assertThatThrownBy(() -> read(Shipment.class, "{'orders':[{'id':'o-1'}],'day':null,'hours':{}}", strict))
                .hasMessageContaining("Order lacks quantity");
        assertThat(read(Shipment.class, "{'orders':[],'day':null,'hours':{}}", strict))
                .isEqualTo(new Shipment(List.of(), null, Map.of(), Optional.empty()));
        assertThatThrownBy(() -> read(Order.class, "{}", "jsonMode=exact")).hasMessageContaining("lenient, normal or strict");
        assertThatThrownBy(() -> read(Order.class, "{}", strict, "valueDeserializer=x.Y")).hasMessageContaining("no effect");
    }

    @Test
    void anUnknownConstantIsNamedWithTheKnownOnes() {
        assertThatThrownBy(() -> read(Shipment.class, "{'day':'SOMEDAY'}"))
                .hasMessageContainingAll("day is \"SOMEDAY\", which is no constant of java.time.DayOfWeek", "MONDAY, TUESDAY");
        assertThatThrownBy(() -> read(Shipment.class, "{'hours':{'monday':'9'}}")).hasMessageContaining("a key of hours is \"monday\"");
        assertThatThrownBy(() -> read(DayOfWeek.class, "SOMEDAY")).hasMessageContaining("the value is \"SOMEDAY\"");
    }

    @Test
    void anOptionalIsEmptyForATombstoneAndOtherwiseHasWhatASenderWrote() throws NoSuchFieldException {
        Order order = new Order("o-1", 2);
        Map<String, Object> values = Map.of("order", order, "text", "plain {text}", "day", DayOfWeek.MONDAY, "orders", List.of(order));
        for (Map.Entry<String, Object> each : values.entrySet()) {
            Type type = Parameters.of(each.getKey());
            assertThat(read(type, (byte[]) null)).isEqualTo(Optional.empty());
            assertThat(read(type, write(Optional.empty()))).isEqualTo(Optional.empty());
            assertThat(read(type, write(each.getValue()))).isEqualTo(Optional.of(each.getValue()));
            assertThat(read(type, write(Optional.of(each.getValue())))).isEqualTo(Optional.of(each.getValue()));
        }
        assertThat(((Optional<?>) read(Parameters.of("bytes"), write(Optional.of(new byte[] {-1})))).orElseThrow()).isEqualTo(new byte[] {-1});
        assertThat(read(OptionalInt.class, (byte[]) null)).isEqualTo(OptionalInt.empty());
        assertThat(read(Parameters.of("text"), "a", "valueDeserializer=org.apache.kafka.common.serialization.StringDeserializer"))
                .isEqualTo(Optional.of("a"));
    }
}
