package org.milena.common.config;

import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.types.Password;

/**
 * Reads values through their declarations. A key that is not set has its default, and an invalid value causes a {@link ConfigException} that
 * names the key. Reading an undeclared key is a programming error.
 *
 * @param prefix precedes each declared name in the source and in errors
 * @param source returns the text that is set for a full name, or null
 */
public record ConfigValues(ConfigKeys keys, String prefix, UnaryOperator<String> source) {

    /** The value of a string or a password; null if it has none. */
    public String getString(String name) {
        Object value = get(name);
        return value instanceof Password password ? password.value() : (String) value;
    }

    public short getShort(String name) {
        return (Short) get(name);
    }

    public int getInt(String name) {
        return (Integer) get(name);
    }

    public long getLong(String name) {
        return (Long) get(name);
    }

    /** Leaves out empty items. */
    public List<String> getList(String name) {
        List<?> items = (List<?>) get(name);
        return items == null ? List.of() : items.stream().map(item -> item.toString().strip()).filter(item -> !item.isEmpty()).toList();
    }

    /** The value in the key's type; null if it is not set and has no default. */
    public Object get(String name) {
        ConfigKey key = keys.get(name);
        if (key == null) {
            throw new IllegalArgumentException("The config key " + prefix + name + " is not declared");
        }
        String text = source.apply(prefix + name);
        return text == null ? key.defaultTyped() : key.named(prefix + name).parse(text);
    }
}
