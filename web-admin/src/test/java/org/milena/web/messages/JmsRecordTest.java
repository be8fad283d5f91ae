package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.jms.JmsHeaders;

/** The fields that the message browser shows for a JMS message. The header names are the provider's. */
class JmsRecordTest {

    private static List<String> fields(byte[] value, String... namesAndValues) {
        List<Header> headers = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            headers.add(new Header(namesAndValues[i], namesAndValues[i + 1].getBytes(StandardCharsets.UTF_8)));
        }
        return JmsRecord.fields(new StoredRecord(0, Instant.EPOCH, null, -1, value, value == null ? -1 : value.length, headers)).stream()
                .map(field -> field.name() + "=" + field.value()).toList();
    }

    @Test
    void showsTheKindTheDefaultsAndTimes() {
        assertThat(fields(null, "trace", "1")).isEmpty();
        assertThat(fields(null, JmsHeaders.BODY, "map", JmsHeaders.REPLY_TO, "queue://a", JmsHeaders.EXPIRATION, "2000", DeliveryTime.HEADER, "1000"))
                .containsExactly("JMS=MapMessage", "JMSReplyTo=queue://a", "JMSDeliveryMode=PERSISTENT", "JMSPriority=4",
                        "JMSDeliveryTime=1970-01-01T00:00:01Z", "JMSExpiration=1970-01-01T00:00:02Z");
    }

    @Test
    void warnsOfEachKindOfPropertyThatMilenaIgnores() {
        List<Header> headers = Stream.of("region", "_AMQ_GROUP_ID", "_AMQ_ORIG_QUEUE", "_AMQ_DUPL_ID", "_HQ_DUPL_ID", "_AMQ_LVQ_NAME",
                "_HQ_SCHED_DELIVERY", "_HQ_GROUP_ID", "JMS_SUN_COMPRESS", "JMS_SUN_LOG_DEAD_MESSAGES").map(name -> new Header(name, null)).toList();
        assertThat(JmsRecord.warnings(new StoredRecord(0, Instant.EPOCH, null, -1, null, -1, headers))).hasSize(6).first().asString()
                .startsWith("The property _AMQ_DUPL_ID belongs to another JMS provider. Milena does not drop");
    }

    @Test
    void aDeadLetterDoesNotExpire() {
        assertThat(fields(null, JmsHeaders.BODY, "none", JmsHeaders.EXPIRATION, "2000", JmsHeaders.DEAD_LETTER_TIMESTAMP, "1"))
                .containsExactly("JMS=Message", "JMSDeliveryMode=PERSISTENT", "JMSPriority=4");
    }

    @Test
    void theClassOfAnObjectComesFromTheStartOfItsBytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(new ArrayList<String>());
        }
        assertThat(fields(Arrays.copyOf(bytes.toByteArray(), 27), JmsHeaders.BODY, "object")).startsWith("JMS=ObjectMessage (java.util.ArrayList)");
        assertThat(fields(Arrays.copyOf(bytes.toByteArray(), 26), JmsHeaders.BODY, "object")).startsWith("JMS=ObjectMessage");
        assertThat(fields(null, JmsHeaders.BODY, "object")).startsWith("JMS=ObjectMessage");
    }
}
