package org.milena.connector.ra;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.milena.connector.RecordDeserializer;
import org.milena.connector.schema.SchemaFormat;
import org.milena.connector.schema.SchemaReader;

/**
 * Finds what turns bytes into a bean's objects: a class of the application's, named as a deserializer, of which each thread that delivers has an
 * instance of its own; else by the type, texts and bytes as they are, anything else by JSON-B. Thread-safe.
 */
final class Deserialization implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Deserialization.class.getName());

    private final ClassLoader application;
    private final RecordActivationSpec spec;
    private final Deque<RecordReader> free = new ArrayDeque<>();
    private Jsonb jsonb;
    private boolean closed;

    /** @throws IllegalArgumentException naming the property that is wrong, and what is wrong with it */
    Deserialization(ClassLoader application, RecordActivationSpec spec) {
        this.application = application;
        this.spec = spec;
        free.add(create());
    }

    /** One that nobody else uses until it is closed. */
    RecordReader begin() {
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
        close(reader.closedAtEnd());
    }

    private RecordReader create() {
        List<AutoCloseable> closedAtEnd = new ArrayList<>();
        try {
            return new RecordReader(this,
                    field("key", spec.getKeyFormat(), spec.getKeyDeserializer(), spec.getKeyDeserializerConfig(), spec.getKeyType(), closedAtEnd),
                    field("value", spec.getValueFormat(), spec.getValueDeserializer(), spec.getValueDeserializerConfig(), spec.getValueType(), closedAtEnd),
                    closedAtEnd);
        } catch (RuntimeException | Error e) {
            close(closedAtEnd);
            throw e;
        }
    }

    /**
     * @param property     for messages: key or value
     * @param format       avro, protobuf or null
     * @param deserializer a class's name, or null
     * @param config       the deserializer's properties, or null
     * @param type         a class's name, or null for a text
     */
    private RecordReader.Field field(String property, String format, String deserializer, String config, String type, List<AutoCloseable> closedAtEnd) {
        if (deserializer != null && format != null) {
            throw new IllegalArgumentException("Set " + property + "Format or " + property + "Deserializer, not both");
        }
        if (deserializer != null) {
            return named(property, deserializer, DeserializerProperties.parse(property + "DeserializerConfig", config), closedAtEnd);
        }
        if (config != null) {
            throw new IllegalArgumentException(property + "DeserializerConfig needs " + property + "Deserializer");
        }
        if (format != null) {
            SchemaReader reader = new SchemaReader(SchemaFormat.parse(property + "Format", format), spec.registry(spec.getResourceAdapter()), property,
                    application, schemaType(property, type));
            return (topic, headers, data) -> reader.read(topic, data);
        }
        if (type == null || type.equals("String") || type.equals(String.class.getName())) {
            return (topic, headers, data) -> data == null ? null : text(data);
        }
        if (type.equals("byte[]")) {
            return (topic, headers, data) -> data;
        }
        Class<?> target = load(property + "Type", type);
        Jsonb json = jsonb();
        return (topic, headers, data) -> data == null ? null : json.fromJson(text(data), target);
    }

    private Class<?> schemaType(String property, String type) {
        if (type == null) {
            return null;
        }
        return switch (type) {
            case "String" -> String.class;
            case "byte[]" -> byte[].class;
            default -> load(property + "Type", type);
        };
    }

    /** What is no UTF-8 is not read as something else. */
    private static String text(byte[] data) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("not a text in UTF-8: " + e.getMessage(), e);
        }
    }

    private Jsonb jsonb() {
        if (jsonb == null) {
            jsonb = JsonbBuilder.create();
        }
        return jsonb;
    }

    private Class<?> load(String property, String name) {
        for (ClassLoader loader : new ClassLoader[] {application, Deserialization.class.getClassLoader()}) {
            try {
                return Class.forName(name, true, loader);
            } catch (ClassNotFoundException | LinkageError e) {
                // the next, or said below
            }
        }
        throw new IllegalArgumentException(property + ": there is no class " + name + " in the application");
    }

    private RecordReader.Field named(String property, String name, Map<String, String> config, List<AutoCloseable> closedAtEnd) {
        Class<?> type = load(property + "Deserializer", name);
        try {
            Object instance = type.getConstructor().newInstance();
            if (instance instanceof AutoCloseable closeable) {
                closedAtEnd.add(closeable);
            }
            if (instance instanceof RecordDeserializer<?> && !config.isEmpty()) {
                throw new IllegalArgumentException(property + "DeserializerConfig: " + name + " is a RecordDeserializer, which takes no properties");
            }
            return instance instanceof RecordDeserializer<?> own ? (topic, headers, data) -> own.deserialize(topic, data)
                    : new KafkaDeserializer(instance, property.equals("key"), config);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(property + "Deserializer: " + name + " can't be created: " + e.getCause(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(property + "Deserializer: " + name + " needs a public constructor without arguments, and to be a "
                    + RecordDeserializer.class.getName() + " or to have a public method deserialize(String, byte[])", e);
        }
    }

    private void close(List<AutoCloseable> deserializers) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            for (AutoCloseable each : deserializers) {
                try {
                    each.close();
                } catch (Exception e) {
                    LOG.log(Level.WARNING, "Deserializer " + each.getClass().getName() + " could not be closed", e);
                }
            }
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Readers that are in use end when they are given back. */
    @Override
    public void close() throws Exception {
        List<AutoCloseable> left = new ArrayList<>();
        synchronized (this) {
            closed = true;
            free.forEach(reader -> left.addAll(reader.closedAtEnd()));
            free.clear();
        }
        close(left);
        if (jsonb != null) {
            jsonb.close();
        }
    }
}
