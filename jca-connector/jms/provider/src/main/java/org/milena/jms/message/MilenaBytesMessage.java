package org.milena.jms.message;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.milena.protocol.jms.ValueType;

/** A message whose record has the bytes as its value. Values are written as {@link DataOutputStream} writes them. */
public final class MilenaBytesMessage extends MilenaMessage implements BytesMessage {

    private static final byte[] EMPTY = {};
    private static final int MIN_CAPACITY = 64;

    /** While it is written, the body ends at the position. Once it is read-only, the body is the whole array, which is never changed again. */
    private ByteBuffer buffer;

    public MilenaBytesMessage() {
        this(null);
    }

    MilenaBytesMessage(byte[] value) {
        buffer = ByteBuffer.wrap(value == null ? EMPTY : value);
    }

    @Override
    public long getBodyLength() throws JMSException {
        return readable(0).limit();
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return readByte() != 0;
    }

    @Override
    public byte readByte() throws JMSException {
        return readable(1).get();
    }

    @Override
    public int readUnsignedByte() throws JMSException {
        return Byte.toUnsignedInt(readByte());
    }

    @Override
    public int readUnsignedShort() throws JMSException {
        return Short.toUnsignedInt(readShort());
    }

    @Override
    public short readShort() throws JMSException {
        return readable(Short.BYTES).getShort();
    }

    @Override
    public int readInt() throws JMSException {
        return readable(Integer.BYTES).getInt();
    }

    @Override
    public long readLong() throws JMSException {
        return readable(Long.BYTES).getLong();
    }

    @Override
    public float readFloat() throws JMSException {
        return readable(Float.BYTES).getFloat();
    }

    @Override
    public double readDouble() throws JMSException {
        return readable(Double.BYTES).getDouble();
    }

    @Override
    public char readChar() throws JMSException {
        return readable(Character.BYTES).getChar();
    }

    @Override
    public String readUTF() throws JMSException {
        ByteArrayInputStream rest = new ByteArrayInputStream(readable(0).array(), buffer.position(), buffer.remaining());
        try {
            String text = DataInputStream.readUTF(new DataInputStream(rest));
            buffer.position(buffer.limit() - rest.available());
            return text;
        } catch (EOFException e) {
            throw new MessageEOFException("The body ends before the end of the string", null, e);
        } catch (IOException e) {
            throw Conversions.formatError("The bytes are not a string in modified UTF-8: " + e.getMessage(), e);
        }
    }

    @Override
    public int readBytes(byte[] target) throws JMSException {
        return readBytes(target, target.length);
    }

    @Override
    public int readBytes(byte[] target, int length) throws JMSException {
        int remaining = readable(0).remaining();
        Objects.checkFromIndexSize(0, length, target.length);
        int count = Math.min(length, remaining);
        buffer.get(target, 0, count);
        return remaining == 0 ? -1 : count;
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        writeByte((byte) (value ? 1 : 0));
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        writable(1).put(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        writable(Short.BYTES).putShort(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        writable(Integer.BYTES).putInt(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        writable(Long.BYTES).putLong(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        writable(Float.BYTES).putFloat(value);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        writable(Double.BYTES).putDouble(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        writable(Character.BYTES).putChar(value);
    }

    @Override
    public void writeUTF(String value) throws JMSException {
        checkBodyWritable();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(value);
        } catch (IOException e) {
            throw Conversions.formatError("writeUTF is limited to 65535 bytes. Use writeBytes for a longer string", e);
        }
        writeBytes(bytes.toByteArray());
    }

    @Override
    public void writeBytes(byte[] value) throws JMSException {
        writeBytes(value, 0, value.length);
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        checkBodyWritable();
        Objects.checkFromIndexSize(offset, length, value.length);
        writable(length).put(value, offset, length);
    }

    @Override
    public void writeObject(Object value) throws JMSException {
        Objects.requireNonNull(value, "A BytesMessage cannot hold null");
        ValueType type = ValueType.of(value);
        if (type == null) {
            throw new MessageFormatException("A BytesMessage cannot hold a " + value.getClass().getName());
        }
        switch (type) {
            case BOOLEAN -> writeBoolean((Boolean) value);
            case BYTE -> writeByte((Byte) value);
            case SHORT -> writeShort((Short) value);
            case INT -> writeInt((Integer) value);
            case LONG -> writeLong((Long) value);
            case FLOAT -> writeFloat((Float) value);
            case DOUBLE -> writeDouble((Double) value);
            case CHAR -> writeChar((Character) value);
            case STRING -> writeUTF((String) value);
            default -> writeBytes((byte[]) value);
        }
    }

    @Override
    public void reset() throws JMSException {
        buffer = ByteBuffer.wrap(content());
        makeBodyReadOnly();
    }

    @Override
    public void clearBody() throws JMSException {
        super.clearBody();
        buffer = ByteBuffer.wrap(EMPTY);
    }

    @Override
    public <T> T getBody(Class<T> target) throws JMSException {
        reset();
        return super.getBody(target);
    }

    @Override
    Object body() throws JMSException {
        checkReadable(BODY);
        byte[] content = content();
        return content.length == 0 ? null : content.clone();
    }

    @Override
    EncodedBody encodeBody() {
        return new EncodedBody(BodyKind.BYTES, content(), null);
    }

    /** A full buffer's array is shared, because the next write replaces it. */
    private byte[] content() {
        return isBodyReadOnly() || !buffer.hasRemaining() ? buffer.array() : Arrays.copyOf(buffer.array(), buffer.position());
    }

    private ByteBuffer readable(int count) throws JMSException {
        if (!isBodyReadOnly()) {
            throw new MessageNotReadableException("The body is write-only until reset is called");
        }
        checkReadable(BODY);
        if (buffer.remaining() < count) {
            throw new MessageEOFException("The value needs " + count + " bytes, but the body has " + buffer.remaining() + " left");
        }
        return buffer;
    }

    private ByteBuffer writable(int count) throws JMSException {
        checkBodyWritable();
        if (buffer.remaining() < count) {
            int capacity = Math.max(Math.addExact(buffer.position(), count), Math.max(MIN_CAPACITY, 2 * buffer.capacity()));
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
        return buffer;
    }
}
