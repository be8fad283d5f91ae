package org.milena.records.filter;

/** Reports an invalid filter expression and the position of the error. The message can be shown to a user. */
public final class ExpressionException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int line;
    private final int column;

    ExpressionException(int line, int column, String message) {
        super(message);
        this.line = line;
        this.column = column;
    }

    /** Returns the line of the error, starting at 1. */
    public int line() {
        return line;
    }

    /** Returns the column of the error, starting at 1. */
    public int column() {
        return column;
    }
}
