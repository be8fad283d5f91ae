package org.milena.sql.engine.statement;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/** Writes out a {@code *} one of whose columns needs a conversion. Validation gives all of them the star's position, so they cannot be told apart. */
final class Stars {

    private final Set<SqlParserPos> written = new HashSet<>();
    private final Set<SqlParserPos> requested = new HashSet<>();
    private final Map<SqlParserPos, List<List<String>>> columns = new HashMap<>();

    /** @param query is not validated yet */
    Stars(SqlNode query) {
        query.accept(new SqlBasicVisitor<Void>() {
            @Override
            public Void visit(SqlIdentifier name) {
                if (name.isStar()) {
                    written.add(name.getParserPosition());
                }
                return null;
            }
        });
    }

    /** Returns whether the node is a column of a star, which the next copy then has written out. */
    boolean request(SqlNode node) {
        boolean isColumn = written.contains(node.getParserPosition());
        if (isColumn) {
            requested.add(node.getParserPosition());
        }
        return isColumn;
    }

    int requested() {
        return requested.size();
    }

    /** @param selected the validated expressions of a SELECT, without aliases and added casts */
    void learn(List<SqlNode> selected) {
        // The star of a join with USING also has columns without a position.
        if (selected.stream().allMatch(item -> item.getParserPosition().getLineNum() > 0)) {
            selected.stream().map(SqlNode::getParserPosition).filter(written::contains).forEach(star -> columns.computeIfAbsent(star, any ->
                    selected.stream().filter(item -> item.getParserPosition().equals(star))
                            .map(item -> List.copyOf(((SqlIdentifier) item).names)).toList()));
        }
    }

    /** Each column gets a position of its own, which begins at the star. */
    Stream<SqlNode> expand(SqlNode item) {
        SqlParserPos at = item.getParserPosition();
        if (!requested.contains(at)) {
            return Stream.of(item);
        } else if (!columns.containsKey(at)) {
            throw new EngineException(ErrorCode.INVALID_STATEMENT, "A column of * could lose digits in the type that it shares with another. "
                    + "List the columns instead of *.");
        }
        List<List<String>> names = columns.get(at);
        return IntStream.range(0, names.size()).mapToObj(i -> new SqlIdentifier(names.get(i),
                new SqlParserPos(at.getLineNum(), at.getColumnNum(), at.getEndLineNum(), at.getEndColumnNum() + 1 + i)));
    }
}
