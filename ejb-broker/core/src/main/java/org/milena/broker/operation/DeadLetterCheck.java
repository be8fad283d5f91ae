package org.milena.broker.operation;

import java.util.List;
import java.util.Map;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.share.SharePartitionStatistics;

/** The readiness check that warns of share groups' unwritten dead letters. It never fails, and names no group, because it needs no login. */
public final class DeadLetterCheck {

    public static final String NAME = CheckNames.DEAD_LETTERS;

    private DeadLetterCheck() {
    }

    /** @param led the share-partitions that this broker leads */
    public static Check of(List<SharePartitionStatistics> led) {
        long waiting = led.stream().mapToLong(SharePartitionStatistics::awaitingDeadLetter).sum();
        return Check.up(waiting == 0 ? Map.of() : Map.of(Check.WARNING, "Records of share groups that wait for their dead letter: " + waiting
                + ". If this persists, check that the dead-letter topic exists and accepts records of their size."));
    }
}
