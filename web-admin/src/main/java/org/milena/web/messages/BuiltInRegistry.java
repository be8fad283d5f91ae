package org.milena.web.messages;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.broker.api.operation.Caller;
import org.milena.records.content.RegisteredSchema;
import org.milena.records.content.SchemaRegistry;
import org.milena.registry.Registry;
import org.milena.registry.RegistryView;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.SchemaVersion;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.SchemaId;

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
    private RegistryClientException failure;

    /** @param timeout how long a page waits for the registry to catch up */
    BuiltInRegistry(Supplier<Registry> registry, Duration timeout, LongSupplier nanoTime) {
        this.registry = registry;
        this.timeout = timeout;
        this.nanoTime = nanoTime;
        this.nextCatchUp = nanoTime.getAsLong();
    }

    @Override
    public RegisteredSchema schema(SchemaId id, String subject) {
        try {
            SchemaVersion version = lookUp(id, subject).orElseThrow(() -> unresolved(id, subject));
            return parsed(id.guid() == null || hasIdFor(subject, version) ? version.id() : 0, version);
        } catch (RegistryException e) {
            throw translated(e);
        }
    }

    private RegistryClientException unresolved(SchemaId id, String subject) {
        return registry.get().ambiguity(id, subject)
                .map(problem -> new RegistryClientException(Kind.REFUSED, "Schema id " + id + " " + problem, null))
                .orElseGet(() -> new RegistryClientException(Kind.NOT_FOUND, "The schema registry has no schema " + id, null));
    }

    /** An id that only another subject has may just have been given to this subject, in another context. */
    private Optional<SchemaVersion> lookUp(SchemaId id, String subject) {
        Optional<SchemaVersion> known = registry.get().find(id, subject);
        if (known.isPresent() && (id.guid() != null || subject == null || registry.get().isRegistered(id, subject))) {
            return known;
        }
        try {
            catchUp();
        } catch (RegistryClientException e) {
            if (known.isEmpty()) {
                throw e;
            }
        }
        return registry.get().find(id, subject);
    }

    /** A GUID can name a schema of another context, whose id means something else for this subject. */
    private boolean hasIdFor(String subject, SchemaVersion version) {
        return registry.get().find(SchemaId.of(version.id()), subject).filter(found -> found.guid().equals(version.guid())).isPresent();
    }

    /** Finds a schema with the caller's rights. */
    RegisteredSchema find(Caller caller, SchemaChoice choice) {
        try {
            RegistryView view = registry.get().view(caller);
            SchemaVersion version = choice.id() != null ? view.byId(SchemaId.of(choice.id()), choice.subject())
                    : view.version(choice.subject(), choice.version() == null ? RegistryView.LATEST : choice.version(), false);
            return parsed(version.id(), version);
        } catch (RegistryException e) {
            throw translated(e);
        }
    }

    /** Fails quickly if the registry is unavailable, for pages that are useful without it. */
    synchronized void catchUp() {
        if (nanoTime.getAsLong() - nextCatchUp >= 0) {
            try {
                registry.get().catchUp(timeout);
                failure = null;
            } catch (RegistryException e) {
                failure = translated(e);
            }
            nextCatchUp = nanoTime.getAsLong() + (failure == null ? CATCH_UP_INTERVAL_NANOS : FAILURE_NANOS);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private RegisteredSchema parsed(int id, SchemaVersion version) {
        return new RegisteredSchema(id, version.guid(), version.schema().ruleSetJson(), registry.get().parsed(version.schema()));
    }

    private static RegistryClientException translated(RegistryException e) {
        Kind kind = switch (e.error()) {
            case UNAVAILABLE -> Kind.UNAVAILABLE;
            case FORBIDDEN -> Kind.FORBIDDEN;
            default -> e.error().status() == 404 ? Kind.NOT_FOUND : Kind.REFUSED;
        };
        return new RegistryClientException(kind, e.getMessage().replaceFirst("\\.$", ""), e);
    }
}
