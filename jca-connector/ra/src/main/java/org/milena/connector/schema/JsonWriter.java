package org.milena.connector.schema;

import jakarta.json.Json;
import jakarta.json.JsonValue;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.milena.connector.json.CheckedJson;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryEntry;
import org.milena.schema.wire.SchemaFrame;

/** Writes JSON with the id of the subject's latest version, since a Java object has no JSON Schema of its own. Thread-safe. */
final class JsonWriter {

    private static final long REFRESH_NANOS = Duration.ofMinutes(1).toNanos();
    /** JSON-B remembers the classes that it has seen, so each instance is held only by a class of the application. */
    private static final ClassValue<Jsonb> BINDINGS = new ClassValue<>() {
        @Override
        protected Jsonb computeValue(Class<?> type) {
            return JsonbBuilder.create();
        }
    };
    private static final ClassValue<CheckedJson> CHECKS = new ClassValue<>() {
        @Override
        protected CheckedJson computeValue(Class<?> type) {
            return new CheckedJson();
        }
    };

    private final RegistryClient registry;
    private final LongSupplier nanoTime;
    private final Map<String, Latest> subjects = new ConcurrentHashMap<>();

    private record Latest(int id, long since) {
    }

    JsonWriter(RegistryClient registry, LongSupplier nanoTime) {
        this.registry = registry;
        this.nanoTime = nanoTime;
    }

    byte[] write(String subject, Object data) throws InvalidPayloadException {
        byte[] payload = text(data).getBytes(StandardCharsets.UTF_8);
        Latest latest = subjects.get(subject);
        if (latest == null || nanoTime.getAsLong() - latest.since() > REFRESH_NANOS) {
            latest = new Latest(fetchId(subject, latest), nanoTime.getAsLong());
            subjects.put(subject, latest);
        }
        return SchemaFrame.prefixed(latest.id(), payload);
    }

    /** An outage does not stop a sender that already has an id. */
    private int fetchId(String subject, Latest known) {
        try {
            RegistryEntry entry = registry.latest(subject).orElseThrow(() -> new IllegalArgumentException("The subject " + subject
                    + " has no schema. Register its JSON Schema first: the connector cannot derive one from an object"));
            return RegistryClient.writable(SchemaFormat.JSON_SCHEMA.require(entry)).id();
        } catch (RuntimeException e) {
            if (known != null && e instanceof RegistryClientException failure && failure.kind() == RegistryClientException.Kind.UNAVAILABLE) {
                return known.id();
            }
            subjects.remove(subject);
            throw e;
        }
    }

    @SuppressWarnings("try") // Jsonb.close is declared to throw any exception
    private static String text(Object data) throws InvalidPayloadException {
        if (data instanceof SchemaWriter.JsonText written) {
            return written.json();
        }
        if (data instanceof String text) {
            JsonDecoder.requireOneValue(Json.createParserFactory(Map.of()), text);
            return text;
        }
        if (data instanceof JsonValue || data instanceof Integer || data instanceof Long) {
            return data.toString();
        }
        // A class of the JDK, such as a list, outlives the application, but can contain its objects.
        boolean outlivesApplication = data.getClass().getName().startsWith("java.") || data.getClass().isArray();
        try {
            (outlivesApplication ? new CheckedJson() : CHECKS.get(data.getClass())).checkJackson(data);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + ". A connection factory has no jsonMapper: pass the JSON as a String", e);
        }
        try (Jsonb temporary = outlivesApplication ? JsonbBuilder.create() : null) {
            return (temporary != null ? temporary : BINDINGS.get(data.getClass())).toJson(data);
        } catch (Exception e) {
            throw new IllegalArgumentException("JSON-B cannot write a " + data.getClass().getName() + ": " + e.getMessage(), e);
        }
    }
}
