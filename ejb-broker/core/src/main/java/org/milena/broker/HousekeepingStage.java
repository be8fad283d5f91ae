package org.milena.broker;

import org.milena.broker.housekeeping.Housekeeping;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.retention.HoldMonitor;
import org.milena.broker.retention.RetentionOffsets;
import org.milena.broker.transaction.HangingTransactions;

/** The fifth stage: retention, compaction, flushes, checkpoints, tiered storage and the periodic checks. */
record HousekeepingStage(Housekeeping tasks, RemoteLogManager remoteLogs) {

    static HousekeepingStage start(BrokerContext context, LogStage logs, PartitionStage partitions, GroupStage groups,
                                   TransactionStage transactions) {
        Housekeeping tasks = context.resources().add(new Housekeeping(context.threads()::scheduler, context.config(), logs.manager(),
                partitions.replicas(), partitions.topics(), logs.diskSpace(), logs.descriptors(), context.pulse(), context.deletionGate()));
        tasks.start();
        tasks.everySecond(new HangingTransactions(transactions.coordinator(), transactions.markers())::check);
        RetentionOffsets offsets = new RetentionOffsets(context.nodeId(), context.metadata()::image, partitions.replicas(), groups.coordinator(),
                partitions.topology().peers());
        tasks.everySecond(new HoldMonitor(offsets, logs.network().timer(), context.clock())::tick);
        tasks.everySecond(logs.caching().cache()::tick);
        partitions.topology().scheduleReviews(tasks);
        return new HousekeepingStage(tasks, TieredStorageSetup.start(context, logs, partitions));
    }
}
