package org.milena.web.messages;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.broker.api.operation.Caller;
import org.milena.records.content.RegisteredSchema;
import org.milena.records.content.RegistryException;
import org.milena.records.content.SchemaRegistry;
import org.milena.registry.Registry;
import org.milena.registry.RegistryView;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;

/**
 * Provides the schemas of the built-in registry for messages. Decoding needs no rights on a subject, because it shows only what a user who may
 * read the topic has received anyway.
 */
final class BuiltInRegistry implements SchemaRegistry {

    /** Many binary values only look like the wire format, so an unknown id must not cost a request to the leader every time. */
    private static final long CATCH_UP_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FAILURE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Supplier<Registry> registry;
    private final Duration timeout;
    private final LongSupplier nanoTime;
    private long nextCatchUp;
    private RegistryException failure;

    /** @param timeout how long a page waits for the registry to catch up */
    BuiltInRegistry(Supplier<Registry> registry, Duration timeout, LongSupplier nanoTime) {
        this.registry = registry;
        this.timeout = timeout;
        this.nanoTime = nanoTime;
        this.nextCatchUp = nanoTime.getAsLong();
    }

    @Override
    public RegisteredSchema schema(int id) throws RegistryException {
        try {
            Optional<Schema> schema = registry.get().schema(id);
            if (schema.isEmpty()) {
                catchUp();
                schema = registry.get().schema(id);
            }
            return parsed(id, schema.orElseThrow(() -> RegistryException.unknown("The schema registry has no schema " + id)));
        } catch (org.milena.registry.model.RegistryException e) {
            throw translated(e);
        }
    }

    @Override
    public RegisteredSchema schema(UUID guid) throws RegistryException {
        throw RegistryException.unknown("The record names its schema by the GUID " + guid + ", and the built-in schema registry knows only ids");
    }

    /** Finds a schema with the caller's rights. */
    RegisteredSchema find(Caller caller, SchemaChoice choice) throws RegistryException {
        try {
            RegistryView view = registry.get().view(caller);
            if (choice.id() != null) {
                return parsed(choice.id(), view.schema(choice.id()));
            }
            SchemaVersion version = view.version(choice.subject(), choice.version() == null ? RegistryView.LATEST : choice.version(), false);
            return parsed(version.id(), version.schema());
        } catch (org.milena.registry.model.RegistryException e) {
            throw translated(e);
        }
    }

    /** Fails quickly if the registry is unavailable, for pages that are useful without it. */
    synchronized void catchUp() throws RegistryException {
        if (nanoTime.getAsLong() - nextCatchUp >= 0) {
            try {
                registry.get().catchUp(timeout);
                failure = null;
            } catch (org.milena.registry.model.RegistryException e) {
                failure = translated(e);
            }
            nextCatchUp = nanoTime.getAsLong() + (failure == null ? CATCH_UP_INTERVAL_NANOS : FAILURE_NANOS);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private RegisteredSchema parsed(int id, Schema schema) {
        return new RegisteredSchema(id, registry.get().parsed(schema));
    }

    private static RegistryException translated(org.milena.registry.model.RegistryException e) {
        String message = e.getMessage().replaceFirst("\\.$", "");
        return e.error() == RegistryError.UNAVAILABLE ? RegistryException.unavailable(message)
                : e.error() == RegistryError.FORBIDDEN ? RegistryException.forbidden(message)
                : e.error().status() == 404 ? RegistryException.unknown(message) : RegistryException.failed(message, e);
    }
}
