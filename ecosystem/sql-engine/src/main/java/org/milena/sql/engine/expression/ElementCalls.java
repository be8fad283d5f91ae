package org.milena.sql.engine.expression;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;

/**
 * Corrects the calls that return an element of an array or a map. For a missing one, Flink returns -1 or empty text if no element can be NULL.
 * It also cuts a key to the type of the map's keys.
 */
record ElementCalls(RexBuilder builder) {

    RexCall correct(String name, RexCall call) {
        if (!call.isA(SqlKind.ITEM) && !name.equals("ELEMENT")) {
            return call;
        }
        RelDataTypeFactory types = builder.getTypeFactory();
        List<RexNode> operands = new ArrayList<>(call.getOperands());
        RelDataType container = operands.get(0).getType();
        if (SqlTypeUtil.isArray(container)) {
            operands.set(0, cast(operands.get(0), types.createArrayType(types.createTypeWithNullability(container.getComponentType(), true), -1)));
        } else if (SqlTypeUtil.isMap(container)) {
            RelDataType key = container.getKeyType();
            RelDataType given = operands.get(1).getType();
            if (SqlTypeUtil.isIntType(key) && SqlTypeUtil.isIntType(given) && given.getPrecision() > key.getPrecision()) {
                key = types.createTypeWithNullability(types.createSqlType(given.getSqlTypeName()), key.isNullable());
            } else if (SqlTypeUtil.isNumeric(key) && SqlTypeUtil.isApproximateNumeric(given) && key.getSqlTypeName() != given.getSqlTypeName()) {
                key = types.createTypeWithNullability(types.createSqlType(SqlTypeName.DOUBLE), key.isNullable());
            }
            operands.set(0, cast(operands.get(0), types.createMapType(key, types.createTypeWithNullability(container.getValueType(), true))));
        }
        return call.clone(call.getType(), operands);
    }

    private RexNode cast(RexNode container, RelDataType type) {
        RelDataType target = builder.getTypeFactory().createTypeWithNullability(type, container.getType().isNullable());
        return target.equals(container.getType()) ? container : builder.makeCall(target, SqlStdOperatorTable.CAST, List.of(container));
    }
}
