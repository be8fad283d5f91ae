package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.JsonbException;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonGeneratorFactory;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Writes the keys and values that need no schema, and reads those that are JSON, with the application's mapper or with the built-in JSON-B. That is
 * created at its first use. An instance holds the classes that it has seen, so it must not outlive their application. Thread-safe.
 */
public final class CheckedJson implements AutoCloseable {

    /** As a mapper, it chooses the built-in JSON-B, which then disregards Jackson's annotations. */
    public static final String BUILT_IN = "builtin";
    /** The names of {@code ObjectMapper} in Jackson 2 and 3. */
    public static final List<String> OBJECT_MAPPERS = List.of("com.fasterxml.jackson.databind.ObjectMapper", "tools.jackson.databind.ObjectMapper");

    static final String CHOICE = "Set jsonMapper=jackson to use the application's ObjectMapper, or jsonMapper=builtin to disregard the annotations";
    static final String TREE_REMEDY = "Set jsonMapper=jackson, or use a JsonValue of JSON-P";

    /** A word that is not JSON. Kafka's serializers write a UUID or the name of a constant without quotes. */
    private static final Pattern WORD = Pattern.compile("(?!(null|true|false|-?\\d+)$)[\\p{L}\\d_-]+");

    private final Map<Class<?>, JsonClass> classes = new ConcurrentHashMap<>();
    private final Map<Class<?>, JacksonMapping> annotations = new ConcurrentHashMap<>();
    private final Set<Class<?>> writable = ConcurrentHashMap.newKeySet();
    private final Map<Purpose, Jsonb> bindings = new ConcurrentHashMap<>();
    private final LazyProperties lazy = new LazyProperties(this::mapping);
    /** Null for the built-in JSON-B. */
    private final ApplicationMapper mapper;
    private final boolean chosen;
    private final JsonMode mode;
    private volatile Syntax syntax;

    /** The configurations of the built-in JSON-B. */
    private enum Purpose {
        WRITING, READING,
        /** Yasson then reads a pattern without a time of day as midnight, but no longer reads one with AM and PM. */
        READING_DAYS;

        JsonbConfig config() {
            return this == WRITING ? new JsonbConfig() : new JsonbConfig().withAdapters(new Times.ZoneAdapter(), new Times.SimpleZoneAdapter())
                    .setProperty("jsonb.zero-time-defaulting", this == READING_DAYS);
        }
    }

    private record Syntax(JsonParserFactory parsers, JsonGeneratorFactory generators) {
    }

    /** For an application that has chosen neither a mapper nor a mode. */
    public CheckedJson() {
        this(null, JsonMode.NORMAL);
    }

    /**
     * @param mapper a {@link Jsonb}, Jackson's {@code ObjectMapper}, {@link #BUILT_IN}, or null if the application has not chosen
     * @throws IllegalArgumentException if it is something else, or does not support the mode
     */
    public CheckedJson(Object mapper, JsonMode mode) {
        this.chosen = mapper != null;
        this.mapper = chosen && !BUILT_IN.equals(mapper) ? ApplicationMapper.of(mapper, this::exactReader) : null;
        this.mode = mode;
        if (this.mapper != null && mode == JsonMode.STRICT) {
            throw new IllegalArgumentException("jsonMode=strict needs the built-in JSON-B. Configure the application's mapper to refuse unknown and"
                    + " missing members instead, or set jsonMapper=builtin");
        }
    }

    /** @throws IllegalArgumentException naming a class or field, also a nested one, that the built-in JSON-B would leave out */
    public static void checkWritable(Type type) {
        if (JsonClass.erase(type) != ByteBuffer.class) {
            check(new TypeCheck(false), type);
        }
    }

    /** @throws IllegalArgumentException naming a class that the built-in JSON-B cannot create, or a field that would stay empty */
    public static void checkReadable(Type type) {
        check(new TypeCheck(true), type);
    }

    private static void check(TypeCheck check, Type type) {
        try {
            check.check(type);
        } catch (IllegalArgumentException e) {
            if (JacksonMapping.findIn(type) == null || e.getMessage().endsWith(TREE_REMEDY)) {
                throw e;
            }
            throw new IllegalArgumentException(e.getMessage() + ". To apply Jackson's annotations instead, set jsonMapper=jackson", e);
        }
    }

    /** Whether the application's mapper decides which classes can be converted. */
    public boolean hasOwnMapper() {
        return mapper != null;
    }

    /** Returns the warning for a type that is written for Jackson, unless the application has chosen a mapper. */
    public Optional<String> warning(Type type) {
        return Optional.ofNullable(chosen ? null : JacksonMapping.findIn(type)).map(found -> found.getName() + " is written for Jackson, but JSON-B"
                + " converts it, so a record that would lose, disclose or misread data fails. "
                + (JacksonMapping.isTree(found) ? TREE_REMEDY : CHOICE));
    }

