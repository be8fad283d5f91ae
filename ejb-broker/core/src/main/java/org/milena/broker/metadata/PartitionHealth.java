package org.milena.broker.metadata;

import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * Kafka's definitions of an under-replicated partition and of one below its minimum ISR, shared by the metrics and the console.
 *
 * @param minInsyncReplicas the topic's {@code min.insync.replicas}; it counts only up to the number of replicas
 */
public record PartitionHealth(PartitionImage state, int minInsyncReplicas) {

    /** As in Kafka, replicas that a reassignment is adding are not expected to be in the ISR. */
    public boolean isUnderReplicated() {
        return isUnderReplicated(state);
    }

    /** The same, for callers that do not know the topic's minimum ISR. */
    public static boolean isUnderReplicated(PartitionImage state) {
        return state.isr().size() < state.reassignment().originalReplicas(state.replicas()).size();
    }

    public boolean isUnderMinIsr() {
        return state.isr().size() < effectiveMinIsr();
    }

    public boolean isAtMinIsr() {
        return state.isr().size() == effectiveMinIsr();
    }

    private int effectiveMinIsr() {
        return Math.min(minInsyncReplicas, state.replicas().size());
    }
}
