package org.milena.sql.engine.expression;

import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.TableDescriptor;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.planner.codegen.LookupJoinCodeGenerator;
import org.apache.flink.table.planner.operations.PlannerQueryOperation;
import org.apache.flink.table.planner.utils.JavaScalaConversionUtil;
import org.apache.flink.table.runtime.generated.GeneratedFunction;
import org.codehaus.commons.compiler.CompileException;
import org.codehaus.janino.SimpleCompiler;
import org.milena.sql.engine.plan.Environments;
import org.milena.sql.engine.statement.Statements;
import org.milena.sql.message.Correction;

/** Finds most of the expressions that the engine refuses, in milliseconds. One of them would keep a job from evaluating all the others. */
final class QuickCheck {

    private final TableEnvironment environment = Environments.create(new Configuration(), List.of());

    QuickCheck(List<Correction.Column> columns) {
        Schema.Builder schema = Schema.newBuilder();
        Stream.concat(columns.stream(), Stream.of(new Correction.Column("_offset", "BIGINT")))
                .forEach(column -> schema.column(column.name(), DataTypes.of(column.type())));
        environment.createTemporaryTable("operands", TableDescriptor.forConnector("datagen").schema(schema.build()).build());
        new ExpressionStep(null).configure(environment);
    }

    /** Returns null if the expression may be accepted. */
    String refusal(GeneratedExpression expression) {
        try {
            PlannerQueryOperation query = (PlannerQueryOperation) Statements.parse(environment, "SELECT " + expression.sql() + " FROM operands");
            if (!expression.signature().isAggregate() && query.getCalciteTree() instanceof Project project) {
                List<RexNode> replaced = new Calls(project.getCluster()).apply(project.getProjects());
                GeneratedFunction<?> code = LookupJoinCodeGenerator.generateCalcMapFunction(environment.getConfig(), getClass().getClassLoader(),
                        JavaScalaConversionUtil.toScala(replaced), project.getCluster().getRexBuilder().makeLiteral(true),
                        FlinkTypeFactory.toLogicalRowType(project.getRowType()), FlinkTypeFactory.toLogicalRowType(project.getInput().getRowType()));
                compile(code);
            }
            return null;
        } catch (RuntimeException | AssertionError e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** As Check does, but Flink would print the code. */
    private void compile(GeneratedFunction<?> code) {
        try {
            SimpleCompiler compiler = new SimpleCompiler();
            compiler.cook(code.getCode());
        } catch (CompileException e) {
            throw new IllegalStateException("does not compile: " + e.getMessage(), e);
        }
    }
}
