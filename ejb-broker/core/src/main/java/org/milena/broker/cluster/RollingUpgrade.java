package org.milena.broker.cluster;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Refuses what brokers of an earlier release would ignore or misread. */
final class RollingUpgrade {

    private RollingUpgrade() {
    }

    static void requireFinished(List<Integer> olderBrokers, String action) {
        if (!olderBrokers.isEmpty()) {
            throw new InvalidRequestException(action + " is not possible yet: brokers " + olderBrokers
                    + " run an earlier release. Finish the rolling upgrade first");
        }
    }
}
