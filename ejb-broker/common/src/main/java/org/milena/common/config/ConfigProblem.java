package org.milena.common.config;

import java.lang.System.Logger.Level;
import java.util.Optional;
import org.milena.common.text.NearestName;

/**
 * A config that is accepted although it is probably a mistake. No component contains a secret.
 *
 * @param place  the file and line, the variable or the system property
 * @param detail the literal path, the overridden lines, the missing config or the nearest known key; may be empty
 * @param text   the place, the problem and the remedy
 */
public record ConfigProblem(Kind kind, String key, String place, String detail, String text) {

    /** The logger of all these warnings. The launcher repeats its lines on the terminal. */
    public static final String LOGGER = "org.milena.config";

    /** The broker's API has constants of the same names. */
    public enum Kind { LITERAL_PATH, LITERAL_VALUE, REPEATED_KEY, NEEDS_OTHER_KEY, UNKNOWN_KEY }

    static ConfigProblem repeatedKey(String key, String place, String lines) {
        return new ConfigProblem(Kind.REPEATED_KEY, key, place, lines,
                place + ": " + key + " overrides another value in line " + lines + ". Remove the line that should not count.");
    }

    public static ConfigProblem needsOtherKey(String key, String place, String needed) {
        return new ConfigProblem(Kind.NEEDS_OTHER_KEY, key, place, needed,
                place + ": " + key + " has no effect without " + needed + ". Add that, or remove the key.");
    }

    public static ConfigProblem unknownKey(String key, String place, Optional<String> nearest) {
        return new ConfigProblem(Kind.UNKNOWN_KEY, key, place, nearest.orElse(""),
                place + ": " + key + " is unknown, and is ignored. Correct or remove it." + NearestName.suggestion(nearest));
    }

    public void log() {
        System.getLogger(LOGGER).log(Level.WARNING, text);
    }
}
