package org.milena.records.content;

import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.wire.SchemaId;

/** Provides the schemas with which records are decoded. Implementations are thread-safe, and cheap to call for every record. */
public interface SchemaRegistry {

    /**
     * Returns the schema that a record names, even if its versions are soft-deleted.
     *
     * @param subject the subject of the record's topic, which selects the context of an id; may be null
     * @throws RegistryClientException with a message that can be shown to a user
     */
    RegisteredSchema schema(SchemaId id, String subject);

    /**
     * Checks that consumers of a topic will find this schema by its id. They do not if it is in a different context than the topic's subject.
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
