package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.TextMessage;
import org.milena.protocol.jms.JmsFields;

/** A message whose record has the text as its value, in UTF-8. A null text is a null value. */
public final class MilenaTextMessage extends MilenaMessage implements TextMessage {

    private String text;
    /** The value of the received record, or null. */
    private byte[] encoded;

    public MilenaTextMessage() {
        this(null);
    }

    MilenaTextMessage(byte[] encoded) {
        this.encoded = encoded;
    }

    @Override
    public String getText() throws JMSException {
        checkReadable(BODY);
        if (text == null && encoded != null) {
            text = JmsFields.text(encoded);
            if (text == null) {
                throw new MessageFormatException("The value of the record is not valid UTF-8, so it cannot be read as text");
            }
        }
        return text;
    }

    @Override
    public void setText(String value) throws JMSException {
        checkBodyWritable();
        text = value;
    }

    @Override
    public void clearBody() throws JMSException {
        super.clearBody();
        text = null;
        encoded = null;
    }

    @Override
    Object body() throws JMSException {
        return getText();
    }

    @Override
    EncodedBody encodeBody() throws JMSException {
        return new EncodedBody(BodyKind.TEXT, encoded == null ? Conversions.utf8(text, "the text") : encoded, null);
    }
}
