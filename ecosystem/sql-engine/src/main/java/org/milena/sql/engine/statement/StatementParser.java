package org.milena.sql.engine.statement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.flink.sql.parser.ddl.SqlCreateTableAs;
import org.apache.flink.sql.parser.dml.RichSqlInsert;
import org.apache.flink.table.api.bridge.java.internal.StreamTableEnvironmentImpl;
import org.apache.flink.table.catalog.ContextResolvedTable;
import org.apache.flink.table.catalog.ResolvedCatalogTable;
import org.apache.flink.table.catalog.ResolvedSchema;
import org.apache.flink.table.module.CoreModule;
import org.apache.flink.table.operations.CreateTableASOperation;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.operations.QueryOperation;
import org.apache.flink.table.operations.SinkModifyOperation;
import org.apache.flink.table.planner.calcite.FlinkPlannerImpl;
import org.apache.flink.table.planner.delegation.PlannerBase;
import org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable;
import org.apache.flink.table.planner.operations.PlannerQueryOperation;
import org.apache.flink.table.planner.operations.SqlNodeConvertContext;
import org.apache.flink.table.planner.operations.SqlNodeToOperationConversion;
import org.apache.flink.table.planner.operations.converters.SqlNodeConverter.ConvertContext;
import org.apache.flink.table.planner.operations.converters.table.SqlCreateTableAsConverter;
import org.apache.flink.table.planner.utils.ShortcutUtils;
import org.apache.flink.table.types.logical.RowType;
import org.milena.sql.engine.plan.PlanStep;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * Parses and validates a statement, and validates each copy of its query only once. Flink does so repeatedly for CREATE TABLE AS and for INSERT with
 * a list of columns. Validation rewrites the query, so the next round refuses some valid ones, such as a LATERAL subquery without an alias.
 */
final class StatementParser {
    /** The upper-case names of all functions that the planner can resolve. */
    static final Set<String> FUNCTIONS = Stream.concat(CoreModule.INSTANCE.listFunctions(true).stream(),
                    FlinkSqlOperatorTable.instance(false).getOperatorList().stream().filter(SqlFunction.class::isInstance).map(SqlOperator::getName))
            .map(name -> name.toUpperCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());

    /** A sum of DECIMAL(38, 18) needs one for each term. */
    private static final int MAX_ROUNDS = 100;

    /** A validated copy of the statement. */
    private record Copy(Operation operation, SqlValidator validator, SqlNode query) {
    }

    private StatementParser() {
    }

    static Operation parse(StreamTableEnvironmentImpl environment, String statement, List<PlanStep> steps) {
        FlinkPlannerImpl planner = ((PlannerBase) environment.getPlanner()).createFlinkPlanner();
        SqlNode node = planner.parser().parseSqlList(statement).get(0);
        steps.forEach(step -> step.checkParsed(node));
        SqlNode query = queryOf(node);
        ImplicitConversions conversions = new ImplicitConversions(query);
        Operation operation;
        try {
            operation = toOperation(environment, planner, node);
        } catch (AssertionError | ClassCastException | IndexOutOfBoundsException e) {
            // Flink validates and converts in one call. These come from the conversion, and a step may know the cause.
            steps.forEach(step -> step.checkValidated(planner.getOrCreateSqlValidator()));
            throw e;
        }
        steps.forEach(step -> step.checkValidated(planner.getOrCreateSqlValidator()));
        SqlValidator validator = planner.getOrCreateSqlValidator();
        for (int round = 0; !conversions.find(validator, query); round++) {
            if (round == MAX_ROUNDS) {
                throw new EngineException(ErrorCode.LIMIT, "The statement needs more than " + MAX_ROUNDS + " conversions that depend on each other. "
                        + "Give the operands of its longest expression one type with CAST, such as DOUBLE or DECIMAL(30, 18).");
            }
            Copy copy = convertedCopy(environment, statement, conversions);
            validator = copy.validator();
            query = copy.query();
            operation = copy.operation();
        }
        return conversions.hasChanges() ? convertedCopy(environment, statement, conversions).operation() : operation;
    }

    private static Copy convertedCopy(StreamTableEnvironmentImpl environment, String statement, ImplicitConversions conversions) {
        FlinkPlannerImpl planner = ((PlannerBase) environment.getPlanner()).createFlinkPlanner();
        SqlNode fresh = planner.parser().parseSqlList(statement).get(0);
        SqlNode query = queryOf(fresh);
        conversions.applyTo(query);
        Operation operation = toOperation(environment, planner, fresh);
        return new Copy(operation, planner.getOrCreateSqlValidator(), query);
    }

