package org.milena.broker.api;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.BrokerStatus.Check;

/** Whether a broker can be stopped now without interrupting writes with {@code acks=all}. It can if all checks are up. */
@FunctionalInterface
public interface StopCheck {

    /** The cluster could store the failover. */
    String FAILOVER = "failover";
    /** The broker's partitions have enough other in-sync replicas. */
    String IN_SYNC_REPLICAS = "in-sync-replicas";
    /** The broker's partitions have enough other replicas at all. Waiting does not change this check. */
    String REPLICATION_FACTOR = "replication-factor";
    /** The only check of a broker without a cluster. */
    String STANDALONE = "standalone";
    /** Among the accepted topics, this stands for all. */
    String ALL_TOPICS = "*";

    /**
     * Completes within seconds.
     *
     * @param broker   empty for this broker
     * @param accepted the topics that {@link #REPLICATION_FACTOR} ignores
     * @return the checks by name
     * @throws IllegalArgumentException if no such broker is registered
     */
    CompletionStage<Map<String, Check>> check(OptionalInt broker, Set<String> accepted);
}
