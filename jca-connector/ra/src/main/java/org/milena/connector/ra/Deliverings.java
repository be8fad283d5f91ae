package org.milena.connector.ra;

import org.milena.client.InDoubtBranch;

/** How the records of an activation are delivered. Thread-safe. */
interface Deliverings {

    /** For one thread. */
    Delivering begin();

    /**
     * Ends what was left undecided, and may hold up partitions, also those of other members by now. Called again and again by the thread that keeps the
     * membership; not to take long.
     */
    default void settle() {
    }

    /** What an operator who reads that a partition waits for a branch is told of its end. */
    default String outlook(InDoubtBranch branch) {
        return "The branch belongs to another application server, whose transaction manager completes it when that server runs";
    }
}
