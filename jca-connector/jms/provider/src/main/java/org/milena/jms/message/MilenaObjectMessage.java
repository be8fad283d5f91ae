package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.ObjectMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;

/** A message whose record has a serialized Java object as its value. Each read deserializes a new copy; nothing else deserializes it. */
public final class MilenaObjectMessage extends MilenaMessage implements ObjectMessage {

    private final ObjectFilter filter;
    private byte[] serialized;
    /** The class of the object that {@link #setObject} was given. Null if the bytes came from a record, and must pass the filter. */
    private Class<?> ownClass;

    public MilenaObjectMessage(ObjectFilter filter) {
        this(filter, null);
    }

    MilenaObjectMessage(ObjectFilter filter, byte[] serialized) {
        this.filter = filter;
        this.serialized = serialized;
    }

    @Override
    public void setObject(Serializable object) throws JMSException {
        checkBodyWritable();
        serialized = object == null ? null : serialize(object);
        ownClass = object == null ? null : object.getClass();
    }

    @Override
    public Serializable getObject() throws JMSException {
        if (serialized == null) {
            return null;
        }
        return ownClass == null ? ObjectReader.readReceived(serialized, filter, System::nanoTime) : ObjectReader.readOwn(serialized, ownClass);
    }

    @Override
    public void clearBody() throws JMSException {
        super.clearBody();
        serialized = null;
        ownClass = null;
    }

    @Override
    Object body() throws JMSException {
        return getObject();
    }

    @Override
    EncodedBody encodeBody() {
        return new EncodedBody(BodyKind.OBJECT, serialized, null);
    }

    private static byte[] serialize(Serializable object) throws JMSException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        } catch (IOException e) {
            throw Conversions.formatError("Cannot serialize the " + object.getClass().getName() + ": " + e, e);
        }
        return bytes.toByteArray();
    }
}
