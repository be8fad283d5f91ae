package org.milena.broker.cluster;

import java.util.List;

/** A gate at which some brokers lack every feature from a given level on. Without such brokers, every feature is final. */
public final class TestGate implements FeatureGate {

    private volatile int firstMissingLevel;
    private volatile List<Integer> older = List.of();

    /** From now on, the brokers lack this feature and all of its level or a later one. */
    public TestGate lacking(Feature feature, List<Integer> brokers) {
        firstMissingLevel = feature.level();
        older = brokers;
        return this;
    }

    public void finishUpgrade() {
        older = List.of();
    }

    @Override
    public List<Integer> olderBrokers(Feature feature) {
        return feature.level() < firstMissingLevel ? List.of() : older;
    }

    @Override
    public boolean isFinal(Feature feature) {
        return isSupported(feature);
    }
}
