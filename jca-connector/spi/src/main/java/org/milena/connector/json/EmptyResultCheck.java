package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.bind.JsonbException;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a class with the application's mapper, and refuses an envelope, a member in another naming convention, or a result that took nothing from its
 * JSON. The mapper's names are unknown, so a result is compared with that of an empty object. Only a suspect's JSON is parsed again. Used by one
 * thread at a time.
 */
final class EmptyResultCheck implements Function<String, Object> {

    /** A mapper that knows a member refuses this value, or changes the instance. */
    private static final String PROBE = "987654321";

    private final Class<?> type;
    private final Function<String, Object> reader;
    private final Function<Object, String> writer;
    private final Function<String, JsonValue> parser;
    /** The spellings of fields that the mapper ignores, each with the one that it reads. */
    private final Map<String, String> misspelled = new HashMap<>();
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
        boolean suspect = isEmpty || MemberCheck.mayBeEnvelope(text)
                || misspelled.keySet().stream().anyMatch(name -> text.contains('"' + name + '"'));
        if (suspect && parseOrNull(text) instanceof JsonObject object) {
            Set<String> written = writtenNames(result);
            Set<String> known = new HashSet<>(written);
            JsonClass.fields(result.getClass()).forEach(field -> known.add(field.getName()));
            MemberCheck.refuseEnvelope(object, known, result.getClass());
            if (isEmpty && object.values().stream().anyMatch(EmptyResultCheck::hasContent) && !readsAny(object.keySet())) {
                written.addAll(misspelled.values());
                MemberCheck.requireKnownMember(object, written, type);
            }
            if (result.getClass() == type) {
                refuseMisspelled(object);
            }
        }
        return result;
    }

    private void refuseMisspelled(JsonObject object) {
        misspelled.forEach((ignored, read) -> {
            if (object.containsKey(ignored) && !object.isNull(ignored) && !object.containsKey(read)) {
                throw new JsonbException("The mapper would drop the member " + ignored + ", because it reads that of " + type.getName() + " as "
                        + read + ". Give the mapper the producer's naming. If the member is not needed, set jsonMode=lenient");
            }
        });
    }

    private boolean readsAny(Collection<String> names) {
        String probe = names.stream().filter(name -> name.chars().noneMatch(each -> each == '"' || each == '\\' || each < ' '))
                .map(name -> '"' + name + "\":" + PROBE).collect(Collectors.joining(",", "{", "}"));
        try {
            return !isEmpty(reader.apply(probe));
        } catch (RuntimeException doesNotFit) {
            return true;
        }
    }

    private void findMisspellings(String field) {
        String snake = field.replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})", "_").toLowerCase(Locale.ROOT);
        String pascal = Character.toUpperCase(field.charAt(0)) + field.substring(1);
        Map<Boolean, List<String>> byReading = Stream.of(field, snake, snake.replace('_', '-'), snake.toUpperCase(Locale.ROOT), pascal,
                field.toLowerCase(Locale.ROOT)).distinct().collect(Collectors.partitioningBy(name -> readsAny(List.of(name))));
        byReading.get(true).stream().findFirst().ifPresent(read -> byReading.get(false).forEach(ignored -> misspelled.put(ignored, read)));
    }

    private boolean isEmpty(Object result) {
        if (comparable == null) {
            findComparableFields();
            comparable.forEach(field -> findMisspellings(field.getName()));
        }
        return result != null && result.getClass() == type && !comparable.isEmpty()
                && comparable.stream().allMatch(field -> isEqual(field, result, empty));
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

    private Set<String> writtenNames(Object result) {
        Set<String> names = new HashSet<>();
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
