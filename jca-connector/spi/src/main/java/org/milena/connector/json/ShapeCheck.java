package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.stream.JsonGenerator;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Refuses one JSON value if it does not fit its type. Yasson would read one element of an array as the object, "yes" as false, and 12.5 as 12.
 * It also collects the {@link Times} that need a correction.
 */
final class ShapeCheck {

    private static final String MAPPER_HINT = ". If Jackson or Spring has written it, set jsonMapper=jackson";

    private final Function<Class<?>, JsonClass> classes;
    /** Null for an application's own mapper, whose JSON is only corrected. */
    private final MemberCheck members;
    /** By the identity of a JSON string, or of a member's name. */
    private final Map<Object, String> corrections = new IdentityHashMap<>(0);
    private boolean lacksTimeOfDay;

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

        /** The key of a map. */
        Bound keyArgument() {
            Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
            return with(arguments.length == 2 ? arguments[0] : Object.class);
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

    /** @param dateFormat null without one */
    private record Place(String name, JsonbDateFormat dateFormat) {
    }

    /** @param classes returns the mapping of a class */
    ShapeCheck(Function<Class<?>, JsonClass> classes, MemberCheck members) {
        this.classes = classes;
        this.members = members;
    }

    /** @throws JsonbException naming the property that does not fit */
    void check(JsonValue value, Type type) {
        checkPart(value, new Bound(type, Map.of()), new Place("the value", null));
    }

    boolean hasCorrections() {
        return !corrections.isEmpty();
    }

    /** Whether the value has a day where its class needs an instant. */
    boolean lacksTimeOfDay() {
        return lacksTimeOfDay;
    }

    /** Writes the value that has been checked, with its corrections. */
    void writeCorrected(JsonValue value, JsonGenerator out) {
        if (value instanceof JsonObject object) {
            out.writeStartObject();
            object.forEach((name, member) -> writeCorrected(member, out.writeKey(corrections.getOrDefault(name, name))));
            out.writeEnd();
        } else if (value instanceof JsonArray array) {
            out.writeStartArray();
            array.forEach(element -> writeCorrected(element, out));
            out.writeEnd();
        } else if (corrections.containsKey(value)) {
            out.write(corrections.get(value));
        } else {
            out.write(value);
        }
    }

    /** What does not fit JSON-B's default mapping may fit that of an application's mapper. */
    private void checkPart(JsonValue value, Bound bound, Place place) {
        try {
            check(value, bound, place);
        } catch (JsonbException e) {
            if (members != null) {
                throw e;
            }
        }
    }

    private void check(JsonValue value, Bound bound, Place place) {
        Class<?> type = JsonClass.erase(bound.type());
        if (value.getValueType() == JsonValue.ValueType.NULL) {
            require(!type.isPrimitive(), value, type, place);
            return;
        }
        JsonClass mapping = classes.apply(type);
        if (members != null && mapping.kind() != JsonClass.Kind.BEAN && mapping.kind() != JsonClass.Kind.OPEN) {
            members.checkAnnotations(value, type);
        }
        switch (bound.type() instanceof GenericArrayType ? JsonClass.Kind.SEQUENCE : mapping.kind()) {
            case SCALAR -> {
                require(fits(value, MethodType.methodType(type).wrap().returnType(), place), value, type, place);
                checkText(value, value instanceof JsonString string ? string.getString() : value.toString(), type, place);
            }
            case OPTIONAL -> check(value, bound.lastArgument(), place);
            case SEQUENCE -> {
                require(value instanceof JsonArray, value, type, place);
                Bound element = bound.type() instanceof GenericArrayType array ? bound.with(array.getGenericComponentType())
                        : type.isArray() ? bound.with(type.getComponentType()) : bound.lastArgument();
                value.asJsonArray().forEach(each -> check(each, element, place));
            }
            case MAP -> checkMap(value, bound, place);
            case BEAN -> {
                require(value instanceof JsonObject, value, type, place);
                checkBean(value.asJsonObject(), bound, mapping);
            }
            case TREE -> throw new JsonbException("JSON-B cannot read " + place.name() + " as Jackson's " + type.getSimpleName() + ". "
                    + CheckedJson.TREE_REMEDY);
            default -> {
                require(!JsonValue.class.isAssignableFrom(type) || type.isInstance(value), value, type, place);
                if (value instanceof JsonObject object) {
                    checkProperties(object, bound, mapping);
                }
            }
        }
    }

    /** @param source the JSON value, or the name of a member that is the key of a map */
    private void checkText(Object source, String text, Class<?> type, Place place) {
        if (type.isEnum()) {
            checkConstant(text, type, place);
            return;
        }
        String corrected = Times.corrected(text, type, place.dateFormat());
        if (corrected != null) {
            corrections.put(source, corrected);
        }
        lacksTimeOfDay |= Times.lacksTimeOfDay(text, type, place.dateFormat());
    }

    private static void checkConstant(String text, Class<?> type, Place place) {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(text)) {
                return;
            }
        }
        List<Field> constants = Arrays.stream(type.getFields()).filter(Field::isEnumConstant).toList();
        boolean renamed = constants.stream().map(each -> each.getAnnotation(JsonbProperty.class)) // for the versions of JSON-B that apply it
                .anyMatch(name -> name != null && name.value().equals(text));
        if (!renamed) {
            throw new JsonbException("The JSON does not fit: " + place.name() + " is \"" + text + "\", which is no constant of " + type.getName()
                    + ". It has " + MemberCheck.list(constants.stream().map(Field::getName).toList())
                    + (JacksonMapping.findIn(type) == null ? "" : MAPPER_HINT));
        }
    }

    private void checkMap(JsonValue value, Bound bound, Place place) {
        Class<?> type = JsonClass.erase(bound.type());
        if (value instanceof JsonArray entries) { // Yasson writes a map with complex keys as an array of entries
            require(entries.stream().allMatch(each -> each instanceof JsonObject entry && entry.containsKey("key")), value, type, place);
            for (JsonObject entry : entries.getValuesAs(JsonObject.class)) {
                check(entry.get("key"), bound.keyArgument(), place);
                check(entry.getOrDefault("value", JsonValue.NULL), bound.lastArgument(), place);
            }
            return;
        }
        require(value instanceof JsonObject, value, type, place);
        Class<?> keyType = JsonClass.erase(bound.keyArgument().type());
        value.asJsonObject().forEach((key, each) -> {
            if (classes.apply(keyType).kind() == JsonClass.Kind.SCALAR) {
                checkText(key, key, keyType, new Place("a key of " + place.name(), null));
            }
            check(each, bound.lastArgument(), place);
        });
    }

    private void checkBean(JsonObject object, Bound bound, JsonClass mapping) {
        JsonbTypeInfo subtypes = mapping.type().getAnnotation(JsonbTypeInfo.class);
        for (JsonbSubtype subtype : subtypes == null ? new JsonbSubtype[0] : subtypes.value()) {
            if (subtype.type() != mapping.type() && mapping.type().isAssignableFrom(subtype.type())
                    && subtype.alias().equals(object.getString(JsonClass.typeKey(subtypes), null))) {
                checkBean(object, bound.with(subtype.type()), classes.apply(subtype.type()));
                return;
            }
        }
        if (members != null && mapping.kind() == JsonClass.Kind.BEAN) { // a subtype may have a mapping of its own
            members.check(object, mapping);
        }
        checkProperties(object, bound, mapping);
    }

    private void checkProperties(JsonObject object, Bound bound, JsonClass mapping) {
        if (mapping.readable().isEmpty()) {
            return;
        }
        Bound own = bound.members();
        object.forEach((name, value) -> {
            JsonClass.Property property = mapping.readable().get(name);
            if (property == null && members == null) { // the mapper may have a naming strategy
                property = mapping.readable().entrySet().stream().filter(each -> MemberCheck.isRespelled(name, each.getKey()))
                        .map(Map.Entry::getValue).findFirst().orElse(null);
            }
            if (property != null) {
                checkPart(value, own.with(property.type()), new Place(name, property.dateFormat()));
            }
        });
    }

    private static boolean fits(JsonValue value, Class<?> type, Place place) {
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
        if (value instanceof JsonNumber && isTime(type)) {
            return place.dateFormat() != null;
        }
        return !(value instanceof JsonNumber number) || holds(type, number.bigDecimalValue());
    }

    private static boolean isTime(Class<?> type) {
        return Temporal.class.isAssignableFrom(type) || Date.class.isAssignableFrom(type) || Calendar.class.isAssignableFrom(type)
                || type == Duration.class;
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

    private static void require(boolean fits, JsonValue value, Class<?> type, Place place) {
        if (!fits) {
            String found = value instanceof JsonStructure ? "an " + value.getValueType().name().toLowerCase(Locale.ROOT) : value.toString();
            throw new JsonbException("The JSON does not fit: " + place.name() + " is " + found + ", which a " + type.getSimpleName() + " cannot hold"
                    + (isTime(type) || type == byte[].class ? MAPPER_HINT : ""));
        }
    }
}
