package org.milena.jms.message;

import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.milena.common.DeadLetterHeaders;
import org.milena.protocol.jms.JmsHeaders;
import org.milena.protocol.jms.ValueType;

/** The properties of a message or a producer, in the order in which they were set. Not thread-safe. */
public final class MessageProperties {

    /** Selectors ignore the case of keywords, but applications written for Artemis may have a property such as "in". */
    private static final Set<String> KEYWORDS = Set.of("NULL", "TRUE", "FALSE", "NOT", "AND", "OR", "BETWEEN", "LIKE", "IN", "IS", "ESCAPE");

    /**
     * Stands for a header that is not a value of its type.
     *
     * @param bytes a binary header, which is sent on unchanged; null if the property cannot be sent either
     */
    record Unreadable(String cause, byte[] bytes) {
    }

    private final Map<String, Object> values = new LinkedHashMap<>();

    /**
     * Sets a property to a Boolean, Byte, Short, Integer, Long, Float, Double, String or null.
     *
     * @throws IllegalArgumentException if the name is null or empty
     * @throws MessageFormatException   if the value has another type
     * @throws JMSException             if the name is reserved, or is not an identifier of a selector
     */
    public void set(String name, Object value) throws JMSException {
        checkName(name);
        ValueType type = ValueType.of(value);
        if (type == null || !type.isPropertyType()) {
            throw new MessageFormatException("The property " + name + " must be a boolean, a number of a primitive type or a string, but is a "
                    + value.getClass().getTypeName());
        }
        values.put(name, value);
        ArtemisProperties.updateGroupAlias(values, name, value);
    }

    /** Returns null for a missing property. */
    public Object getObject(String name) throws JMSException {
        Object value = values.get(name);
        if (value instanceof Unreadable unreadable) {
            throw new MessageFormatException(unreadable.cause());
        }
        return value;
    }

    public boolean getBoolean(String name) throws JMSException {
        return Conversions.toBoolean(getObject(name));
    }

    public byte getByte(String name) throws JMSException {
        return Conversions.toByte(getObject(name));
    }

    public short getShort(String name) throws JMSException {
        return Conversions.toShort(getObject(name));
    }

    public int getInt(String name) throws JMSException {
        return Conversions.toInt(getObject(name));
    }

    public long getLong(String name) throws JMSException {
        return Conversions.toLong(getObject(name));
    }

    public float getFloat(String name) throws JMSException {
        return Conversions.toFloat(getObject(name));
    }

    public double getDouble(String name) throws JMSException {
        return Conversions.toDouble(getObject(name));
    }

    public String getString(String name) throws JMSException {
        return Conversions.toText(getObject(name));
    }

    public boolean exists(String name) {
        return values.containsKey(name);
    }

    /** An unmodifiable view. */
    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    public void clear() {
        values.clear();
    }

    /** The map itself, for the codec: the header of a Kafka client can have any name, and can be {@link Unreadable}. */
    Map<String, Object> values() {
        return values;
    }

    private static void checkName(String name) throws JMSException {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("The name of a property must not be null or empty");
        }
        if (JmsHeaders.isReserved(name)) {
            throw new JMSException("The name " + name + " is reserved for a header of the message, and cannot be that of a property");
        }
        // Applications copy all the properties of a dead letter to a new message, so those that Milena added are accepted. They are not sent.
        if (!isIdentifier(name) && !DeadLetterHeaders.isAddedByBrokerOrAdapter(name)) {
            throw new JMSException("The property name '" + name + "' must be a Java identifier, and not a keyword of selectors");
        }
    }

    private static boolean isIdentifier(String name) {
        for (int i = 0; i < name.length();) {
            int character = name.codePointAt(i);
            if (!(i == 0 ? Character.isJavaIdentifierStart(character) : Character.isJavaIdentifierPart(character))) {
                return false;
            }
            i += Character.charCount(character);
        }
        return !KEYWORDS.contains(name);
    }
}
