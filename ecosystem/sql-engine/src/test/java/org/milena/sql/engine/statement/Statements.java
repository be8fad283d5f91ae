package org.milena.sql.engine.statement;

import java.util.List;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.bridge.java.internal.StreamTableEnvironmentImpl;
import org.apache.flink.table.operations.Operation;

/** Gives the tests of other packages the engine's parser. */
public final class Statements {

    private Statements() {
    }

    public static Operation parse(TableEnvironment environment, String statement) {
        return StatementParser.parse((StreamTableEnvironmentImpl) environment, statement, List.of());
    }
}
