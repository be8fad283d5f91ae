package org.milena.records.content;

import java.util.UUID;

/** Provides the schemas with which records are decoded. Implementations are thread-safe, and cheap to call for every record. */
public interface SchemaRegistry {

    /** Returns the schema with this id, even if its versions are soft-deleted. */
    RegisteredSchema schema(int id) throws RegistryException;

    /** Returns the schema with this GUID, which newer serializers can write into a record header. */
    RegisteredSchema schema(UUID guid) throws RegistryException;
}
