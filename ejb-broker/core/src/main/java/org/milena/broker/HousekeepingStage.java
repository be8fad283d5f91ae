package org.milena.broker;

import org.milena.broker.housekeeping.Housekeeping;
import org.milena.broker.transaction.HangingTransactions;

/** The fifth stage: retention, compaction, flushes, checkpoints and the periodic checks. */
record HousekeepingStage(Housekeeping tasks) {

    static HousekeepingStage start(BrokerContext context, LogStage logs, PartitionStage partitions, TransactionStage transactions) {
        Housekeeping tasks = context.resources().add(new Housekeeping(context.threads()::scheduler, context.config(), logs.manager(),
                partitions.replicas(), partitions.topics(), logs.diskSpace(), logs.descriptors(), context.pulse()));
        tasks.start();
        tasks.everySecond(new HangingTransactions(transactions.coordinator(), transactions.markers())::check);
        tasks.everySecond(logs.caching().cache()::tick);
        partitions.topology().scheduleReviews(tasks);
        return new HousekeepingStage(tasks);
    }
}
