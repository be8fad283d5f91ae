package org.milena.broker.api.registry;

/** Connects the schema registry, which starts after the broker, to the produce path. Until then, topics with validation return a retriable error. */
public interface SchemaValidatorSlot {

    /** @param validator null when the registry stops */
    void install(SchemaValidator validator);
}
