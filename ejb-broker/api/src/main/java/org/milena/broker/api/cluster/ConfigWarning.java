package org.milena.broker.api.cluster;

/**
 * A static config with which a broker has started, although it is probably not what the operator meant. The warning lasts until the broker is
 * restarted with a corrected config. No component contains a secret, and none is null.
 *
 * @param key    the key or the environment variable
 * @param place  where it is set, such as {@code /var/lib/milena/milena.properties:12} or {@code environment variable MILENA_LOG_DIRS}
 * @param detail depends on the kind; may be empty
 * @param text   the place, the problem and the remedy in English, as the broker has logged them
 */
public record ConfigWarning(Kind kind, String key, String place, String detail, String text) {

    /** The kinds of warnings. Later releases may add more. */
    public enum Kind {
        /** A path has shell quotes, a tilde, a variable or a trailing comment, and is taken literally. The detail is the resulting path. */
        LITERAL_PATH,
        /** A principal, name or password has shell quotes, a variable or a trailing comment, and is taken literally. */
        LITERAL_VALUE,
        /** The file sets the key more than once. The place is the line that counts, and the detail has the other line numbers. */
        REPEATED_KEY,
        /** The key has no effect without another config, which is the detail. */
        NEEDS_OTHER_KEY,
        /** The key or variable is unknown and ignored. The detail is the nearest known name, if there is one. */
        UNKNOWN_KEY,
        /** A kind that only a later release knows. Show the text. */
        OTHER
    }
}
