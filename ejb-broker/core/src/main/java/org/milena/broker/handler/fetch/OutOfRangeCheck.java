package org.milena.broker.handler.fetch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.replication.Partition;

/**
 * Holds back OFFSET_OUT_OF_RANGE for an offset beyond a leader's log end until its followers have confirmed it as their leader. The error makes a
 * consumer reset its position, and one that sends no leader epoch may have that offset from a successor. Confined to the connection's event loop.
 */
final class OutOfRangeCheck {

    private OutOfRangeCheck() {
    }

    /** Replaces the errors that are not confirmed with NOT_LEADER_OR_FOLLOWER, and then replies. */
    static void before(Runnable reply, PartitionReads reads, RequestContext context) {
        List<CompletableFuture<Void>> checks = new ArrayList<>();
        for (int i = 0; i < reads.size() && !reads.reader().follows(); i++) {
            if (reads.result(i).error() == Errors.OFFSET_OUT_OF_RANGE && reads.partition(i) instanceof Partition leader && !leader.isAlone()
                    && reads.requestedPartition(i).fetchOffset() >= leader.log().logStartOffset()) {
                checks.add(check(leader, i, reads, context));
            }
        }
        if (checks.isEmpty()) {
            reply.run();
        } else {
            CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new)).thenRun(() -> context.executor().execute(reply));
        }
    }

    private static CompletableFuture<Void> check(Partition leader, int index, PartitionReads reads, RequestContext context) {
        CompletableFuture<Void> confirmed = leader.confirmLeadership(Partition.Witnesses.ALL_IN_SYNC);
        context.schedule(Partition.CONFIRMATION_TIMEOUT_MS, () -> confirmed.cancel(false));
        return confirmed.exceptionallyAsync(error -> {
            reads.setResult(index, PartitionResult.failed(Errors.NOT_LEADER_OR_FOLLOWER.exception()));
            return null;
        }, context.executor());
    }
}
