package org.milena.sql.engine.rewrite;

import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.validate.SqlValidator;
import org.milena.sql.engine.catalog.RecordMetadata;
import org.milena.sql.engine.plan.PlanStep;

/** Refuses a NATURAL JOIN of topics. Flink would also compare the columns that {@code SELECT *} hides, such as the records' offsets. */
public final class NaturalJoins implements PlanStep {
    private static final List<String> HIDDEN = List.of(RecordMetadata.OFFSET.column(), RecordMetadata.HEADERS.column());

    private List<SqlJoin> joins = List.of();

    @Override
    public void checkParsed(SqlNode statement) {
        joins = Syntax.calls(statement).stream().filter(SqlJoin.class::isInstance).map(SqlJoin.class::cast).filter(SqlJoin::isNatural).toList();
    }

    @Override
    public void checkValidated(SqlValidator validator) {
        for (SqlJoin join : joins) {
            if (Stream.of(join.getLeft(), join.getRight())
                    .allMatch(side -> validator.getNamespace(side).getRowType().getFieldNames().containsAll(HIDDEN))) {
                throw Syntax.refusal(join, "NATURAL JOIN would also compare the records' timestamps, offsets and headers. "
                        + "Name the columns: JOIN ... ON a.id = b.id.");
            }
        }
    }
}
