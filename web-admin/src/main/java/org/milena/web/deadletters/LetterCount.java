package org.milena.web.deadletters;

import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * A number of open dead letters.
 *
 * @param exact false if there may be more: a limit has cut the scan, a partition is unavailable, or an open transaction hides later records
 */
public record LetterCount(long open, boolean exact) {

    public static final LetterCount NONE = new LetterCount(0, true);
    public static final LetterCount UNKNOWN = new LetterCount(0, false);

    /** False if no dead letter was found, but there may be some. */
    public boolean isKnown() {
        return exact || open > 0;
    }

    public LetterCount plus(LetterCount other) {
        return new LetterCount(open + other.open, exact && other.exact);
    }

    /** Returns "12", "at least 12" or "unknown", in the user's language. */
    public String text() {
        return exact ? Format.count(open) : Texts.of("Letters", open > 0 ? "count.least" : "count.unknown", Format.count(open));
    }
}
