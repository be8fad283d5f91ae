package org.milena.jms.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.message.Records.received;
import static org.milena.jms.message.Records.record;
import static org.milena.jms.message.Records.roundTrip;
import static org.milena.jms.message.Records.sent;

import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.TextMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.client.ConsumedRecord;

/** The modes, positions and conversions that the specification requires of the message classes. */
class MessageBodiesTest {

    @Test
    void propertiesConvertAsSpecified() throws Exception {
        MessageProperties properties = new MessageProperties();
        properties.set("small", (short) 7);
        properties.set("text", "7");
        assertThat(properties.getLong("small")).isEqualTo(7);
        assertThat(properties.getDouble("text")).isEqualTo(7);
        assertThat(properties.getBoolean("missing")).isFalse();
        assertThatThrownBy(() -> properties.getByte("small")).isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(() -> properties.getFloat("small")).isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(() -> properties.getInt("missing")).isInstanceOf(NumberFormatException.class);
        assertThatThrownBy(() -> properties.getFloat("missing")).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> properties.set("a", 'c')).isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(() -> properties.set("", 1)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a-b", "1a", "LIKE", "JMSPriority", "JMS_MilenaConnection", "milena.deliver-at"})
    void aNameThatIsReservedOrNoIdentifierIsRefused(String name) {
        assertThatThrownBy(() -> new MilenaMessage().setStringProperty(name, "1")).isInstanceOf(JMSException.class).hasMessageContaining(name);
    }

    @Test
    void theBodyAndThePropertiesBecomeWritableSeparately() throws Exception {
        TextMessage message = (TextMessage) received(record(null, "old", "p", "v"));
        assertThatThrownBy(() -> message.setText("new")).isInstanceOf(MessageNotWriteableException.class);
        message.clearBody();
        assertThat(message.getText()).isNull();
        message.setText("new");
        assertThatThrownBy(() -> message.setIntProperty("q", 1)).isInstanceOf(MessageNotWriteableException.class);
        message.clearProperties();
        message.setIntProperty("q", 1);
        assertThat(roundTrip(message).getBody(String.class)).isEqualTo("new");
        assertThat(roundTrip(message).propertyExists("p")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 64, 1_000})
    void aSentRecordIsASnapshot(int size) throws Exception {
        MilenaBytesMessage message = new MilenaBytesMessage();
        message.writeBytes(new byte[size]);
        ConsumedRecord first = sent(message);
        message.writeByte((byte) 1);
        assertThat(sent(message).value()).hasSize(size + 1);
        message.clearBody();
        message.writeInt(-1);
        received(first).getBody(byte[].class)[0] = 1;
        assertThat(first.value()).isEqualTo(new byte[size]);
    }

    @Test
    void aFailedReadOfBytesKeepsThePosition() throws Exception {
        MilenaBytesMessage message = new MilenaBytesMessage();
        message.writeUTF("é");
        message.writeShort((short) 9);
        assertThatThrownBy(message::readByte).isInstanceOf(MessageNotReadableException.class);
        message.reset();
        assertThat(message.readUTF()).isEqualTo("é");
        assertThatThrownBy(message::readInt).isInstanceOf(MessageEOFException.class);
        assertThatThrownBy(message::readUTF).isInstanceOf(MessageEOFException.class);
        assertThat(sent(message).value()).hasSize(6);
        assertThat(message.readUnsignedShort()).isEqualTo(9);
        assertThat(message.readBytes(new byte[1])).isEqualTo(-1);
    }

    @Test
    void aStreamReturnsAnArrayInPieces() throws Exception {
        MilenaStreamMessage message = new MilenaStreamMessage();
        for (Object value : new Object[] {new byte[4], new byte[0], null, new byte[1], "word"}) {
            message.writeObject(value);
        }
        message.reset();
        byte[] buffer = new byte[2];
        assertThat(message.readBytes(buffer)).isEqualTo(2);
        assertThatThrownBy(message::readObject).isInstanceOf(MessageFormatException.class);
        for (int expected : new int[] {2, -1, 0, -1, 1, -1}) {
            assertThat(message.readBytes(buffer)).isEqualTo(expected);
        }
        assertThatThrownBy(message::readInt).isInstanceOf(NumberFormatException.class);
        assertThat(message.readString()).isEqualTo("word");
        assertThatThrownBy(message::readString).isInstanceOf(MessageEOFException.class);
        assertThat(message.isBodyAssignableTo(Object.class)).isFalse();
    }
}
