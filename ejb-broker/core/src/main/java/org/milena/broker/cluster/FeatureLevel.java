package org.milena.broker.cluster;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;

/**
 * Whether all brokers know share groups, the schema registry and schema validation. An earlier release would drop their state or accept what they
 * refuse, so they are unavailable during a rolling upgrade. Thread-safe, and answered from memory.
 */
public interface FeatureLevel {

    /** The {@link Membership#LEVEL} that introduced them. */
    int LEVEL = 4;

    /** The registered brokers that run an earlier release; empty on a standalone broker. */
    List<Integer> olderBrokers();

    /** Whether all brokers also know Streams groups, which came with {@link LevelGate#RELEASE_0_4}. */
    default boolean hasStreamsGroups() {
        return olderBrokers().isEmpty();
    }

    /**
     * @param action what is refused, as the subject of a sentence: "Joining a share group"
     * @throws InvalidRequestException while there are {@link #olderBrokers}
     */
    default void require(String action) {
        RollingUpgrade.requireFinished(olderBrokers(), action);
    }
}
