package org.milena.records.filter;

import java.util.function.BooleanSupplier;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.content.ContentReader;

/** A filter that is ready to be used, by one thread at a time. It counts the records on which the expression failed; they don't match. */
public final class RecordMatcher {

    private final Filter.TextMatch texts;
    private final Expression expression;
    private long failures;
    private String firstFailure;

    /**
     * @param cancelled asked while an expression runs: one that takes long ends then
     * @throws ExpressionException the filter's expression is wrong
     */
    public RecordMatcher(Filter filter, ContentReader reader, BooleanSupplier cancelled) throws ExpressionException {
        this.texts = filter.texts();
        this.expression = filter.expression().isEmpty() ? null : new Expression(filter.expression(), reader, cancelled);
    }

    public boolean matches(int partition, StoredRecord stored) {
        if (!texts.matches(stored)) {
            return false;
        }
        if (expression == null) {
            return true;
        }
        try {
            return expression.matches(partition, stored);
        } catch (ExpressionException e) {
            failures++;
            if (firstFailure == null) {
                firstFailure = "partition " + partition + ", offset " + stored.offset() + ": " + e.getMessage();
            }
            return false;
        }
    }

    public long failures() {
        return failures;
    }

    /** Where and why the expression failed first; null when it has not. */
    public String firstFailure() {
        return firstFailure;
    }
}
