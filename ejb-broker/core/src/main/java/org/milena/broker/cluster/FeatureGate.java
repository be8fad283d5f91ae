package org.milena.broker.cluster;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Whether the cluster can use a {@link Feature}, which a standalone broker always can. Thread-safe, and answered from memory. */
public interface FeatureGate {

    /** The registered brokers whose release lacks the feature. */
    List<Integer> olderBrokers(Feature feature);

    /** Whether no broker that lacks the feature can join any more. Only then may stored data be converted without an operator's request. */
    boolean isFinal(Feature feature);

    /** Whether all registered brokers have the feature. Until it {@link #isFinal}, one of them can still go back to an earlier release. */
    default boolean isSupported(Feature feature) {
        return olderBrokers(feature).isEmpty();
    }

    /**
     * @param action what is refused, as the subject of a sentence: "Creating ACLs"
     * @throws InvalidRequestException unless the feature {@link #isSupported}
     */
    default void require(Feature feature, String action) {
        List<Integer> older = olderBrokers(feature);
        if (!older.isEmpty()) {
            throw new InvalidRequestException(action + " is not possible yet: brokers " + older
                    + " run an earlier release. Finish the rolling upgrade first");
        }
    }
}
