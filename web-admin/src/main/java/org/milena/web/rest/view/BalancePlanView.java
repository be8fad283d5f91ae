package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.BrokerOperations.BalancePlan;
import org.milena.broker.api.operation.BrokerOperations.Load;

/**
 * Moves that spread partitions evenly.
 *
 * @param started false when it was only asked what would be
 * @param bytes   are copied by all moves together
 */
public record BalancePlanView(boolean started, long bytes, List<BrokerLoadView> brokers, List<MoveView> moves) {

    /** What a broker holds before and after the moves. */
    public record BrokerLoadView(int broker, LoadView before, LoadView after) {
    }

    /** What a broker holds. */
    public record LoadView(int leaders, int replicas, long bytes) {

        static LoadView of(Load load) {
            return new LoadView(load.leaders(), load.replicas(), load.bytes());
        }
    }

    public static BalancePlanView of(BalancePlan plan, boolean started) {
        return new BalancePlanView(started, plan.bytes(), plan.brokers().stream()
                .map(each -> new BrokerLoadView(each.broker(), LoadView.of(each.before()), LoadView.of(each.after()))).toList(),
                MoveView.of(plan.moves()));
    }
}
