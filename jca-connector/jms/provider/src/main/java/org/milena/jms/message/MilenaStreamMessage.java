package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.StreamMessage;
import java.util.ArrayList;
import java.util.List;

/** A message whose record has a JSON array as its value. A read that fails does not advance the position. */
public final class MilenaStreamMessage extends MilenaMessage implements StreamMessage {

    /** How the last read ended, which decides what {@link #readBytes} does next. */
    private enum LastRead {
        /** With a whole value, or with the -1 after a byte array. */
        VALUE,
        /** Within a byte array, whose rest must be read next. */
        PART_OF_ARRAY,
        /** With the end of a byte array that filled the buffer. The next readBytes returns -1. */
        FULL_BUFFER,
        /** With the end of a byte array that did not fill the buffer. For callers that loop until -1, that is returned unless an array follows. */
        SHORT_BUFFER
    }

    /** Null until first used. */
    private List<Object> values;
    /** The body of the received record, or null. */
    private EncodedBody encoded;
    private int position;
    private int arrayOffset;
    private LastRead lastRead = LastRead.VALUE;

    public MilenaStreamMessage() {
        this(null);
    }

    MilenaStreamMessage(EncodedBody encoded) {
        this.encoded = encoded;
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return advance(Conversions.toBoolean(peek()));
    }

    @Override
    public byte readByte() throws JMSException {
        return advance(Conversions.toByte(peek()));
    }

    @Override
    public short readShort() throws JMSException {
        return advance(Conversions.toShort(peek()));
    }

    @Override
    public int readInt() throws JMSException {
        return advance(Conversions.toInt(peek()));
    }

    @Override
    public long readLong() throws JMSException {
        return advance(Conversions.toLong(peek()));
    }

    @Override
    public float readFloat() throws JMSException {
        return advance(Conversions.toFloat(peek()));
    }

    @Override
    public double readDouble() throws JMSException {
        return advance(Conversions.toDouble(peek()));
    }

    @Override
    public char readChar() throws JMSException {
        return advance(Conversions.toChar(peek()));
    }

    @Override
    public String readString() throws JMSException {
        return advance(Conversions.toText(peek()));
    }

    @Override
    public Object readObject() throws JMSException {
        return advance(Conversions.detached(peek()));
    }

    @Override
    public int readBytes(byte[] buffer) throws JMSException {
        if (lastRead == LastRead.FULL_BUFFER || lastRead == LastRead.SHORT_BUFFER && !isAtArray()) {
            lastRead = LastRead.VALUE;
            return -1;
        }
        byte[] array = Conversions.toBytes(lastRead == LastRead.PART_OF_ARRAY ? values.get(position) : peek());
        if (array == null) {
            return advance(-1);
        }
        int count = Math.min(buffer.length, array.length - arrayOffset);
        System.arraycopy(array, arrayOffset, buffer, 0, count);
        arrayOffset += count;
        if (arrayOffset < array.length) {
            lastRead = LastRead.PART_OF_ARRAY;
        } else {
            position++;
            arrayOffset = 0;
            lastRead = count == buffer.length ? LastRead.FULL_BUFFER : LastRead.SHORT_BUFFER;
        }
        return count;
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeString(String value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeBytes(byte[] value) throws JMSException {
        writeObject(value);
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        checkBodyWritable();
        values().add(Conversions.slice(value, offset, length));
    }

    @Override
    public void writeObject(Object value) throws JMSException {
        checkBodyWritable();
        values().add(Conversions.bodyValue(value));
    }

    @Override
    public void reset() throws JMSException {
        makeBodyReadOnly();
        rewind();
    }

    @Override
    public void clearBody() throws JMSException {
        super.clearBody();
        values = null;
        encoded = null;
        rewind();
    }

    @Override
    Object body() throws JMSException {
        throw new MessageFormatException("The body of a StreamMessage cannot be read as one object");
    }

    @Override
    EncodedBody encodeBody() throws JMSException {
        return encoded == null ? JsonBodies.encodeStream(values()) : encoded;
    }

    private List<Object> values() throws JMSException {
        if (values == null) {
            values = encoded == null ? new ArrayList<>() : JsonBodies.decodeStream(encoded);
        }
        return values;
    }

    private Object peek() throws JMSException {
        if (!isBodyReadOnly()) {
            throw new MessageNotReadableException("The body is write-only until reset is called");
        }
        if (lastRead == LastRead.PART_OF_ARRAY) {
            throw new MessageFormatException("The rest of the byte array must be read before the next value");
        }
        if (position == values().size()) {
            throw new MessageEOFException("The stream has no more values");
        }
        return values.get(position);
    }

    private boolean isAtArray() {
        return position < values.size() && (values.get(position) == null || values.get(position) instanceof byte[]);
    }

    private <T> T advance(T result) {
        position++;
        lastRead = LastRead.VALUE;
        return result;
    }

    private void rewind() {
        position = 0;
        arrayOffset = 0;
        lastRead = LastRead.VALUE;
    }
}
