package org.milena.sql.engine.rewrite;

import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalJoin;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalOverAggregate;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalRank;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalWindowRank;
import org.milena.sql.engine.plan.Plans;

/** Handles the columns that Flink takes for a key although several rows can share them. */
final class FalseKeys {

    private FalseKeys() {
    }

    /**
     * Flink leaves the window out of the key of a window's top-N, so a later join or top-N would keep only the last window's row. A shuffle by all
     * columns makes it forget that key.
     */
    static RelNode hideOfWindows(RelNode root) {
        return hide(root, false);
    }

    private static RelNode hide(RelNode original, boolean keyIsUsed) {
        boolean usesKeys = original instanceof StreamPhysicalJoin || original instanceof StreamPhysicalRank || original instanceof Sort
                || original instanceof StreamPhysicalOverAggregate;
        RelNode node = Plans.withInputs(original, input -> hide(input, keyIsUsed || usesKeys));
        return keyIsUsed && node instanceof StreamPhysicalWindowRank
                ? Plans.shuffle(node, IntStream.range(0, node.getRowType().getFieldCount()).toArray()) : node;
    }
}
