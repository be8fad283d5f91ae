package org.milena.sql.engine.format;

import java.util.List;
import java.util.Optional;
import org.milena.schema.SchemaType;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.client.SchemaDefinition;
import org.milena.schema.wire.SchemaId;

/**
 * The subject of a topic's keys or values, which also selects the context of their schema ids. It need not exist. Every problem but a missing
 * schema is a {@link RegistryClientException}.
 *
 * @param client null if there is no registry, which then has no schemas
 */
public record Subject(RegistryClient client, String name) {

    public Optional<Registered> latest() {
        return client == null ? Optional.empty() : client.latest(name).map(client::resolve).map(Registered::of);
    }

    public Optional<Registered> schema(SchemaId id) {
        return client == null ? Optional.empty() : client.byId(id, name).map(client::resolve).map(Registered::of);
    }

    /** Also finds a version that is soft-deleted, since records can still name its schema. */
    Optional<Registered> version(int version) {
        return client.version(name, version, true).map(client::resolve).map(Registered::of);
    }

    /** Registers a schema, unless the subject already has it. */
    public Registered register(SchemaType type, String text) {
        if (client == null) {
            throw new RegistryClientException(Kind.UNAVAILABLE,
                    "The schema of subject " + name + " cannot be registered, because no schema registry is set.", null);
        }
        return Registered.of(client.resolve(client.register(name, new SchemaDefinition(type, text, List.of()), false)));
    }
}
