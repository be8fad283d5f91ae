package org.milena.broker.metadata;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ongoing reassignment of a partition (KIP-455). Until it completes, the partition's replica list consists of the target replicas in their
 * order, followed by the replicas that are being removed.
 *
 * @param adding   the new replicas, which must join the ISR before the reassignment completes
 * @param removing the replicas that are removed when the reassignment completes
 */
public record Reassignment(List<Integer> adding, List<Integer> removing) {

    /** No reassignment is in progress. */
    public static final Reassignment NONE = new Reassignment(List.of(), List.of());

    /**
     * Returns the reassignment from the current {@code replicas} to {@code target}. The result replaces this reassignment. A replica that was still
     * being added, and that the new target omits, is dropped at once unless it has all committed records.
     *
     * @param completeReplicas the replicas that have all committed records
     */
    public Reassignment withTarget(List<Integer> target, List<Integer> replicas, Collection<Integer> completeReplicas) {
        return new Reassignment(target.stream().filter(replica -> !replicas.contains(replica) || adding.contains(replica)).toList(),
                replicas.stream().filter(replica -> !target.contains(replica) && (!adding.contains(replica) || completeReplicas.contains(replica)))
                        .toList());
    }

    public boolean isUnderway() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Returns the partition's replica list while this reassignment to {@code target} is in progress. */
    public List<Integer> interimReplicas(List<Integer> target) {
        return Stream.concat(target.stream(), removing.stream()).toList();
    }

    /** Returns the replicas that remain when this reassignment completes. */
    public List<Integer> targetReplicas(List<Integer> replicas) {
        return without(replicas, removing);
    }

    /** Returns the replicas that remain if this reassignment is cancelled. */
    public List<Integer> originalReplicas(List<Integer> replicas) {
        return without(replicas, adding);
    }

    /**
     * Whether the old replicas may be removed. All new replicas must be in the ISR, and so must {@code minIsr} of the target replicas, so that no
     * record ends up on fewer brokers than it was acknowledged for. If the replication factor decreases, all target replicas must be in the ISR.
     */
    public boolean canComplete(List<Integer> replicas, List<Integer> isr, int minIsr) {
        List<Integer> remaining = targetReplicas(replicas);
        long remainingInIsr = remaining.stream().filter(isr::contains).count();
        return isUnderway() && isr.containsAll(adding) && remainingInIsr >= Math.max(1, Math.min(minIsr, remaining.size()))
                && (adding.size() >= removing.size() || remainingInIsr == remaining.size());
    }

    private static List<Integer> without(List<Integer> replicas, List<Integer> others) {
        return replicas.stream().filter(replica -> !others.contains(replica)).toList();
    }
}
