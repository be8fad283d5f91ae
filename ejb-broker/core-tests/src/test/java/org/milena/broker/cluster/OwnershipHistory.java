package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.ONE_OWNER;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Who in a group was given which partition, by generation or member epoch. */
final class OwnershipHistory {

    private final Map<Integer, NavigableMap<Integer, String>> owners = new HashMap<>();

    private NavigableMap<Integer, String> owners(int partition) {
        return owners.computeIfAbsent(partition, first -> new TreeMap<>());
    }

    void assigned(int partition, int generation, String member) {
        String owner = owners(partition).computeIfAbsent(generation, first -> member);
        ONE_OWNER.check(owner.equals(member), () -> owner + " and " + member + " own partition " + partition + " in generation " + generation);
    }

    /**
     * A member sends a commit now.
     *
     * @return to be run when the commit is acknowledged; fails if another member had the partition before it was sent
     */
    Runnable commits(int partition, int generation, String member) {
        boolean isOwner = owners(partition).tailMap(generation, false).values().stream().allMatch(member::equals);
        return () -> ONE_OWNER.check(isOwner, () -> "zombie " + member + " of generation " + generation + " has committed partition " + partition);
    }
}
