package org.milena.connect.converter;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Map;
import org.apache.avro.AvroRuntimeException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.milena.service.RegistryClient;

/**
 * A converter for Confluent's wire format: a zero byte, the schema's id in four bytes, and the payload. It contacts the registry once for each
 * schema. Connect gives each task its own converters and calls them from the task's thread, so they are not thread-safe.
 */
public abstract class RegistryConverter implements Converter, Versioned {

    private static final int PREFIX_BYTES = 1 + Integer.BYTES;
    private static final int INITIAL_BUFFER_BYTES = 512;

    private final String format;
    /** Hashing a schema visits all its fields. Nearly every record has the same schema instance as its topic's previous one. */
    private final Map<String, Registered> lastByTopic = new Cache<>();
    private final Map<List<Object>, Integer> idsBySchema = new Cache<>();
    /** For connectors that build a schema for each record and leave it a {@link SchemaBuilder}, which equals only itself. */
    private final Map<List<String>, Integer> idsByText = new Cache<>();
    private final Cache<Integer, Decoder> decoders = new Cache<>();
    private ConverterSettings settings;
    private SchemaStore store;

    /** A schema and the prefix of its records. */
    private record Registered(Schema schema, byte[] prefix) {
    }

    /** @param format the registry's name of the schema type */
    RegistryConverter(String format) {
        this.format = format;
    }

    abstract String schemaText(Schema schema, AbstractConfig config);

    /** The name of a struct in subjects; null if it has none. */
    abstract String recordName(Schema struct);

    abstract void encode(Schema schema, Object value, OutputStream into) throws IOException;

    abstract Decoder decoder(String text, Map<String, String> references) throws IOException;

    @Override
    public ConfigDef config() {
        return ConverterSettings.keys().toConfigDef();
    }

    @Override
    public String version() {
        return "1.0.0";
    }

    @Override
    public void configure(Map<String, ?> config, boolean isKey) {
        settings = new ConverterSettings(config(), config, isKey);
        store = new SchemaStore(settings.registries(), settings.retryTimeout());
    }

    @Override
    public byte[] fromConnectData(String topic, Schema given, Object value) {
        if (value == null) {
            return null;
        }
        try {
            Schema schema = given == null ? schemaOf(value) : given;
            Registered last = lastByTopic.get(topic);
            if (last == null || last.schema() != schema) {
                last = new Registered(schema, ByteBuffer.allocate(PREFIX_BYTES).putInt(1, idOf(topic, schema)).array());
                lastByTopic.put(topic, last);
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream(INITIAL_BUFFER_BYTES);
            out.write(last.prefix());
            encode(schema, value, out);
            return out.toByteArray();
        } catch (ClassCastException e) {
            throw failure("write", topic, "it does not have the type of its schema", e);
        } catch (DataException | IOException e) {
            throw failure("write", topic, e.getMessage(), e);
        }
    }

    private static Schema schemaOf(Object value) {
        if (value instanceof Struct struct) {
            return struct.schema();
        }
        Schema.Type type = value instanceof ByteBuffer ? Schema.Type.BYTES : ConnectSchema.schemaType(value.getClass());
        if (type == null || !type.isPrimitive()) {
            throw new DataException("it has no schema. Use org.apache.kafka.connect.json.JsonConverter for schemaless data");
        }
        return SchemaBuilder.type(type).build();
    }

    private int idOf(String topic, Schema schema) {
        return idsBySchema.computeIfAbsent(List.of(topic, schema), unknown -> {
            String subject = settings.subject(topic, schema.type() == Schema.Type.STRUCT ? recordName(schema) : null);
            var text = new RegistryClient.Schema(format, schemaText(schema, settings), List.of());
            return idsByText.computeIfAbsent(List.of(subject, text.text()),
                    key -> settings.getBoolean(ConverterSettings.AUTO_REGISTER) ? store.register(subject, text) : store.lookUp(subject, text));
        });
    }

    /** Newer serializers can put the id in a header instead of the prefix. */
    @Override
    public SchemaAndValue toConnectData(String topic, Headers headers, byte[] bytes) {
        Header header = headers == null || bytes == null ? null : headers.lastHeader("__" + settings.role() + "_schema_id");
        if (header == null || header.value() == null) {
            return toConnectData(topic, bytes);
        }
        if (!hasPrefix(header.value())) {
            throw failure("read", topic, "its header " + header.key() + " holds no schema id, and schema GUIDs are not supported", null);
        }
        return decode(topic, ByteBuffer.wrap(header.value()).getInt(1), bytes, 0);
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] bytes) {
        if (bytes == null) {
            return SchemaAndValue.NULL;
        }
        if (!hasPrefix(bytes)) {
            throw failure("read", topic, "it does not start with a zero byte and a schema id. Set " + settings.role()
                    + ".converter to the converter for the topic's format", null);
        }
        return decode(topic, ByteBuffer.wrap(bytes).getInt(1), bytes, PREFIX_BYTES);
    }

    private static boolean hasPrefix(byte[] bytes) {
        return bytes.length >= PREFIX_BYTES && bytes[0] == 0;
    }

    private SchemaAndValue decode(String topic, int id, byte[] bytes, int from) {
        try {
            Decoder decoder = decoders.get(id);
            if (decoder == null) {
                RegistryClient.Schema schema = store.byId(id);
                if (!schema.type().equals(format)) {
                    throw new DataException("the schema " + id + " has the type " + schema.type());
                }
                Map<String, String> references = store.references(schema);
                decoder = decoder(schema.text(), references);
                decoders.put(id, decoder, schema.text().length() + references.values().stream().mapToLong(String::length).sum());
            }
            return decoder.decode(bytes, from);
        } catch (EOFException e) {
            throw failure("read", topic, "the data ends too early for the schema " + id, e);
        } catch (CharacterCodingException e) {
            throw failure("read", topic, "a string is not valid UTF-8", e);
        } catch (DataException | IOException | AvroRuntimeException | IllegalArgumentException e) {
            throw failure("read", topic, e.getMessage(), e);
        }
    }

    /** The console shows the innermost cause of a failure, so only this message, which names the topic, is kept. */
    private DataException failure(String verb, String topic, String reason, Exception cause) {
        DataException failure = new DataException("Cannot " + verb + " a " + settings.role() + " of the topic " + topic + " as " + format + ": "
                + reason);
        if (cause != null) {
            failure.addSuppressed(cause);
        }
        return failure;
    }

    @Override
    public void close() {
        if (store != null) {
            store.close();
        }
    }
}
