package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads a class with the application's mapper, and refuses an envelope, or a result that took nothing from its JSON. The mapper's names are unknown,
 * so a result is compared with that of an empty object. Only a suspect's JSON is parsed again. Used by one thread at a time.
 */
final class EmptyResultCheck implements Function<String, Object> {

    private final Class<?> type;
    private final Function<String, Object> reader;
    private final Function<Object, String> writer;
    private final Function<String, JsonValue> parser;
    /** What the mapper creates from an empty object; null if it refuses that. */
    private Object empty;
    /** The fields that are equal in all such instances. Null until the first record, because the mapper may not be usable earlier. */
    private List<Field> comparable;

    EmptyResultCheck(Class<?> type, Function<String, Object> reader, Function<Object, String> writer, Function<String, JsonValue> parser) {
        this.type = type;
        this.reader = reader;
        this.writer = writer;
        this.parser = parser;
    }

    @Override
    public Object apply(String text) {
        Object result = reader.apply(text);
        if (result == null) {
            return null;
        }
        boolean isEmpty = isEmpty(result);
        boolean suspect = isEmpty || MemberCheck.mayBeEnvelope(text);
        if (suspect && parseOrNull(text) instanceof JsonObject object) {
            Set<String> known = knownNames(result);
            MemberCheck.refuseEnvelope(object, known, result.getClass());
            if (isEmpty && object.values().stream().anyMatch(EmptyResultCheck::hasContent)) {
                MemberCheck.requireKnownMember(object, known, type);
            }
        }
        return result;
    }

    private boolean isEmpty(Object result) {
        if (comparable == null) {
            findComparableFields();
        }
        return result.getClass() == type && !comparable.isEmpty() && comparable.stream().allMatch(field -> isEqual(field, result, empty));
    }

    private void findComparableFields() {
        try {
            empty = reader.apply("{}");
            Object second = reader.apply("{}");
            comparable = JsonClass.fields(type).stream().filter(Field::trySetAccessible).filter(field -> isEqual(field, empty, second)).toList();
        } catch (RuntimeException refusesEmptyObjects) {
            comparable = List.of();
        }
    }

    private static boolean isEqual(Field field, Object one, Object other) {
        return Objects.deepEquals(JsonClass.value(one, field), JsonClass.value(other, field));
    }

    /** The names that the mapper writes, and those of the fields, which it may omit. */
    private Set<String> knownNames(Object result) {
        Set<String> names = new HashSet<>();
        JsonClass.fields(result.getClass()).forEach(field -> names.add(field.getName()));
        names.addAll(JacksonMapping.of(result.getClass()).boundNames());
        try {
            if (parser.apply(writer.apply(result)) instanceof JsonObject written) {
                names.addAll(written.keySet());
            }
            return names;
        } catch (RuntimeException onlyReadable) {
            return names;
        }
    }

    /** The mapper may accept more than JSON, such as comments. */
    private JsonValue parseOrNull(String text) {
        try {
            return parser.apply(text);
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** A member without content leaves an instance empty even if the mapper knows it. */
    private static boolean hasContent(JsonValue value) {
        return switch (value.getValueType()) {
            case OBJECT -> !((JsonObject) value).isEmpty();
            case ARRAY -> !((JsonArray) value).isEmpty();
            case STRING -> !((JsonString) value).getString().isEmpty();
            case NUMBER -> ((JsonNumber) value).bigDecimalValue().signum() != 0;
            case TRUE -> true;
            case FALSE, NULL -> false;
        };
    }
}
