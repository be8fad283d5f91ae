package org.milena.web.overview;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.web.cluster.TieredStorage;
import org.milena.web.overview.Attention.Point;

/**
 * Lists the alerts of tiered storage. Those of the bucket and of damaged objects are severe, because consumers of the history are blocked.
 *
 * @param brokersPage the URL of the section on tiered storage
 * @param topicPage   returns the URL of a topic's page
 */
record TieredStoragePoints(String brokersPage, UnaryOperator<String> topicPage) {

    /** Each broker may report an outage in other words. */
    private static final int MAX_BROKER_ALERTS = 3;

    List<Point> of(TieredStorageStatus status) {
        return Stream.concat(status.alerts().stream().filter(alert -> alert.partitionCount() == 0).limit(MAX_BROKER_ALERTS),
                status.alerts().stream().filter(alert -> alert.partitionCount() > 0))
                .map(alert -> new Point(TieredStorage.describe(alert), page(alert),
                        alert.kind() == ProblemKind.BUCKET || alert.kind() == ProblemKind.DAMAGE)).toList();
    }

    private String page(Alert alert) {
        return alert.examples().stream().findFirst().map(partition -> topicPage.apply(partition.substring(0, partition.lastIndexOf('-'))))
                .orElse(brokersPage);
    }
}
