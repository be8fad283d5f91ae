package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.WaitingBranch.State;

/**
 * A prepared XA branch that is waiting for its transaction manager.
 *
 * @param xid        the format id, global id and branch qualifier, as logs and tools print them
 * @param state      {@code in-doubt} until an operator commits the branch or rolls it back; then that outcome
 * @param partitions the partitions in which the branch blocks {@code read_committed} consumers, as topic-partition
 */
public record BranchView(String xid, String resourceManager, String transactionalId, State state, Instant preparedAt, List<String> partitions) {

    public static BranchView of(WaitingBranch branch) {
        return of(branch, branch.state());
    }

    /** Returns the view of a branch with the state that it has after an operator's decision. */
    public static BranchView of(WaitingBranch branch, State state) {
        return new BranchView(branch.xid(), branch.resourceManager(), branch.transactionalId(), state, branch.preparedAt(), branch.partitions());
    }
}