    private static SqlNode queryOf(SqlNode statement) {
        if (statement instanceof SqlCreateTableAs create) {
            return create.getAsQuery();
        }
        return statement instanceof RichSqlInsert insert ? insert.getSource() : statement;
    }

    private static Operation toOperation(StreamTableEnvironmentImpl environment, FlinkPlannerImpl planner, SqlNode node) {
        ConvertContext context = new SqlNodeConvertContext(planner, environment.getCatalogManager());
        if (node instanceof SqlCreateTableAs create) {
            context.getFlinkPlanner().validate(create);
            return new CreateTableAs().convertSqlNode(create, context);
        } else if (node instanceof RichSqlInsert insert && insert.getTargetColumnList() != null && insert.getStaticPartitions().isEmpty()
                && insert.getSource().getKind() != SqlKind.VALUES) {
            return insertColumns(insert, context);
        }
        return convert(node, context);
    }

    private static Operation convert(SqlNode node, ConvertContext context) {
        return SqlNodeToOperationConversion.convert(context.getFlinkPlanner(), context.getCatalogManager(), node)
                .orElseThrow(() -> new EngineException(ErrorCode.NOT_ALLOWED, AllowList.STATEMENTS));
    }

    private static Operation insertColumns(RichSqlInsert insert, ConvertContext context) {
        SqlParserPos position = insert.getSource().getParserPosition();
        PlannerQueryOperation query = (PlannerQueryOperation) convert(insert.getSource(), context);
        // Flink checks the table and the list of columns against a placeholder row.
        List<SqlNode> row = Collections.nCopies(query.getResolvedSchema().getColumnCount(), SqlLiteral.createBoolean(true, position));
        insert.setOperand(2, SqlStdOperatorTable.VALUES.createCall(position, SqlStdOperatorTable.ROW.createCall(position, row)));
        SinkModifyOperation checked = (SinkModifyOperation) convert(insert, context);
        List<String> names = insert.getTargetColumnList().stream().map(name -> ((SqlIdentifier) name).getSimple()).toList();
        ContextResolvedTable table = checked.getContextResolvedTable();
        return new SinkModifyOperation(table, arrange(query, names, table.getResolvedSchema()), Map.of(), checked.getTargetColumns(),
                checked.isOverwrite(), checked.getDynamicOptions());
    }

    /** Puts the query's columns, which have the given names, in the table's order. The table's other columns are NULL. */
    private static QueryOperation arrange(PlannerQueryOperation query, List<String> names, ResolvedSchema table) {
        RowType target = (RowType) table.toSinkRowDataType().getLogicalType();
        if (target.getFieldNames().equals(names)) {
            return query;
        }
        RelNode input = query.getCalciteTree();
        RexBuilder rex = input.getCluster().getRexBuilder();
        List<RexNode> values = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        for (RowType.RowField column : target.getFields()) {
            int index = names.indexOf(column.getName());
            if (index < 0 && !column.getType().isNullable()) {
                throw new EngineException(ErrorCode.INVALID_STATEMENT, "The column " + column.getName() + " cannot be NULL. Select a value for it.");
            }
            values.add(index >= 0 ? rex.makeInputRef(input, index)
                    : rex.makeNullLiteral(ShortcutUtils.unwrapTypeFactory(input).createFieldTypeFromLogicalType(column.getType())));
            labels.add(index >= 0 ? input.getRowType().getFieldNames().get(index) : "EXPR$" + labels.size());
        }
        return new PlannerQueryOperation(LogicalProject.create(input, List.of(), values, labels, Set.of()), query::asSummaryString);
    }

    /** Leaves the table's definition to Flink. */
    private static final class CreateTableAs extends SqlCreateTableAsConverter {
        @Override
        public Operation convertSqlNode(SqlCreateTableAs create, ConvertContext context) {
            PlannerQueryOperation query = (PlannerQueryOperation) convert(create.getAsQuery(), context);
            ResolvedCatalogTable table = getResolvedCatalogTable(create, context, query.getResolvedSchema());
            return new CreateTableASOperation(getCreateTableOperation(getIdentifier(create, context), table, create), Map.of(),
                    arrange(query, query.getResolvedSchema().getColumnNames(), table.getResolvedSchema()), false);
        }
    }
}
