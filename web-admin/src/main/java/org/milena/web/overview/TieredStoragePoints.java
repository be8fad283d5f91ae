package org.milena.web.overview;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.web.cluster.TieredStorage;
import org.milena.web.overview.Attention.Point;

/**
 * Lists the alerts of tiered storage. Those of the bucket and of damaged objects are severe, because consumers of the history are blocked. So is
 * untiered history, because producers are about to take its offsets.
 *
 * @param brokersPage the URL of the section on tiered storage
 * @param topicPage   returns the URL of a topic's page, without a fragment
 */
record TieredStoragePoints(String brokersPage, UnaryOperator<String> topicPage) {

    /** Each broker may report an outage in other words. */
    private static final int MAX_BROKER_ALERTS = 3;
    private static final Set<ProblemKind> SEVERE = Set.of(ProblemKind.BUCKET, ProblemKind.DAMAGE, ProblemKind.UNTIERED);

    List<Point> of(TieredStorageStatus status) {
        return Stream.concat(status.alerts().stream().filter(alert -> alert.partitionCount() == 0).limit(MAX_BROKER_ALERTS),
                status.alerts().stream().filter(alert -> alert.partitionCount() > 0))
                .map(alert -> new Point(TieredStorage.describe(alert), page(alert), SEVERE.contains(alert.kind()))).toList();
    }

    private String page(Alert alert) {
        String section = alert.kind() == ProblemKind.DISPLACED ? "#displaced" : "#tiered";
        return alert.examples().stream().findFirst().map(partition -> topicPage.apply(partition.substring(0, partition.lastIndexOf('-'))) + section)
                .orElse(brokersPage);
    }
}
