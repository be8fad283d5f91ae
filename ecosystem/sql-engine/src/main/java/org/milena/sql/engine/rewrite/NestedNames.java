package org.milena.sql.engine.rewrite;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.validate.DelegatingScope;
import org.apache.calcite.sql.validate.ListScope;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.sql.validate.SqlValidatorNamespace;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.apache.flink.sql.parser.type.ExtendedSqlRowTypeNameSpec;
import org.milena.sql.engine.plan.PlanStep;

/**
 * Refuses the references to nested fields that Flink misreads. In a subquery, it prefers such a field to the outer column that the name means in
 * SQL. And it takes a field that is declared NOT NULL for present, even if its row is NULL.
 */
public final class NestedNames implements PlanStep {

    /** A name without a dot, as it was written. */
    private record Name(SqlSelect select, SqlIdentifier node, String text) {
    }

    private List<Name> names = List.of();

    @Override
    public void checkParsed(SqlNode statement) {
        List<SqlCall> calls = Syntax.calls(statement);
        names = calls.stream().filter(SqlSelect.class::isInstance).map(SqlSelect.class::cast).flatMap(select ->
                identifiers(select).filter(SqlIdentifier::isSimple).map(name -> new Name(select, name, name.getSimple()))).toList();
        refuseRequiredFields(calls);
    }

    private static void refuseRequiredFields(List<SqlCall> calls) {
        Set<String> required = calls.stream().flatMap(call -> call.getOperandList().stream()).filter(SqlDataTypeSpec.class::isInstance)
                .flatMap(type -> requiredFields(((SqlDataTypeSpec) type).getTypeNameSpec())).collect(Collectors.toSet());
        if (required.isEmpty()) {
            return;
        }
        Stream<SqlIdentifier> fields = Stream.concat(
                calls.stream().flatMap(NestedNames::identifiers).filter(name -> name.names.size() > 1),
                calls.stream().filter(call -> call.getKind() == SqlKind.DOT).flatMap(call -> identifiers(call.operand(1))));
        fields.filter(name -> required.contains(name.names.get(name.names.size() - 1))).findFirst().ifPresent(name -> {
            throw Syntax.refusal(name, name + " could be wrong where its row is NULL. Remove NOT NULL from the field in the CAST.");
        });
    }

    private static Stream<String> requiredFields(SqlTypeNameSpec type) {
        if (type instanceof SqlCollectionTypeNameSpec collection) {
            return requiredFields(collection.getElementTypeName());
        }
        return !(type instanceof ExtendedSqlRowTypeNameSpec row) ? Stream.empty() : IntStream.range(0, row.getFieldNames().size()).boxed()
                .flatMap(i -> Stream.concat(requiredFields(row.getFieldTypes().get(i).getTypeNameSpec()),
                        Boolean.FALSE.equals(row.getFieldTypes().get(i).getNullable()) ? Stream.of(row.getFieldNames().get(i).getSimple())
                                : Stream.empty()));
    }

    /** Without aliases, and without those of subqueries. */
    private static Stream<SqlIdentifier> identifiers(SqlNode node) {
        return node instanceof SqlIdentifier name ? Stream.of(name) : Syntax.children(node).stream().map(SqlUtil::stripAs)
                .filter(child -> !(child instanceof SqlSelect)).flatMap(NestedNames::identifiers);
    }

    @Override
    public void checkValidated(SqlValidator validator) {
        for (Name name : names) {
            ListScope own = validator.getRawSelectScope(name.select());
            if (own != null && isVisible(own.getParent(), name.text()) && !hasColumn(own, name.text())
                    && rows(own).anyMatch(row -> hasField(row, name.text()))) {
                throw Syntax.refusal(name.node(), name.text() + " is a column of the outer query, and also a nested field in this one. Put the name "
                        + "of its table and a dot before it.");
            }
        }
    }

    private static boolean isVisible(SqlValidatorScope scope, String name) {
        return scope instanceof ListScope tables && hasColumn(tables, name)
                || scope instanceof DelegatingScope inner && isVisible(inner.getParent(), name);
    }

    private static boolean hasColumn(ListScope tables, String name) {
        return rows(tables).anyMatch(row -> row.getFieldNames().contains(name));
    }

    private static Stream<RelDataType> rows(ListScope tables) {
        return tables.getChildren().stream().map(SqlValidatorNamespace::getRowType);
    }

    private static boolean hasField(RelDataType type, String name) {
        return type.isStruct() && type.getFieldList().stream().anyMatch(field -> field.getName().equals(name) || hasField(field.getType(), name));
    }
}
