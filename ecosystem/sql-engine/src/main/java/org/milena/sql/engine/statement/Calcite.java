package org.milena.sql.engine.statement;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.flink.table.delegation.Parser;
import org.apache.flink.table.module.CoreModule;
import org.apache.flink.table.operations.QueryOperation;

/** The two facts that Flink's API does not expose, read by reflection because the planner has a class loader of its own. */
final class Calcite {
    /**
     * A query with its outermost ORDER BY and LIMIT taken apart.
     *
     * @param query what Flink runs; it may have more columns than the result, to sort by
     * @param columns for each column of the result its index in {@code query}, or null if they are the same
     * @param limit the statement's LIMIT, or -1
     */
    record Sorted(QueryOperation query, List<SortKey> order, List<Integer> columns, long limit) {
    }

    private static volatile Set<String> functions;

    private Calcite() {
    }

    /** Returns the upper-case names of all functions that the planner can resolve. */
    static Set<String> functions(Parser parser) {
        if (functions == null) {
            try {
                ClassLoader planner = parser.getClass().getClassLoader();
                Object table = planner.loadClass("org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable")
                        .getMethod("instance", boolean.class).invoke(null, false);
                Class<?> function = planner.loadClass("org.apache.calcite.sql.SqlFunction");
                Set<String> names = new HashSet<>();
                CoreModule.INSTANCE.listFunctions(true).forEach(name -> names.add(name.toUpperCase(Locale.ROOT)));
                for (Object operator : (List<?>) get(table, "getOperatorList")) {
                    if (function.isInstance(operator)) {
                        names.add(function.getMethod("getName").invoke(operator).toString().toUpperCase(Locale.ROOT));
                    }
                }
                functions = Set.copyOf(names);
            } catch (ReflectiveOperationException e) {
                throw unexpected(e);
            }
        }
        return functions;
    }

    /** In streaming mode Flink selects the rows for ORDER BY with LIMIT but does not order them, and refuses ORDER BY without LIMIT. */
    static Sorted takeApart(QueryOperation query) {
        try {
            Object node = get(query, "getCalciteTree");
            List<Integer> columns = null;
            if (is(node, "LogicalProject") && is(get(node, "getInput"), "LogicalSort")) {
                columns = new ArrayList<>();
                for (Object column : (List<?>) get(node, "getProjects")) {
                    if (!is(column, "RexInputRef")) {
                        return new Sorted(query, List.of(), null, -1);
                    }
                    columns.add((Integer) get(column, "getIndex"));
                }
                node = get(node, "getInput");
            }
            if (!is(node, "LogicalSort")) {
                return new Sorted(query, List.of(), null, -1);
            }
            List<SortKey> order = new ArrayList<>();
            for (Object key : (List<?>) get(get(node, "getCollation"), "getFieldCollations")) {
                order.add(new SortKey((Integer) get(key, "getFieldIndex"), field(key, "direction").toString().endsWith("DESCENDING"),
                        field(key, "nullDirection").toString().equals("FIRST")));
            }
            Object fetch = field(node, "fetch");
            // Flink's LIMIT without ORDER BY reads all earlier rows for each row of an updating input.
            boolean byFlink = field(node, "offset") != null || fetch != null && !order.isEmpty();
            Object root = byFlink ? node : get(node, "getInput");
            Supplier<String> text = query::asSummaryString;
            QueryOperation rest = (QueryOperation) query.getClass()
                    .getConstructor(query.getClass().getClassLoader().loadClass("org.apache.calcite.rel.RelNode"), Supplier.class)
                    .newInstance(root, text);
            return new Sorted(rest, order, columns, fetch == null ? -1 : ((BigDecimal) get(fetch, "getValue")).longValue());
        } catch (ReflectiveOperationException e) {
            throw unexpected(e);
        }
    }

    private static boolean is(Object node, String type) {
        return node.getClass().getSimpleName().equals(type);
    }

    private static Object get(Object target, String getter) throws ReflectiveOperationException {
        Method method = target.getClass().getMethod(getter);
        method.setAccessible(true);
        return method.invoke(target);
    }

    private static Object field(Object target, String name) throws ReflectiveOperationException {
        return target.getClass().getField(name).get(target);
    }

    private static IllegalStateException unexpected(ReflectiveOperationException e) {
        return new IllegalStateException("This version of Flink's planner is not supported", e);
    }
}
