package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.milena.cdi.ReceivedRecord;
import org.milena.cdi.SendException;

/** A test converts keys and values with the mapper, the mode and the serializers of its application. */
@MilenaTest
public class FormatsTest {

    private static final Formats JACKSON = Formats.DEFAULT.jsonMapper(new ObjectMapper());

    private final String topic = "topic-" + UUID.randomUUID();

    /** Is written for Jackson. */
    public record Customer(@JsonProperty("full_name") String name, @JsonIgnore String card) {
    }

    @Test
    void aMapperAppliesOnlyWhereItIsChosen(TestBroker broker) {
        TestBroker jackson = broker.with(JACKSON);
        jackson.send(topic, null, new Customer("Ada", "1234"));

        assertThat(broker.awaitValues(topic, 1, String.class)).containsExactly("{\"full_name\":\"Ada\"}");
        assertThat(jackson.awaitValues(topic, 1, Customer.class)).containsExactly(new Customer("Ada", null));
        assertThat(jackson.awaitValues(topic, 1, JsonNode.class).get(0).get("full_name").asText()).isEqualTo("Ada");
        assertThatThrownBy(() -> broker.awaitValues(topic, 1, Customer.class)).hasMessageContaining("drop the member full_name");
        assertThatThrownBy(() -> broker.send(topic, null, new Customer("Ada", "1234"))).hasMessageContaining("publish card");
    }

    @Test
    void aRecordingSenderRefusesWhatItsFormatsRefuse() {
        RecordingSender<Customer> chosen = new RecordingSender<>(topic, JACKSON);
        chosen.send(new Customer("Ada", "1234"));

        assertThat(chosen.values()).hasSize(1);
        assertThatThrownBy(() -> new RecordingSender<Customer>().send(new Customer("Ada", "1234"))).isInstanceOf(SendException.class);
    }

    @Test
    void aStrictReaderRefusesAMissingMember(TestBroker broker) {
        broker.send(topic, null, "{\"id\":\"o-1\"}");

        assertThat(broker.awaitValues(topic, 1, Order.class)).containsExactly(new Order("o-1", 0));
        assertThatThrownBy(() -> broker.with(Formats.DEFAULT.jsonMode("strict")).awaitValues(topic, 1, Order.class))
                .hasMessageContaining("lacks quantity");
    }

    @Test
    void kafkaSerializersWriteAndReadWithTheHeaders(TestBroker broker) {
        StringSerializer tagging = new StringSerializer() {
            @Override
            public byte[] serialize(String name, Headers headers, String data) {
                headers.add("tag", "own".getBytes(StandardCharsets.UTF_8));
                return serialize(name, data);
            }
        };
        TestBroker kafka = broker.with(Formats.DEFAULT.keySerializer(new LongSerializer()).keyDeserializer(new LongDeserializer())
                .valueSerializer(tagging).valueDeserializer(new StringDeserializer()));
        kafka.send(topic, 7L, "seven");

        List<ReceivedRecord<Long, String>> records = kafka.reader(topic, long.class, String.class).await(1);
        assertThat(records).singleElement().extracting(ReceivedRecord::key, ReceivedRecord::value, record -> record.header("tag"))
                .containsExactly(7L, "seven", "own");
        assertThat(broker.reader(topic, byte[].class, String.class).await(1).get(0).key()).hasSize(Long.BYTES);
    }
}
