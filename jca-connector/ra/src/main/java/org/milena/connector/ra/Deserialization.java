package org.milena.connector.ra;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.milena.connector.BatchListener;
import org.milena.connector.RecordDeserializer;
import org.milena.connector.RecordListener;
import org.milena.connector.json.CheckedJson;
import org.milena.connector.json.JsonMode;
import org.milena.connector.schema.AvroNames;
import org.milena.connector.schema.SchemaFormat;
import org.milena.connector.schema.SchemaReader;
import org.milena.schema.wire.RecordPart;

/**
 * Finds what turns bytes into a bean's objects: a class of the application's, named as a deserializer, of which each thread that delivers has an
 * instance of its own; else by the type, texts and bytes as they are, anything else as JSON. A type that is not configured is the one
 * that the bean declares. Thread-safe.
 */
final class Deserialization implements AutoCloseable {

    private final Class<?> bean;
    private final ApplicationClasses application;
    private final RecordActivationSpec spec;
    private final boolean method;
    private final DeclaredType keys;
    private final DeclaredType values;
    private final Deque<RecordReader> free = new ArrayDeque<>();
    private final Map<RecordPart, AvroNames> avroNames;
    private final JsonMode mode;
    private final Executor beanContext;
    /** Null until the first delivery on Payara, which activates a message-driven bean before it starts CDI. */
    private volatile MapperChoice.Lease mapper;
    private boolean closed;

    /**
     * @param beanContext runs a task in the naming context of the message-driven bean, once that has started
     * @throws IllegalArgumentException naming the property that is wrong, and what is wrong with it
     */
    Deserialization(Class<?> bean, RecordActivationSpec spec, Executor beanContext) {
        this(bean, spec, ListenerTypes.of(bean, spec instanceof BatchActivationSpec ? BatchListener.class : RecordListener.class), false,
                beanContext);
    }

    /** For a listener method. Unlike a message-driven bean, it is refused if JSON-B would leave a field of its type empty. */
    static Deserialization ofMethod(Class<?> bean, ListenerTypes declared, RecordActivationSpec spec) {
        return new Deserialization(bean, spec, declared, true, Runnable::run);
    }

