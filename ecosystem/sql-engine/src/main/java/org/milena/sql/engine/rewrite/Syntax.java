package org.milena.sql.engine.rewrite;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Position;

/** Reads the syntax tree of a statement. */
final class Syntax {

    private Syntax() {
    }

    /** Returns the calls of a tree, each before its operands. Queries and clauses are calls too. */
    static List<SqlCall> calls(SqlNode root) {
        List<SqlCall> calls = new ArrayList<>();
        collect(root, calls);
        return calls;
    }

    private static void collect(SqlNode node, List<SqlCall> calls) {
        if (node instanceof SqlCall call) {
            calls.add(call);
        }
        for (SqlNode child : children(node)) {
            collect(child, calls);
        }
    }

    /** A clause that is left out is null. */
    static List<SqlNode> children(SqlNode node) {
        if (node instanceof SqlCall call) {
            return call.getOperandList();
        }
        return node instanceof SqlNodeList list ? list : List.of();
    }

    static EngineException refusal(SqlNode node, String message) {
        SqlParserPos at = node.getParserPosition();
        Position position = new Position(at.getLineNum(), at.getColumnNum(), at.getEndLineNum(), at.getEndColumnNum());
        return new EngineException(ErrorCode.INVALID_STATEMENT, message, at.getLineNum() > 0 ? position : null, null);
    }
}
