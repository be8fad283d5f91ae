package org.milena.sql.engine.catalog;

/** A problem with a table or its records that the user must fix. The message is in complete sentences. Flink may wrap it in other exceptions. */
public final class TableProblem extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public TableProblem(String message) {
        super(message);
    }
}