    private Deserialization(Class<?> bean, RecordActivationSpec spec, ListenerTypes declared, boolean method, Executor beanContext) {
        this.bean = bean;
        this.beanContext = beanContext;
        this.application = new ApplicationClasses(bean.getClassLoader());
        this.spec = spec;
        this.method = method;
        this.keys = method ? DeclaredType.ofMethod("key", declared.key()) : new DeclaredType(bean, "key", declared.key());
        this.values = method ? DeclaredType.ofMethod("value", declared.value()) : new DeclaredType(bean, "value", declared.value());
        this.mode = JsonMode.parse(spec.getJsonMode());
        if (mode == JsonMode.STRICT && spec.getValueDeserializer() != null) {
            throw new IllegalArgumentException("jsonMode=strict has no effect on a valueDeserializer. Remove one of them");
        }
        this.avroNames = avroNames(spec, method);
        if (!method && !MapperChoice.isPossibleNow(spec.getJsonMapper())) {
            return;
        }
        try {
            openMapper();
            free.add(create());
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private synchronized void openMapper() {
        if (closed) {
            throw new IllegalStateException(bean.getName() + " has been undeployed");
        }
        if (mapper == null) {
            mapper = spec.mapperChoice(application.loader()).open(mode);
        }
    }

    /** Release 0.3 ignored the name. Its beans are message-driven, and set both the format and the class. */
    private static Map<RecordPart, AvroNames> avroNames(RecordActivationSpec spec, boolean method) {
        if (spec.getMatchAvroName() != null) {
            AvroNames chosen = BeanProperties.flag("matchAvroName", spec.getMatchAvroName()) ? AvroNames.MATCH : AvroNames.IGNORE;
            return Map.of(RecordPart.KEY, chosen, RecordPart.VALUE, chosen);
        }
        boolean explicitKey = !method && spec.getKeyFormat() != null && spec.getKeyType() != null;
        boolean explicitValue = !method && spec.getValueFormat() != null && spec.getValueType() != null;
        return Map.of(RecordPart.KEY, explicitKey ? AvroNames.IGNORE_IF_UNIFORM : AvroNames.MATCH,
                RecordPart.VALUE, explicitValue ? AvroNames.IGNORE_IF_UNIFORM : AvroNames.MATCH);
    }

    /** One that nobody else uses until it is closed. */
    RecordReader begin() {
        if (mapper == null) {
            beanContext.execute(this::openMapper);
        }
        RecordReader reader;
        synchronized (this) {
            reader = free.poll();
        }
        return reader != null ? reader : create();
    }

    void giveBack(RecordReader reader) {
        synchronized (this) {
            if (!closed) {
                free.push(reader);
                return;
            }
        }
        application.close(reader.closeables());
    }

    private RecordReader create() {
        List<AutoCloseable> closedAtEnd = new ArrayList<>();
        try {
            RecordReader.FieldReader keyReader = field(keys, spec.getKeyFormat(), spec.getKeyDeserializer(), spec.getKeyDeserializerConfig(),
                    spec.getKeyType(), closedAtEnd);
            RecordReader.FieldReader valueReader = field(values, spec.getValueFormat(), spec.getValueDeserializer(),
                    spec.getValueDeserializerConfig(), spec.getValueType(), closedAtEnd);
            return new RecordReader(this, keys.asDeclared(keyReader), values.asDeclared(valueReader), closedAtEnd);
        } catch (RuntimeException | Error e) {
            application.close(closedAtEnd);
            throw e;
        }
    }

    /**
     * @param format       avro, protobuf, json-schema or null
     * @param deserializer a class's name, or null
     * @param config       the deserializer's properties, or null
     * @param type         the names of classes, separated by commas, or null for the declared type
     */
    private RecordReader.FieldReader field(DeclaredType declared, String format, String deserializer, String config, String type,
                                     List<AutoCloseable> closedAtEnd) {
        String property = declared.part();
        if (deserializer != null && format != null) {
            throw new IllegalArgumentException("Set " + property + "Format or " + property + "Deserializer, not both");
        }
        if (deserializer != null) {
            return named(declared, deserializer, DeserializerProperties.parse(property + "DeserializerConfig", config), closedAtEnd);
        }
        if (config != null) {
            throw new IllegalArgumentException(property + "DeserializerConfig needs " + property + "Deserializer");
        }
        SchemaFormat schemaFormat = SchemaFormat.parse(property + "Format", format);
        if (type == null) {
            return declared.acceptsUntyped(schemaFormat) ? typed(declared, schemaFormat, null, closedAtEnd)
                    : inferred(declared, schemaFormat, closedAtEnd);
        }
        List<Class<?>> classes = Stream.of(type.split(",", -1)).<Class<?>>map(name -> configuredType(property, name.strip())).distinct().toList();
        classes.forEach(each -> declared.checkAccepts(property + "Type", each));
        if (classes.size() == 1) {
            return typed(declared, schemaFormat, classes.get(0), closedAtEnd);
        }
        SchemaFormat common = schemaFormat != null ? schemaFormat : SchemaFormat.of(classes.get(0));
        if (common == null) {
            throw new IllegalArgumentException(property + "Type can list several classes only with " + property + "Format");
        }
        return withSchema(declared, common, classes, closedAtEnd);
    }

    private RecordReader.FieldReader withSchema(DeclaredType declared, SchemaFormat format, List<? extends Type> types,
            List<AutoCloseable> closedAtEnd) {
        RecordPart part = declared == keys ? RecordPart.KEY : RecordPart.VALUE;
        List<Class<?>> classes = types.stream().<Class<?>>map(ListenerTypes::erase).toList();
        SchemaReader reader = new SchemaReader(format, spec.registry(spec.getResourceAdapter()), part, application.loader(), classes,
                target -> json(declared, types.get(classes.indexOf(target))), avroNames.get(part));
        closedAtEnd.add(reader);
        return (topic, headers, data) -> reader.read(topic, headers.lastValue(part.headerName()), data);
    }

    /** Reads the declared type. A class of Avro or Protobuf also implies its format. */
    private RecordReader.FieldReader inferred(DeclaredType declared, SchemaFormat configured, List<AutoCloseable> closedAtEnd) {
        SchemaFormat format = configured != null ? configured : SchemaFormat.of(ListenerTypes.erase(declared.type()));
        Type type = declared.acceptsUntyped(format) ? null : declared.type();
        if (declared.isRequired() || configured == SchemaFormat.PROTOBUF) {
            return typed(declared, format, type, closedAtEnd);
        }
        RecordReader.FieldReader untyped = typed(declared, configured, null, closedAtEnd);
        try {
            return declared.withFallback(typed(declared, format, type, closedAtEnd), untyped);
        } catch (IllegalArgumentException e) {
            declared.conflict(e);
            return untyped;
        }
    }

    /** @param type null for text or, with a format, for generic data */
    private RecordReader.FieldReader typed(DeclaredType declared, SchemaFormat format, Type type, List<AutoCloseable> closedAtEnd) {
        Class<?> target = ListenerTypes.erase(type);
        if (format != null) {
            return withSchema(declared, format, type == null ? List.of() : List.of(type), closedAtEnd);
        }
        if (declared.isOptional() && declared.type() == String.class) {
            Function<String, Object> quoted = mapper.json().reader(String.class);
            return (topic, headers, data) -> data == null ? null : optionalText(text(data), quoted);
        }
        if (target == null || target == String.class) {
            return (topic, headers, data) -> data == null ? null : text(data);
        }
        if (target == byte[].class) {
            return (topic, headers, data) -> data;
        }
        if (target == ByteBuffer.class) {
            return (topic, headers, data) -> data == null ? null : ByteBuffer.wrap(data);
        }
        Function<String, Object> json = json(declared, type);
        return (topic, headers, data) -> data == null ? null : json.apply(text(data));
    }

    /** A sender writes an {@code Optional} of a text as JSON, and a text as it is. */
    private static Object optionalText(String text, Function<String, Object> quoted) {
        boolean mayBeJson = text.equals("null") || text.startsWith("\"") && text.endsWith("\"");
        try {
            return mayBeJson ? quoted.apply(text) : text;
        } catch (RuntimeException notJson) {
            return text;
        }
    }

    private Function<String, Object> json(DeclaredType declared, Type type) {
        CheckedJson json = mapper.json();
        if (!json.hasOwnMapper()) {
            if (method) {
                CheckedJson.checkReadable(type);
            } else {
                declared.checkCreatable(ListenerTypes.erase(type));
            }
            String owner = (method ? "A listener of " : "Message-driven bean ") + bean.getName();
            spec.mapperChoice(application.loader()).warnOfJackson(json, owner, type);
        }
        return json.reader(type);
    }

    private Class<?> configuredType(String property, String type) {
        return switch (type) {
            case "String" -> String.class;
            case "byte[]" -> byte[].class;
            default -> application.load(property + "Type", type);
        };
    }

    /** What is no UTF-8 is not read as something else. */
    private static String text(byte[] data) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("not valid UTF-8: " + e.getMessage(), e);
        }
    }

