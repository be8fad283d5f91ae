package org.milena.registry.model;

/** The rules for the names of subjects. */
public final class SubjectNames {

    public static final int MAX_LENGTH = 500;

    private SubjectNames() {
    }

    /** Whether the name selects a context, as in {@code :.staging:orders-value}. Each context has its own ids. */
    public static boolean hasContext(String name) {
        return name.startsWith(":.") || name.startsWith(":*:");
    }

    /** Checks the name of a subject that is about to be written. */
    public static void check(String name) {
        refuseContext(name);
        boolean printable = name.codePoints().noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
        if (name.isBlank() || name.length() > MAX_LENGTH || !printable) {
            throw RegistryError.INVALID_SUBJECT.exception("A subject must have 1 to " + MAX_LENGTH + " characters, and no control characters");
        }
        if (name.equals("__GLOBAL") || name.equals("__EMPTY") || name.equals(".") || name.equals("..")) {
            throw RegistryError.INVALID_SUBJECT.exception("The subject name " + name + " is reserved");
        }
    }

    public static void refuseContext(String name) {
        if (hasContext(name)) {
            throw RegistryError.INVALID_SUBJECT.exception("Schema contexts are not supported. Use a subject without the prefix :.context:");
        }
    }
}
