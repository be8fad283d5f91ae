package org.milena.jms.suites.judge;

import java.util.function.Predicate;

/** A message selector or noLocal, and its meaning. */
enum Filter {
    NONE(null, note -> true),
    RED("color = 'red'", note -> "red".equals(note.color())),
    NOT_RED("color <> 'red'", note -> note.color() != null && !note.color().equals("red")),
    BLUE_OR_COLORLESS("color IS NULL OR color LIKE 'b%'", note -> note.color() == null || note.color().startsWith("b")),
    NOT_URGENT("JMSPriority <= 4", note -> note.priority() <= 4),
    FIRST_GROUP("JMSXGroupID = 'A'", note -> "A".equals(note.group())),
    FOREIGN(null, Note::isForeign),
    FOREIGN_RED("color = 'red'", note -> note.isForeign() && "red".equals(note.color()));

    private final String selector;
    private final Predicate<Note> meaning;

    Filter(String selector, Predicate<Note> meaning) {
        this.selector = selector;
        this.meaning = meaning;
    }

    /** Null for none. */
    String selector() {
        return selector;
    }

    boolean noLocal() {
        return this == FOREIGN || this == FOREIGN_RED;
    }

    boolean matches(Note note) {
        return meaning.test(note);
    }

    /** The end of a step's text. */
    String clause() {
        return (selector == null ? "" : " where " + selector) + (noLocal() ? " noLocal" : "");
    }
}
