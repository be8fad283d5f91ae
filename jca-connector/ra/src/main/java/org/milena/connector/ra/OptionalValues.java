package org.milena.connector.ra;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Reads a key or value that is declared as an {@code Optional} like its content, and a missing key or a tombstone as an empty one. */
final class OptionalValues {

    private static final Map<Class<?>, Object> EMPTY = Map.of(Optional.class, Optional.empty(), OptionalInt.class, OptionalInt.empty(),
            OptionalLong.class, OptionalLong.empty(), OptionalDouble.class, OptionalDouble.empty());

    private OptionalValues() {
    }

    /** Returns the content of an {@code Optional}, and any other type as it is. JSON-B reads an {@code Optional} of an unknown type itself. */
    static Type content(Type type) {
        if (!(type instanceof ParameterizedType generic) || generic.getRawType() != Optional.class) {
            return type;
        }
        Type argument = generic.getActualTypeArguments()[0];
        Type content = argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
        boolean known = content != Object.class && (content instanceof Class || content instanceof ParameterizedType);
        return known ? content : type;
    }

    /** Returns the reader itself unless the declared class is one of the optionals. */
    static RecordReader.FieldReader wrap(Class<?> declared, RecordReader.FieldReader reader) {
        Object empty = EMPTY.get(declared);
        if (empty == null) {
            return reader;
        }
        return (topic, headers, data) -> {
            Object value = reader.read(topic, headers, data);
            if (value == null) {
                return empty;
            }
            return declared == Optional.class && !(value instanceof Optional) ? Optional.of(value) : value;
        };
    }
}
