package org.milena.jms.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.message.Records.TOPIC_ID;
import static org.milena.jms.message.Records.headers;
import static org.milena.jms.message.Records.received;
import static org.milena.jms.message.Records.record;
import static org.milena.jms.message.Records.roundTrip;
import static org.milena.jms.message.Records.sent;

import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.client.ConsumedRecord;
import org.milena.connector.DeadLetter;
import org.milena.connector.RecordHeader;
import org.milena.jms.destination.MilenaTopic;
import org.milena.protocol.DeliveryTime;
import org.milena.protocol.selector.Selector;
import org.milena.testing.Seeds;

/** The record format, in both directions. */
class MessageCodecTest {

    private static final byte[] BINARY = {(byte) 0xff, 1};
    private static final long SENT = 1_800_000_000_000L;

    @Test
    void aMessageIsAPlainRecord() throws Exception {
        MilenaMapMessage message = new MilenaMapMessage();
        message.setInt("count", 3);
        message.setFloat("weight", 0.5f);
        message.setJMSMessageID("ID:1");
        message.setJMSTimestamp(SENT);
        message.setJMSDeliveryTime(SENT);
        message.setStringProperty("JMSXGroupID", "customer-7");
        message.setIntProperty("JMSXDeliveryCount", 5);
        message.setIntProperty("attempt", 2);
        ConsumedRecord record = sent(message);
        assertThat(record.key()).asString(UTF_8).isEqualTo("customer-7");
        assertThat(record.value()).asString(UTF_8).isEqualTo("{\"count\":3,\"weight\":0.5}");
        assertThat(record.timestamp()).isEqualTo(SENT);
        assertThat(headers(record)).containsExactly("JMS_MilenaBody=map", "JMS_MilenaBodyTypes={\"weight\":\"float\"}", "JMSMessageID=ID:1",
                "attempt=2", "JMS_MilenaTypes=attempt=int");
    }

    @Test
    void randomMessagesSurviveSendingForwardingAndAnotherProvider() {
        Seeds.forEach(2, 200, random -> {
            for (int i = 0; i < 200; i++) {
                MilenaMessage message = randomMessage(random);
                ConsumedRecord first = sent(message);
                assertThat(headers(sent(message))).isEqualTo(headers(first));
                List<Object> expected = content(message);
                assertThat(content(received(first))).isEqualTo(expected);
                assertThat(content(roundTrip(received(first)))).isEqualTo(expected);
                assertThat(content(roundTrip(foreign(message)))).isEqualTo(expected);
            }
        });
    }

    @Test
    void aKafkaRecordIsAMessageWithDefaults() throws Exception {
        ConsumedRecord record = record("k", "hello", "trace-id", "a", "trace-id", "b", "blob", BINARY, "JMS_MilenaConnection", "c");
        MilenaMessage message = received(record);
        assertThat(message.getBody(String.class)).isEqualTo("hello");
        assertThat(message.getJMSMessageID()).isEqualTo("ID:" + TOPIC_ID + "-2-7");
        assertThat(message.getJMSRedelivered()).isTrue();
        assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
        assertThat(Collections.list(message.getPropertyNames())).containsExactly("trace-id", "blob", "JMSXGroupID", "JMSXDeliveryCount");
        assertMalformed(() -> message.getStringProperty("blob"), "blob of the record orders-2@7 is not valid UTF-8");
        assertThat(sent(message).headers()).extracting(RecordHeader::key).containsExactly("JMS_MilenaBody", "JMSMessageID", "trace-id", "blob");
        assertThat(sent(message).headers().get(3).value()).isEqualTo(BINARY);
        assertThat(received(record(BINARY, null)).propertyExists("JMSXGroupID")).isFalse();
        assertThat(MessageCodec.header(record, "trace-id")).isEqualTo("b");
        assertThat(MessageCodec.decode(record, new MessageOrigin(TOPIC_ID, null, false, 1, null)).getBody(byte[].class)).hasSize(5);
    }

