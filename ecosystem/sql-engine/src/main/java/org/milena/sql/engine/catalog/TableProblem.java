package org.milena.sql.engine.catalog;

/** A problem with a table or its records that the user must fix. The message is in complete sentences. Flink may wrap it in other exceptions. */
public final class TableProblem extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean forbidden;

    public TableProblem(String message) {
        this(message, false);
    }

    private TableProblem(String message, boolean forbidden) {
        super(message);
        this.forbidden = forbidden;
    }

    /** The user lacks a right. */
    public static TableProblem forbidden(String message) {
        return new TableProblem(message, true);
    }

    public boolean isForbidden() {
        return forbidden;
    }
}
