package org.milena.registry.model;

import java.util.Arrays;
import java.util.Optional;

/** Which changes a subject or the registry accepts. */
public enum Mode {
    READWRITE,
    READONLY,
    /** As the global mode, it also overrides the modes of subjects. */
    READONLY_OVERRIDE,
    /** Schemas are registered with the ids and versions that they have in another registry, and without a compatibility check. */
    IMPORT;

    /** Returns the mode with this name, in any case. */
    public static Optional<Mode> of(String name) {
        return Arrays.stream(values()).filter(mode -> mode.name().equalsIgnoreCase(name)).findFirst();
    }

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }
}
