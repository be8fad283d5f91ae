package org.milena.broker.api.registry;

/** Connects the schema registry, which starts after the broker, to the produce path. Until then, topics with validation return a retriable error. */
public interface SchemaValidatorSlot {

    /** The validator is used until the broker stops. */
    void install(SchemaValidator validator);
}