    /**
     * Returns bytes as they are, and text or JSON in UTF-8.
     *
     * @param declared the type under which the application sends the object
     * @throws IllegalArgumentException or an exception of the mapper if data would be lost
     */
    public byte[] write(Object data, Type declared) {
        Object content = data instanceof Optional<?> optional ? optional.orElse(null) : data;
        if (content instanceof byte[] bytes) {
            return bytes;
        }
        if (content instanceof ByteBuffer buffer) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.duplicate().get(bytes);
            return bytes;
        }
        String text = data instanceof CharSequence || isPlain(data.getClass()) ? data.toString() : toText(data, declared);
        if (text.codePoints().anyMatch(each -> each >= Character.MIN_SURROGATE && each <= Character.MAX_SURROGATE)) {
            throw new IllegalArgumentException("The text has half of a surrogate pair, which UTF-8 cannot encode");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** These classes have the same text with every mapper. */
    private static boolean isPlain(Class<?> type) {
        return type == UUID.class || type == Long.class || type == Integer.class || JsonValue.class.isAssignableFrom(type);
    }

    private String toText(Object data, Type declared) {
        String json = toJson(data, declared);
        String inner = data instanceof Enum && json.startsWith("\"") ? json.substring(1, json.length() - 1) : "";
        return WORD.matcher(inner).matches() ? inner : json;
    }

    /** Like {@link #write}, but the result is always JSON. */
    public String toJson(Object data, Type declared) {
        if (mapper != null) {
            return mapper.writer().apply(data, declared);
        }
        Object content = LazyProperties.unwrap(data);
        lazy.load(content);
        new ObjectCheck(this::mapping, this::jackson, this::checkWritableOnce).check(content, declared);
        return jsonb(Purpose.WRITING).toJson(content);
    }

    /** @throws IllegalArgumentException if JSON-B would lose or disclose data of an object that is written for Jackson, or of a lazy property */
    public void checkJackson(Object data) {
        lazy.load(data);
        new ObjectCheck(this::mapping, this::jackson, type -> { }).check(data, data.getClass());
    }

    private void checkWritableOnce(Class<?> type) {
        if (!writable.contains(type)) {
            checkWritable(type);
            writable.add(type);
        }
    }

    /** Returns a function for one thread at a time. It throws if a text is not exactly one JSON value, or does not fit the type. */
    public Function<String, Object> reader(Type type) {
        Class<?> erased = JsonClass.erase(type);
        boolean mayLackQuotes = erased == UUID.class || erased.isEnum();
        Function<String, Object> reader = mapper == null || isPlain(erased) ? builtInReader(type) : ownReader(type, erased);
        return text -> reader.apply(mayLackQuotes && WORD.matcher(text).matches() ? '"' + text + '"' : text);
    }

    private Function<String, Object> ownReader(Type type, Class<?> erased) {
        Function<String, Object> own = mapper.readers().apply(type);
        Function<String, Object> reader = Times.occurIn(type) && Times.areMisreadBy(mapper) ? own.compose(json -> correctTimes(json, type)) : own;
        boolean checked = mode == JsonMode.NORMAL && mapping(erased).kind() == JsonClass.Kind.BEAN;
        return checked ? new EmptyResultCheck(erased, reader, data -> mapper.writer().apply(data, type), this::parse) : reader;
    }

    /** Yasson would ignore a second JSON value. */
    private Function<String, Object> exactReader(Jsonb jsonb, Type type) {
        ExactJsonBinding binding = new ExactJsonBinding(jsonb, syntax().parsers(), type);
        return json -> {
            parse(json);
            return binding.apply(json);
        };
    }

    private String correctTimes(String json, Type type) {
        JsonValue value = parse(json);
        ShapeCheck shape = new ShapeCheck(this::mapping, null);
        shape.check(value, type);
        return shape.hasCorrections() ? corrected(value, shape) : json;
    }

    private Function<String, Object> builtInReader(Type type) {
        ExactJsonBinding exact = new ExactJsonBinding(jsonb(Purpose.READING), syntax().parsers(), type);
        MemberCheck members = new MemberCheck(mode, this::jackson);
        return json -> {
            JsonValue value = parse(json);
            ShapeCheck shape = new ShapeCheck(this::mapping, members);
            shape.check(value, type);
            ExactJsonBinding binding = shape.lacksTimeOfDay() ? new ExactJsonBinding(jsonb(Purpose.READING_DAYS), syntax().parsers(), type) : exact;
            return binding.apply(shape.hasCorrections() ? corrected(value, shape) : json);
        };
    }

    private String corrected(JsonValue value, ShapeCheck shape) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = syntax().generators().createGenerator(text)) {
            shape.writeCorrected(value, out);
        }
        return text.toString();
    }

    /** Parsson detects the end of its input only after an array or an object. */
    private JsonValue parse(String text) {
        try (JsonParser parser = syntax().parsers().createParser(new StringReader("[" + text + "]"))) {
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

    private JacksonMapping jackson(Class<?> type) {
        return chosen ? JacksonMapping.NONE : annotations.computeIfAbsent(type, absent -> JacksonMapping.of(type, this::mapping));
    }

    private Jsonb jsonb(Purpose purpose) {
        return bindings.computeIfAbsent(purpose, absent -> JsonbBuilder.create(purpose.config()));
    }

    /** Two threads may both create it, which is harmless. */
    private Syntax syntax() {
        if (syntax == null) {
            JsonProvider provider = JsonProvider.provider();
            syntax = new Syntax(provider.createParserFactory(Map.of()), provider.createGeneratorFactory(Map.of()));
        }
        return syntax;
    }

    /** Leaves the application's mapper open. */
    @Override
    public void close() {
        for (Jsonb jsonb : bindings.values()) {
            try {
                jsonb.close();
            } catch (Exception e) {
                System.getLogger(CheckedJson.class.getName()).log(Level.WARNING, "JSON-B could not be closed, so its adapters may stay in memory", e);
            }
        }
    }
}
