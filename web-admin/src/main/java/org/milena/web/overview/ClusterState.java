package org.milena.web.overview;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.milena.broker.api.Configuration;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.BrokerAddress;
import org.milena.broker.api.operation.BrokerOperations.Cluster;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/**
 * The cluster's brokers and replication status, loaded once per request. The getters return null on a failure, such as an ACL that denies describing
 * the cluster, so that the rest of the overview is still shown.
 */
@Named
@RequestScoped
public class ClusterState {

    /** Longer than the waits that the broker itself limits, and much shorter than the timeout of a request to another broker. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    @EJB
    private BrokerOperations brokers;

    @EJB
    private Configuration configuration;
    @EJB
    private Monitoring monitoring;

    @Inject
    private CurrentUser me;

    private final long deadlineNanos = System.nanoTime() + MAX_WAIT.toNanos();
    private CompletionStage<Cluster> cluster;
    private CompletionStage<ReplicationStatus> replication;

    /** The id of the broker that serves this console. Latency and disks are measured there. */
    public int getLocalBroker() {
        return configuration.nodeId();
    }

    public Cluster getCluster() {
        if (cluster == null) {
            cluster = brokers.cluster(me.caller());
        }
        return orNull(cluster);
    }

    public ReplicationStatus getReplication() {
        return orNull(loadReplication());
    }

    /** The brokers that are online or offline, also one that has gone offline while the page was loaded; -1 if they are unknown. */
    public long getBrokerCount() {
        Cluster online = getCluster();
        ReplicationStatus status = getReplication();
        return online == null || status == null ? -1
                : Stream.concat(online.brokers().stream().map(BrokerAddress::id), status.offlineBrokers().stream()).distinct().count();
    }

    /** The number of a topic's partitions that refuse writes with {@code acks=all}; 0 if the status is not available. */
    public long underMinIsr(String topic) {
        ReplicationStatus status = getReplication();
        return status == null ? 0 : status.underMinIsr().stream().filter(partition -> partition.topic().equals(topic)).count();
    }

    /** @throws org.milena.broker.api.operation.OperationException if the status is not available */
    ReplicationStatus replication() {
        return Await.result(loadReplication());
    }

    /** Waits for an operation that a hung broker can delay. In a cluster, it returns empty once the page has taken {@link #MAX_WAIT} in all. */
    <T> Optional<T> await(CompletionStage<T> operation) {
        return monitoring.totals().brokers() > 1 ? Await.until(operation, deadlineNanos) : Optional.of(Await.result(operation));
    }

    private CompletionStage<ReplicationStatus> loadReplication() {
        if (replication == null) {
            replication = brokers.replication(me.caller());
        }
        return replication;
    }

    private static <T> T orNull(CompletionStage<T> stage) {
        return Await.result(stage.exceptionally(failure -> null));
    }
}
