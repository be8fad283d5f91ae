package org.milena.sql.engine.result;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.api.dag.Transformation;
import org.apache.flink.streaming.api.transformations.SourceTransformation;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.runtime.typeutils.TypeCheckUtils;
import org.apache.flink.table.types.logical.LogicalType;
import org.milena.sql.engine.delivery.Delivery;
import org.milena.sql.engine.delivery.DeliveryPipeline;
import org.milena.sql.engine.delivery.EncodeOperator;
import org.milena.sql.engine.delivery.Stamps;
import org.milena.sql.engine.operator.Factories;
import org.milena.sql.engine.plan.PlanContext;
import org.milena.sql.engine.plan.PlanStep;
import org.milena.sql.engine.source.NewestRecords;
import org.milena.sql.engine.source.ResultFeed;

/** Makes the sources and operators of a job pass {@link Stamps} on, if it ends in a {@link DeliveryPipeline}. It must be the last step. */
public record ResultStep(PlanContext context) implements PlanStep {

    @Override
    public void beforeSubmit(List<Transformation<?>> job) {
        job.forEach(NewestRecords::identify);
        for (Transformation<?> step : job) {
            if (Factories.operator(step) instanceof EncodeOperator encoder) {
                stamp(step.getInputs().get(0).getTransitivePredecessors().stream().distinct().toList(), encoder.delivery());
            }
        }
    }

    private static void stamp(List<Transformation<?>> query, Delivery delivery) {
        int sources = 0;
        for (Transformation<?> step : query) {
            String uid = String.valueOf(step.getUid());
            if (step instanceof SourceTransformation<?, ?, ?> source && source.getSource() instanceof ResultFeed.Provider topic) {
                topic.feed(new ResultFeed(sources++, delivery.ordered() ? step.getParallelism() : 0));
            } else if (Factories.of(step) != null && !uid.endsWith("_local-window-aggregate")) { // Its timestamps count records.
                Factories.replace(step, new StampingFactory(Factories.of(step), timeColumns(step), uid.endsWith("_join")));
            }
        }
    }

    private static int[] timeColumns(Transformation<?> step) {
        List<LogicalType> columns = step.getOutputType() instanceof InternalTypeInfo<?> row ? row.toLogicalType().getChildren() : List.of();
        return IntStream.range(0, columns.size()).filter(i -> TypeCheckUtils.isRowTime(columns.get(i))).toArray();
    }
}