    @Test
    void aDeadLetterKeepsItsTimestampAndExpiresOnlyWhenSentAgain() throws Exception {
        ConsumedRecord letter = record(null, "a", "JMSExpiration", "9", "milena.deliver-at", "" + SENT, DeadLetter.TIMESTAMP, "5",
                "__dlq.errors.topic", "t", DeadLetter.TIMESTAMP, "6");
        MilenaMessage message = received(letter);
        assertThat(MessageCodec.expiration(letter)).isZero();
        assertThat(message.getJMSExpiration()).isZero();
        assertThat(message.getJMSTimestamp()).isEqualTo(5);
        assertThat(matches("JMSTimestamp = 5 AND JMSExpiration = 0", letter)).isTrue();
        message.setJMSMessageID("ID:2");
        message.setJMSTimestamp(SENT + 1);
        message.setJMSExpiration(SENT + 2);
        assertThat(headers(sent(message))).containsExactly("JMS_MilenaBody=text", "JMSMessageID=ID:2", "JMSExpiration=" + (SENT + 2));
        assertThat(MessageCodec.expiration(sent(message))).isEqualTo(SENT + 2);
    }

    @Test
    void withoutATimestampOnlyAFutureDeliveryTimeIsWritten() throws Exception {
        MilenaMessage message = new MilenaMessage();
        message.setJMSDeliveryTime(Records.APPEND_TIME / 2);
        assertThat(sent(message).deliveryTime()).isNull();
        message.setJMSDeliveryTime(DeliveryTime.MAX_MS);
        assertThat(roundTrip(message).getJMSDeliveryTime()).isEqualTo(DeliveryTime.MAX_MS);
        assertThat(roundTrip(message).getJMSTimestamp()).isZero();
        message.setJMSDeliveryTime(Long.MAX_VALUE);
        assertThatThrownBy(() -> sent(message)).isInstanceOf(JMSException.class).hasMessageContaining("2499");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            map    | [1]                        |              | JSON object is expected
            map    | {"a":{}}                   |              | nested
            map    | {"a":1,"a":2}              |              | occurs twice
            map    | {"a":1} 2                  |              | text follows
            map    | {"a":1                     |              | end-of-input
            map    | {"a":300}                  | {"a":"byte"} | /a is not of the type byte
            map    | {"a":1}                    | {"a":"word"} | unknown type
            map    | {"a":1e999}                |              | type double
            stream | [99999999999999999999]     |              | type long
            stream | [1]                        | 2b           | more types than values
            stream | [1]                        | 9999999999999999999999b | malformed
            stream | [1                         |              | end-of-input
            stream | ["ab"]                     | c            | type char
            none   | a                          |              | JMS_MilenaBody
            xml    | a                          |              | JMS_MilenaBody
            object | abcdef                     |              | invalid stream header
            """)
    void aMalformedBodyFailsWhenItIsRead(String kind, String value, String types, String cause) throws Exception {
        MilenaMessage message = received(record(null, value, "JMS_MilenaBody", kind, "JMS_MilenaBodyTypes", types, "p", "v"));
        assertMalformed(() -> body(message), cause);
        assertThat(message.getStringProperty("p")).isEqualTo("v");
    }

    @Test
    void aMalformedHeaderAffectsOnlyItsGetter() throws Exception {
        ConsumedRecord record = record(null, BINARY, "JMSPriority", "12", "JMSExpiration", "soon", "JMSType", BINARY, "n", "x", "m", "1",
                "JMS_MilenaTypes", "n=int,m=long");
        MilenaMessage message = received(record);
        assertMalformed(message::getJMSPriority, "from 0 to 9");
        assertMalformed(message::getJMSExpiration, "JMSExpiration");
        assertMalformed(message::getJMSType, "UTF-8");
        assertMalformed(() -> message.getBody(String.class), "UTF-8");
        assertMalformed(() -> message.getObjectProperty("n"), "type int");
        assertThat(message.getObjectProperty("m")).isEqualTo(1L);
        assertThat(MessageCodec.expiration(record)).isZero();
        assertThat(matches("m = 1 AND NOT JMSPriority >= 0 AND NOT n = 'x'", record)).isTrue();
        message.setJMSPriority(1);
        assertThat(message.getJMSPriority()).isEqualTo(1);
        assertMalformed(() -> received(record(null, null, "n", "1", "JMS_MilenaTypes", "n")).getStringProperty("n"), "JMS_MilenaTypes");
    }

    @Test
    void aDamagedBatchIsDeliveredButCannotBeReadOrSent() throws Exception {
        ConsumedRecord record = new ConsumedRecord("orders", 2, 7, 9, 1, null, new byte[9], List.of(), new IOException("wrong checksum"));
        MilenaMessage message = received(record);
        assertMalformed(() -> message.getBody(String.class), "wrong checksum");
        assertMalformed(() -> message.getStringProperty("a"), "wrong checksum");
        assertMalformed(message::getJMSReplyTo, "wrong checksum");
        assertMalformed(() -> sent(message), "wrong checksum");
        assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
        assertThat(matches("a = 1", record)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\ud83d", "\ude00a", "\ude00\ud83d", "\ud83d\ude00\ude00"})
    void anUnpairedSurrogateIsRefusedOrPreserved(String text) throws Exception {
        MilenaTextMessage message = new MilenaTextMessage();
        message.setText(text);
        assertMalformed(() -> sent(message), "unpaired surrogate");
        MilenaMapMessage map = new MilenaMapMessage();
        map.setString("v", text);
        assertThat(((MapMessage) roundTrip(map)).getString("v")).isEqualTo(text);
        map.setStringProperty("p", text);
        assertMalformed(() -> sent(map), "unpaired surrogate");
        map.clearProperties();
        map.setInt(text, 1);
        assertMalformed(() -> sent(map), "unpaired surrogate");
    }

    @Test
    void aLongStreamHasAShortHeader() throws Exception {
        MilenaStreamMessage message = new MilenaStreamMessage();
        for (int i = 0; i < 1_004; i++) {
            message.writeObject(i < 2 || i > 1_001 ? "implied" : (Object) (float) i);
        }
        assertThat(MessageCodec.header(sent(message), "JMS_MilenaBodyTypes")).isEqualTo("2-1000f");
    }

    @Test
    void selectorsSeeWhatTheMessageReports() throws Exception {
        MilenaMessage message = new MilenaMessage();
        message.setStringProperty("text", "2");
        message.setByteProperty("number", (byte) 2);
        message.setJMSCorrelationIDAsBytes(BINARY);
        message.setJMSDeliveryMode(DeliveryMode.NON_PERSISTENT);
        assertThat(roundTrip(message).getJMSCorrelationID()).isEqualTo("ID:ff01");
        assertThat(matches("number > 1 AND NOT text > 1 AND text = '2' AND NOT number = '2' AND JMSCorrelationID = 'ID:ff01'"
                + " AND JMSMessageID IS NULL AND JMSTimestamp = 0 AND JMSDeliveryMode = 'NON_PERSISTENT'", sent(message))).isTrue();
        assertThat(matches("text > 1 AND JMSXGroupID = 'k' AND JMSPriority = 4 AND JMSDeliveryMode = 'PERSISTENT' AND JMSExpiration = 0"
                + " AND JMSTimestamp = " + Records.APPEND_TIME + " AND JMSMessageID = 'ID:" + TOPIC_ID + "-2-7'", record("k", null, "text", "2")))
                .isTrue();
        assertThat(matches("JMSXGroupID IS NULL", record(BINARY, null))).isTrue();
        assertThat(matches("a IS NOT NULL", record(null, null, "a", new byte[2 << 20]))).as("over the budget").isFalse();
        assertThat(matches("a = 1", record(null, null, "b", new byte[4 << 20], "a", "1"))).as("too many bytes of headers").isFalse();
    }

    private static boolean matches(String selector, ConsumedRecord record) {
        return MessageCodec.matches(Selector.parse(selector), record, TOPIC_ID);
    }

    private static void assertMalformed(ThrowingCallable call, String cause) {
        assertThatThrownBy(call).isInstanceOf(MessageFormatException.class).hasMessageContaining(cause);
    }

    /** The same message, of a class that the codec does not know. */
    private static Message foreign(MilenaMessage message) {
        return (Message) Proxy.newProxyInstance(Message.class.getClassLoader(), message.getClass().getInterfaces(), (proxy, method, arguments) -> {
            try {
                return method.invoke(message, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private static MilenaMessage randomMessage(Random random) throws JMSException {
        MilenaMessage message = List.of(new MilenaMessage(), new MilenaTextMessage(), new MilenaBytesMessage(), new MilenaMapMessage(),
                new MilenaStreamMessage(), new MilenaObjectMessage(ObjectFilter.of(null))).get(random.nextInt(6));
        for (int i = random.nextInt(12); i > 0; i--) {
            Object value = value(random, 12);
            if (message instanceof TextMessage text) {
                text.setText(text(random));
            } else if (message instanceof BytesMessage bytes && value != null) {
                bytes.writeObject(value);
            } else if (message instanceof MapMessage map) {
                map.setObject("n" + text(random), value);
            } else if (message instanceof StreamMessage stream) {
                stream.writeObject(value);
            } else if (message instanceof ObjectMessage object) {
                object.setObject((Serializable) value);
            }
            message.setObjectProperty("é" + random.nextInt(9), value(random, 10));
        }
        message.setStringProperty("JMSXGroupID", text(random));
        message.setJMSMessageID(text(random));
        message.setJMSCorrelationID(text(random));
        message.setJMSType(text(random));
        message.setJMSReplyTo(random.nextBoolean() ? null : new MilenaTopic("t" + text(random)));
        message.setJMSPriority(random.nextInt(10));
        message.setJMSDeliveryMode(1 + random.nextInt(2));
        message.setJMSTimestamp(SENT);
        message.setJMSDeliveryTime(SENT + random.nextInt(2));
        message.setJMSExpiration(random.nextInt(2) * SENT);
        return message;
    }

    /** The first ten kinds are those of properties. */
    private static Object value(Random random, int kinds) {
        double special = List.of(Double.NaN, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, -0.0, 1.0, 1e22).get(random.nextInt(6));
        Object[] values = {text(random), random.nextBoolean(), (byte) random.nextInt(), (short) random.nextInt(), random.nextInt(),
            random.nextLong() >> random.nextInt(64), Float.intBitsToFloat(random.nextInt()), Double.longBitsToDouble(random.nextLong()), special,
            (float) special, (char) random.nextInt(), BigInteger.valueOf(random.nextLong()).toByteArray()};
        return values[random.nextInt(kinds)];
    }

    private static String text(Random random) {
        String[] texts = {null, "", "7", "NaN", "a,b=\"\\\n\0", "größe \ud83d\ude00 \ufffd"};
        return texts[random.nextInt(texts.length)];
    }

    private static List<Object> content(MilenaMessage message) throws JMSException {
        Map<String, Object> properties = new HashMap<>();
        for (String name : Collections.list(message.getPropertyNames())) {
            properties.put(name, message.getObjectProperty(name));
        }
        properties.remove("JMSXDeliveryCount");
        return Arrays.asList(message.getClass(), body(message), properties, message.getJMSMessageID(), message.getJMSCorrelationID(),
                message.getJMSType(), message.getJMSReplyTo(), message.getJMSPriority(), message.getJMSDeliveryMode(), message.getJMSTimestamp(),
                message.getJMSDeliveryTime(), message.getJMSExpiration());
    }

    private static Object body(MilenaMessage message) throws JMSException {
        if (!(message instanceof StreamMessage stream)) {
            return comparable(message.getBody(Object.class));
        }
        List<Object> values = new ArrayList<>();
        stream.reset();
        try {
            while (true) {
                values.add(comparable(stream.readObject()));
            }
        } catch (MessageEOFException end) {
            return values;
        }
    }

    private static Object comparable(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(entry -> Arrays.asList(entry.getKey(), comparable(entry.getValue()))).toList();
        }
        return value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value;
    }
}
