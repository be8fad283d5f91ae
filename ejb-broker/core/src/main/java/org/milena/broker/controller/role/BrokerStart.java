package org.milena.broker.controller.role;

import java.util.List;
import java.util.function.Supplier;
import org.milena.broker.controller.recovery.FormerRoles;
import org.milena.broker.controller.recovery.RestoredLogs;
import org.milena.broker.log.LastShutdown;
import org.milena.broker.replication.HeldReplica;

/**
 * This incarnation of the broker, with what it has found on its disks.
 *
 * @param replicas    the logs that are open now
 * @param formerRoles the leaderships of earlier incarnations, which this one must not assume
 */
public record BrokerStart(int brokerId, long incarnation, LastShutdown lastStop, Supplier<List<HeldReplica>> replicas, FormerRoles formerRoles,
        RestoredLogs restoredLogs) {
}
