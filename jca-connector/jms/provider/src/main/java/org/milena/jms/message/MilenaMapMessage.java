package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.Map;

/** A message whose record has a JSON object as its value. */
public final class MilenaMapMessage extends MilenaMessage implements MapMessage {

    /** Null until first used. */
    private Map<String, Object> entries;
    /** The body of the received record, or null. */
    private EncodedBody encoded;

    public MilenaMapMessage() {
        this(null);
    }

    MilenaMapMessage(EncodedBody encoded) {
        this.encoded = encoded;
    }

    @Override
    public boolean getBoolean(String name) throws JMSException {
        return Conversions.toBoolean(entries().get(name));
    }

    @Override
    public byte getByte(String name) throws JMSException {
        return Conversions.toByte(entries().get(name));
    }

    @Override
    public short getShort(String name) throws JMSException {
        return Conversions.toShort(entries().get(name));
    }

    @Override
    public int getInt(String name) throws JMSException {
        return Conversions.toInt(entries().get(name));
    }

    @Override
    public long getLong(String name) throws JMSException {
        return Conversions.toLong(entries().get(name));
    }

    @Override
    public float getFloat(String name) throws JMSException {
        return Conversions.toFloat(entries().get(name));
    }

    @Override
    public double getDouble(String name) throws JMSException {
        return Conversions.toDouble(entries().get(name));
    }

    @Override
    public char getChar(String name) throws JMSException {
        return Conversions.toChar(entries().get(name));
    }

    @Override
    public String getString(String name) throws JMSException {
        return Conversions.toText(entries().get(name));
    }

    @Override
    public byte[] getBytes(String name) throws JMSException {
        return Conversions.toBytes(getObject(name));
    }

    @Override
    public Object getObject(String name) throws JMSException {
        return Conversions.detached(entries().get(name));
    }

    @Override
    public Enumeration<String> getMapNames() throws JMSException {
        return Collections.enumeration(new ArrayList<>(entries().keySet()));
    }

    @Override
    public boolean itemExists(String name) throws JMSException {
        return entries().containsKey(name);
    }

    @Override
    public void setBoolean(String name, boolean value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setByte(String name, byte value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setShort(String name, short value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setInt(String name, int value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setLong(String name, long value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setFloat(String name, float value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setDouble(String name, double value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setChar(String name, char value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setString(String name, String value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setBytes(String name, byte[] value) throws JMSException {
        setObject(name, value);
    }

    @Override
    public void setBytes(String name, byte[] value, int offset, int length) throws JMSException {
        checkBodyWritable();
        setObject(name, Conversions.slice(value, offset, length));
    }

    @Override
    public void setObject(String name, Object value) throws JMSException {
        checkBodyWritable();
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("The name of a map entry must not be null or empty");
        }
        entries().put(name, Conversions.bodyValue(value));
    }

    @Override
    public void clearBody() throws JMSException {
        super.clearBody();
        entries = null;
        encoded = null;
    }

    @Override
    Object body() throws JMSException {
        Map<String, Object> copy = new LinkedHashMap<>(entries());
        copy.replaceAll((name, value) -> Conversions.detached(value));
        return copy.isEmpty() ? null : copy;
    }

    @Override
    EncodedBody encodeBody() throws JMSException {
        return encoded == null ? JsonBodies.encodeMap(entries()) : encoded;
    }

    private Map<String, Object> entries() throws JMSException {
        if (entries == null) {
            entries = encoded == null ? new LinkedHashMap<>() : JsonBodies.decodeMap(encoded);
        }
        return entries;
    }
}
