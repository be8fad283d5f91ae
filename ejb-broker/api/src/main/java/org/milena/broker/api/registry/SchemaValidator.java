package org.milena.broker.api.registry;

import java.nio.ByteBuffer;
import java.util.Optional;

/** What broker-side validation needs from the schema registry. It is thread-safe. */
public interface SchemaValidator {

    /** Whether a schema is a version of a subject, soft-deleted or not. It is called on event loops and must answer from memory. */
    boolean isRegistered(int id, String subject);

    /** Whether any subject has the schema. It is called on event loops and must answer from memory. */
    boolean exists(int id);

    /**
     * Blocks until this broker has replayed everything that was registered before the call.
     *
     * @throws RuntimeException if the registry's topic cannot be read to its end within a few seconds
     */
    void catchUp();

    /**
     * Returns why a payload does not match a schema; empty if it does. It may take long, and is never called on an event loop.
     *
     * @param payload the bytes after the schema id
     */
    Optional<String> payloadProblem(int id, ByteBuffer payload);
}
