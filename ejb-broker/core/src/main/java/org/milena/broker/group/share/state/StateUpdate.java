package org.milena.broker.group.share.state;

import java.util.List;

/**
 * What a leader merges into the durable state.
 *
 * @param changes in any order; they may overlap
 * @param skipped see {@link ShareState#skipped}
 * @param mayPage whether records wait without a lock, so that the ranges may outgrow the snapshot
 * @param attempt null to keep the stored one, which ends when its records are finished
 */
public record StateUpdate(long startOffset, List<StateRange> changes, long skipped, boolean mayPage, DeadLetterAttempt attempt) {

    public StateUpdate {
        changes = List.copyOf(changes);
    }
}
