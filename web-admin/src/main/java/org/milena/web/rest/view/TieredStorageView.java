package org.milena.web.rest.view;

import java.util.List;
import java.util.Optional;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;

/**
 * The state of tiered storage in the cluster or in one topic; see {@link TieredStorageStatus}.
 *
 * @param partitions only for a topic
 */
public record TieredStorageView(TieredUsageView total, List<TieredBrokerView> brokers, Optional<List<TieredPartitionView>> partitions,
                                List<TieredAlertView> alerts, List<MissingBrokerView> missing) {

    /** One broker, with the partitions that it leads. */
    public record TieredBrokerView(int broker, boolean enabled, TieredUsageView usage, Optional<ProblemKind> problem) {
    }

    /** One partition, as its leader reports it, with the problems of all its replicas. */
    public record TieredPartitionView(int partition, Long localStartOffset, TieredUsageView usage, List<ProblemKind> problems) {
    }

    /** A problem of whole brokers, or the problems of one kind that partitions have. */
    public record TieredAlertView(ProblemKind kind, List<Integer> brokers, int partitionCount, List<String> examples, String message) {
    }

    public static TieredStorageView ofCluster(TieredStorageStatus status) {
        return of(status, Optional.empty());
    }

    public static TieredStorageView ofTopic(TieredStorageStatus status) {
        return of(status, Optional.of(status.partitions().stream().map(each -> new TieredPartitionView(each.partition(),
                ViewNumbers.orNull(each.localStartOffset()), TieredUsageView.of(each.usage()), each.problems())).toList()));
    }

    private static TieredStorageView of(TieredStorageStatus status, Optional<List<TieredPartitionView>> partitions) {
        List<TieredBrokerView> brokers = status.brokers().stream()
                .map(each -> new TieredBrokerView(each.id(), each.enabled(), TieredUsageView.of(each.usage()), Optional.ofNullable(each.problem())))
                .toList();
        List<TieredAlertView> alerts = status.alerts().stream()
                .map(each -> new TieredAlertView(each.kind(), each.brokers(), each.partitionCount(), each.examples(), each.message())).toList();
        return new TieredStorageView(TieredUsageView.of(status.total()), brokers, partitions, alerts, MissingBrokerView.of(status.missing()));
    }
}
