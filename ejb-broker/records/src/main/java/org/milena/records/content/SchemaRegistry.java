package org.milena.records.content;

import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.SchemaId;

/** Provides the schemas with which records are decoded. Implementations are thread-safe, and cheap to call for every record. */
public interface SchemaRegistry {

    /**
     * Returns the schema that a record names, even if its versions are soft-deleted.
     *
     * @param subject the subject of the record's topic; may be null. It selects the registry context, which is the namespace in which the id is
     *     resolved
     * @throws RegistryClientException with a message that can be shown to a user
     */
    RegisteredSchema schema(SchemaId id, String subject);

    /**
     * Checks that consumers of a topic will find the chosen schema by its id. They resolve the id in the registry context of the topic's subject, so
     * they miss a schema from another context.
     *
     * @throws RegistryClientException if the id resolves to no schema or to a different one
     */
    default void requireReadable(RegisteredSchema chosen, String topicSubject) {
        try {
            if (schema(SchemaId.of(chosen.id()), topicSubject).isSameAs(chosen)) {
                return;
            }
        } catch (RegistryClientException e) {
            if (e.kind() != Kind.NOT_FOUND) {
                throw e;
            }
        }
        throw new RegistryClientException(Kind.REFUSED, "Readers of this topic would not find the schema by its id " + chosen.id()
                + ", because it is in another context. Register it under the subject " + topicSubject, null);
    }
}
