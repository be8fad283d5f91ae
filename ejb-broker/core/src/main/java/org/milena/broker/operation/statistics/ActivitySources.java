package org.milena.broker.operation.statistics;

import java.util.List;
import java.util.function.Supplier;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.transaction.TransactionCoordinator;

/**
 * The components from which this broker reads its share of the console's cluster-wide pages.
 *
 * @param monitoring throws BROKER_NOT_AVAILABLE until the broker has started; {@code security} must not be used before that either
 * @param problems   throws like {@code monitoring}
 */
public record ActivitySources(Supplier<Monitoring> monitoring, SecurityConfiguration security, TransactionCoordinator transactions,
                              Supplier<List<BrokerProblem>> problems, Supplier<PendingCommits> pendingCommits) {
}
