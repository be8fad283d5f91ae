package org.milena.records.filter;

/** An expression that can't be used, with the place of the mistake. The message can be shown to a user. */
public final class ExpressionException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    ExpressionException(int line, int column, String message) {
        super(message);
        this.line = line;
        this.column = column;
    }

    /** The first is 1. */
    public int line() {
        return line;
    }

    /** The first is 1. */
    public int column() {
        return column;
    }
}
