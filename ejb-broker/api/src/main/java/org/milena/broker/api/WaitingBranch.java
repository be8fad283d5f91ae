package org.milena.broker.api;

import java.time.Instant;
import java.util.List;

/**
 * A prepared branch of an XA transaction that is waiting for its transaction manager. The branch is either in doubt, or an operator has completed it
 * heuristically and the transaction manager has not yet forgotten it.
 *
 * @param xid             the Xid as it appears in logs and tools: {@code formatId:globalId:qualifier}, with the last two parts in hexadecimal
 * @param resourceManager the name of the resource manager that prepared the branch
 * @param producerEpoch   the producer epoch of the branch's records
 * @param partitions      the partitions that the branch blocks for {@code read_committed} consumers, each formatted as {@code topic-partition}
 */
public record WaitingBranch(String xid, String resourceManager, String transactionalId, long producerId, short producerEpoch, Instant preparedAt,
                            State state, List<String> partitions) {

    public WaitingBranch {
        partitions = List.copyOf(partitions);
    }

    /** Whether the branch is still in doubt, or an operator has heuristically committed it or rolled it back. */
    public enum State { IN_DOUBT, COMMITTED, ROLLED_BACK }
}