    private RecordReader.FieldReader named(DeclaredType declared, String name, Map<String, String> config, List<AutoCloseable> closedAtEnd) {
        String property = declared.part();
        Class<?> type = application.load(property + "Deserializer", name);
        try {
            Object instance = type.getConstructor().newInstance();
            if (instance instanceof AutoCloseable closeable) {
                closedAtEnd.add(closeable);
            }
            if (instance instanceof RecordDeserializer<?> && !config.isEmpty()) {
                throw new IllegalArgumentException(property + "DeserializerConfig: " + name + " is a RecordDeserializer, which takes no properties");
            }
            declared.checkAccepts(property + "Deserializer", type.getMethod("deserialize", String.class, byte[].class).getReturnType());
            return instance instanceof RecordDeserializer<?> own ? (topic, headers, data) -> own.deserialize(topic, data)
                    : new KafkaDeserializer(instance, property.equals("key"), config);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(property + "Deserializer: " + name + " can't be created: " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(property + "Deserializer: " + name + " needs a public constructor without arguments, and to be a "
                    + RecordDeserializer.class.getName() + " or to have a public method deserialize(String, byte[])", e);
        }
    }

    /** Readers that are in use end when they are given back. */
    @Override
    public void close() {
        List<AutoCloseable> left = new ArrayList<>();
        synchronized (this) {
            closed = true;
            free.forEach(reader -> left.addAll(reader.closeables()));
            free.clear();
        }
        if (mapper != null) {
            left.add(mapper);
        }
        application.close(left);
    }
}
