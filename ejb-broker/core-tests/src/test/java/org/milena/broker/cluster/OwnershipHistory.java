package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.ONE_OWNER;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Records which group member was assigned each partition, by generation or member epoch, and checks that a partition has one owner at a time. */
final class OwnershipHistory {

    private final Map<Integer, NavigableMap<Integer, String>> owners = new HashMap<>();

    private NavigableMap<Integer, String> owners(int partition) {
        return owners.computeIfAbsent(partition, key -> new TreeMap<>());
    }

    void onAssigned(int partition, int generation, String member) {
        String owner = owners(partition).computeIfAbsent(generation, key -> member);
        ONE_OWNER.check(owner.equals(member), () -> owner + " and " + member + " own partition " + partition + " in generation " + generation);
    }

    /**
     * Must be called when a member sends an offset commit.
     *
     * @return a check to run when the commit is acknowledged; it fails if the partition had been reassigned to another member before the commit
     */
    Runnable onCommitSent(int partition, int generation, String member) {
        boolean isOwner = owners(partition).tailMap(generation, false).values().stream().allMatch(member::equals);
        return () -> ONE_OWNER.check(isOwner, () -> "zombie " + member + " of generation " + generation + " has committed partition " + partition);
    }
}
