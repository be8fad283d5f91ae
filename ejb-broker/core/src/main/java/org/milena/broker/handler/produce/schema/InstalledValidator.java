package org.milena.broker.handler.produce.schema;

import org.milena.broker.api.registry.SchemaValidator;
import org.milena.broker.api.registry.SchemaValidatorSlot;

/** Holds the registry's validator for the lifetime of a broker. It is thread-safe. */
public final class InstalledValidator implements SchemaValidatorSlot {

    private volatile SchemaValidator validator;

    @Override
    public void install(SchemaValidator validator) {
        this.validator = validator;
    }

    /** Returns null while the registry is not running. */
    SchemaValidator get() {
        return validator;
    }
}
