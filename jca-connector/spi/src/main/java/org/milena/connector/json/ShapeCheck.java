package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Refuses JSON that does not fit its type. Yasson would read one element of an array as the object, "yes" as false, and 12.5 as 12. Thread-safe.
 *
 * @param classes returns the mapping of a class
 */
record ShapeCheck(Function<Class<?>, JsonClass> classes) {

    /** A type, and what the type variables in it stand for. */
    private record Bound(Type type, Map<Type, Bound> variables) {

        Bound with(Type other) {
            Type upper = other instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : other;
            return upper instanceof TypeVariable ? variables.getOrDefault(upper, new Bound(Object.class, Map.of())) : new Bound(upper, variables);
        }

        /** The last one is the element of a collection, and the value of a map. */
        Bound lastArgument() {
            Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[] {Object.class};
            return with(arguments[arguments.length - 1]);
        }

        /** For the properties of this type. */
        Bound members() {
            Map<Type, Bound> own = new HashMap<>();
            for (Bound each = this; each != null; each = each.superclass(own)) {
                Type[] arguments = each.type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
                for (int i = 0; i < arguments.length; i++) {
                    own.put(JsonClass.erase(each.type).getTypeParameters()[i], each.with(arguments[i]));
                }
            }
            return new Bound(type, own);
        }

        private Bound superclass(Map<Type, Bound> own) {
            Type parent = JsonClass.erase(type).getGenericSuperclass();
            return parent == null ? null : new Bound(parent, own);
        }
    }

    /** @throws JsonbException naming the property that does not fit */
    void check(JsonValue value, Type type) {
        check(value, new Bound(type, Map.of()), "the value");
    }

    private void check(JsonValue value, Bound bound, String place) {
        Class<?> type = JsonClass.erase(bound.type());
        if (value.getValueType() == JsonValue.ValueType.NULL) {
            require(!type.isPrimitive(), value, type, place);
            return;
        }
        JsonClass mapping = classes.apply(type);
        switch (bound.type() instanceof GenericArrayType ? JsonClass.Kind.SEQUENCE : mapping.kind()) {
            case SCALAR -> require(fits(value, MethodType.methodType(type).wrap().returnType()), value, type, place);
            case OPTIONAL -> check(value, bound.lastArgument(), place);
            case SEQUENCE -> {
                require(value instanceof JsonArray, value, type, place);
                Bound element = bound.type() instanceof GenericArrayType array ? bound.with(array.getGenericComponentType())
                        : type.isArray() ? bound.with(type.getComponentType()) : bound.lastArgument();
                value.asJsonArray().forEach(each -> check(each, element, place));
            }
            case MAP -> {
                if (!(value instanceof JsonArray)) { // Yasson writes a map with complex keys as an array of entries
                    require(value instanceof JsonObject, value, type, place);
                    value.asJsonObject().values().forEach(each -> check(each, bound.lastArgument(), place));
                } else {
                    require(value.asJsonArray().stream().allMatch(each -> each instanceof JsonObject entry && entry.containsKey("key")), value, type,
                            place);
                }
            }
            case BEAN -> {
                require(value instanceof JsonObject, value, type, place);
                checkBean(value.asJsonObject(), bound, mapping);
            }
            default -> require(!JsonValue.class.isAssignableFrom(type) || type.isInstance(value), value, type, place);
        }
    }

    private void checkBean(JsonObject object, Bound bound, JsonClass mapping) {
        JsonbTypeInfo subtypes = mapping.type().getAnnotation(JsonbTypeInfo.class);
        for (JsonbSubtype subtype : subtypes == null ? new JsonbSubtype[0] : subtypes.value()) {
            if (subtype.type() != mapping.type() && mapping.type().isAssignableFrom(subtype.type())
                    && subtype.alias().equals(object.getString(subtypes.key().isEmpty() ? "@type" : subtypes.key(), null))) {
                checkBean(object, bound.with(subtype.type()), classes.apply(subtype.type()));
                return;
            }
        }
        Bound members = bound.members();
        object.forEach((name, value) -> {
            Type property = mapping.readable().get(name);
            if (property != null) {
                check(value, members.with(property), name);
            }
        });
    }

    private static boolean fits(JsonValue value, Class<?> type) {
        String text = value instanceof JsonString string ? string.getString() : null;
        if (value instanceof JsonStructure) {
            return false;
        }
        if (type == Boolean.class) {
            return (text != null ? text : value.toString()).matches("(?i)true|false");
        }
        if (type == Character.class) {
            return text != null && text.length() == 1;
        }
        return !(value instanceof JsonNumber number) || holds(type, number.bigDecimalValue());
    }

    private static boolean holds(Class<?> type, BigDecimal number) {
        if (type == Double.class || type == Float.class) {
            return Double.isFinite(type == Float.class ? number.floatValue() : number.doubleValue());
        }
        int bits = type == Long.class || type == OptionalLong.class ? Long.SIZE : type == Integer.class || type == OptionalInt.class ? Integer.SIZE
                : type == Short.class ? Short.SIZE : type == Byte.class ? Byte.SIZE : 0;
        try {
            return bits == 0 || BigDecimal.valueOf(number.longValueExact()).toBigInteger().bitLength() < bits;
        } catch (ArithmeticException notWhole) {
            return false;
        }
    }

    private static void require(boolean fits, JsonValue value, Class<?> type, String place) {
        if (!fits) {
            String found = value instanceof JsonStructure ? "an " + value.getValueType().name().toLowerCase(Locale.ROOT) : value.toString();
            throw new JsonbException("The JSON does not fit: " + place + " is " + found + ", which a " + type.getSimpleName() + " cannot hold");
        }
    }
}
