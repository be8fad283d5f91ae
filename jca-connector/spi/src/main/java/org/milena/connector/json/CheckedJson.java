package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbException;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Writes the keys and values that need no schema, and reads those that are JSON. JSON-B is created at its first use. An instance holds the classes
 * that it has seen, so it must not outlive their application. Thread-safe.
 */
public final class CheckedJson implements AutoCloseable {

    /** A word that is not JSON. Kafka's serializers write a UUID or the name of a constant without quotes. */
    private static final Pattern WORD = Pattern.compile("(?!(null|true|false|-?\\d+)$)[\\p{L}\\d_-]+");

    private final Map<Class<?>, JsonClass> classes = new ConcurrentHashMap<>();
    private final Set<Class<?>> writable = ConcurrentHashMap.newKeySet();
    private final ShapeCheck shapes = new ShapeCheck(this::mapping);
    private volatile Binding binding;

    private record Binding(Jsonb jsonb, JsonParserFactory parsers) {
    }

    /** @throws IllegalArgumentException naming a class or field, also a nested one, that would be missing from the JSON */
    public static void checkWritable(Type type) {
        if (JsonClass.erase(type) != ByteBuffer.class) {
            new TypeCheck(false).check(type);
        }
    }

    /** @throws IllegalArgumentException naming a class, also a nested one, that cannot be created, or a field that would stay empty */
    public static void checkReadable(Type type) {
        new TypeCheck(true).check(type);
    }

    /**
     * Returns bytes as they are, and text or JSON in UTF-8.
     *
     * @throws IllegalArgumentException or {@link JsonbException} if data would be lost
     */
    public byte[] write(Object data) {
        if (data instanceof byte[] bytes) {
            return bytes;
        }
        if (data instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        boolean plain = data instanceof CharSequence || data instanceof UUID || data instanceof Long || data instanceof Integer
                || data instanceof JsonValue;
        String text = plain ? data.toString() : toJson(data);
        if (text.codePoints().anyMatch(each -> each >= Character.MIN_SURROGATE && each <= Character.MAX_SURROGATE)) {
            throw new IllegalArgumentException("The text has half of a surrogate pair, which UTF-8 cannot encode");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private String toJson(Object data) {
        checkObjects(data);
        String json = binding().jsonb().toJson(data);
        String inner = data instanceof Enum && json.startsWith("\"") ? json.substring(1, json.length() - 1) : "";
        return WORD.matcher(inner).matches() ? inner : json;
    }

    /**
     * Checks the classes of an object and of all that it contains, which may differ from the declared ones.
     *
     * @throws IllegalArgumentException if data would be lost
     */
    public void checkObjects(Object data) {
        checkObjects(data, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private void checkObjects(Object data, Set<Object> seen) {
        if (data == null) {
            return;
        }
        JsonClass mapping = mapping(data.getClass());
        if (mapping.kind() == JsonClass.Kind.SCALAR || mapping.kind() == JsonClass.Kind.OPEN || !seen.add(data)) {
            return;
        }
        if (!writable.contains(data.getClass())) {
            checkWritable(data.getClass());
            writable.add(data.getClass());
        }
        contents(data, mapping).forEach(each -> checkObjects(each, seen));
    }

    private static Collection<?> contents(Object data, JsonClass mapping) {
        if (data instanceof Collection<?> collection) {
            return collection;
        }
        if (data instanceof Map<?, ?> map) {
            return map.values();
        }
        if (data instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return data instanceof Object[] array ? Arrays.asList(array) : mapping.writable().stream().map(member -> value(data, member)).toList();
    }

    /** Returns null for a property that cannot be read here. JSON-B reads it too, and reports its own failure. */
    private static Object value(Object data, Member member) {
        try {
            return member instanceof Method getter ? getter.invoke(data) : ((Field) member).get(data);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /** Returns a thread-safe function, which throws {@link JsonbException} if a text is not exactly one JSON value, or does not fit the type. */
    public Function<String, Object> reader(Type type) {
        Class<?> erased = JsonClass.erase(type);
        boolean mayLackQuotes = erased == UUID.class || erased.isEnum();
        ExactJsonBinding exact = new ExactJsonBinding(binding().jsonb(), binding().parsers(), type);
        return text -> {
            String json = mayLackQuotes && WORD.matcher(text).matches() ? '"' + text + '"' : text;
            shapes.check(parse(json), type);
            return exact.apply(json);
        };
    }

    /** Parsson detects the end of its input only after an array or an object. */
    private JsonValue parse(String text) {
        try (JsonParser parser = binding().parsers().createParser(new StringReader("[" + text + "]"))) {
            parser.next();
            JsonArray values = parser.getArray();
            if (values.size() != 1 || parser.hasNext()) {
                throw new JsonbException("The data is not exactly one JSON value");
            }
            return values.get(0);
        } catch (JsonException e) {
            throw new JsonbException("The data is not JSON: " + e.getMessage(), e);
        }
    }

    private JsonClass mapping(Class<?> type) {
        return classes.computeIfAbsent(type, JsonClass::of);
    }

    private Binding binding() {
        if (binding == null) {
            synchronized (this) {
                if (binding == null) {
                    binding = new Binding(JsonbBuilder.create(), JsonProvider.provider().createParserFactory(Map.of()));
                }
            }
        }
        return binding;
    }

    @Override
    public synchronized void close() {
        try {
            if (binding != null) {
                binding.jsonb().close();
            }
        } catch (Exception e) {
            System.getLogger(CheckedJson.class.getName()).log(Level.WARNING, "JSON-B could not be closed, so its adapters may not be destroyed", e);
        }
    }
}
