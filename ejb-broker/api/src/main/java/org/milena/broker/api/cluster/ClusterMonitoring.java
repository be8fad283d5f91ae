package org.milena.broker.api.cluster;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.RecentDenials;

/**
 * Collects the activity of all brokers. They are queried in parallel, and a broker that does not respond within a second is reported as a
 * {@link MissingBroker} instead of failing the result. The share of this broker is current; those of the others may be two seconds old.
 */
public interface ClusterMonitoring {

    /** Returns each broker's throughput, listeners and certificates. Like {@link Monitoring}, it is open to every user of the console. */
    CompletionStage<ByBroker<BrokerSummary>> summaries(Caller caller);

    /** Returns the clients of each broker. Like {@link Monitoring#clients}, it is open to every user of the console. */
    CompletionStage<ByBroker<BrokerClients>> clients(Caller caller);

    /** Returns the transactions of {@link TransactionOperations#unfinished}, with the same limits on what the caller may see. */
    CompletionStage<ClusterTransactions> transactions(Caller caller, ListQuery query);

    /**
     * Like {@link #transactions(Caller, ListQuery)}, for those that {@code filter} accepts.
     *
     * @param filter sees each transaction without the partitions that it blocks; must not block
     */
    default CompletionStage<ClusterTransactions> transactions(Caller caller, ListQuery query, Predicate<UnfinishedTransaction> filter) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not filter transactions"));
    }

    /**
     * Returns each broker's problems with itself and with the topics and groups that the caller may see. Other operations report replication,
     * lag, retention, certificates, transactions and most problems of tiered storage.
     */
    default CompletionStage<ByBroker<List<BrokerProblem>>> problems(Caller caller) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not report problems"));
    }

    /**
     * Returns the pending commits of all application servers. These report to every broker, so no other broker is queried. A user who is limited to
     * some topics or groups sees none.
     */
    default CompletionStage<PendingCommits> pendingCommits(Caller caller) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not list pending commits"));
    }

    /** Returns the denials of {@link AclOperations#denials}, and requires the same permission. */
    CompletionStage<RecentDenials> denials(Caller caller);

    /**
     * Returns the warnings about each broker's static configs. Like the configs themselves, they are open to every user of the console. A broker of
     * release 0.4 or earlier has none, and is reported as missing with {@link MissingBroker.Reason#EARLIER_RELEASE}.
     */
    default CompletionStage<ByBroker<List<ConfigWarning>>> configWarnings(Caller caller) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not list config warnings"));
    }

    /**
     * Returns a number that changes when {@link Monitoring#changes} of another broker does, or when one stops or resumes responding. It is 0 on a
     * standalone broker.
     */
    CompletionStage<Long> remoteChanges();

    /**
     * The state of one broker.
     *
     * @param changes its {@link Monitoring#changes}
     * @param traffic its samples of the last 30 minutes, oldest first. Their times are converted to this broker's clock
     */
    record BrokerSummary(long changes, List<Sample> traffic, List<Listener> listeners, List<Certificate> certificates) {

        public BrokerSummary {
            traffic = List.copyOf(traffic);
            listeners = List.copyOf(listeners);
            certificates = List.copyOf(certificates);
        }
    }

    /**
     * The clients of one broker.
     *
     * @param libraries   see {@link Monitoring#clients}
     * @param connections see {@link SecurityConfiguration#connections}
     */
    record BrokerClients(List<Listener> listeners, Clients libraries, List<Source> connections) {

        public BrokerClients {
            listeners = List.copyOf(listeners);
            connections = List.copyOf(connections);
        }
    }

    /**
     * A page of unfinished transactions, oldest first.
     *
     * @param inDoubt the number of XA branches in doubt on all pages
     */
    record ClusterTransactions(Page<CoordinatedTransaction> page, int inDoubt, List<MissingBroker> missing) {

        public ClusterTransactions {
            missing = List.copyOf(missing);
        }
    }

    /** An unfinished transaction and the id of the broker that coordinates it. */
    record CoordinatedTransaction(int coordinator, UnfinishedTransaction transaction) {
    }
}
