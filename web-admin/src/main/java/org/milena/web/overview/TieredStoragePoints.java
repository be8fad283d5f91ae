package org.milena.web.overview;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.web.cluster.TieredStorage;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Texts;

/**
 * Lists the alerts of tiered storage. Those of the bucket and of damaged objects are severe, because consumers of the history are blocked. So is
 * untiered history, because producers are about to take its offsets.
 */
final class TieredStoragePoints {

    private static final Set<ProblemKind> SEVERE = Set.of(ProblemKind.BUCKET, ProblemKind.DAMAGE, ProblemKind.UNTIERED);

    private TieredStoragePoints() {
    }

    /** @param problems name the partitions of untiered topics, which the status does not list */
    static List<ProblemList> of(TieredStorageStatus status, List<BrokerProblem> problems) {
        ProblemList brokers = ProblemList.of("tiered-brokers", status.alerts().stream().filter(alert -> alert.partitionCount() == 0)
                .map(alert -> new Point(TieredStorage.describe(alert), Pages.brokers() + "#tiered", SEVERE.contains(alert.kind()))));
        return Stream.concat(Stream.of(brokers), status.alerts().stream().filter(alert -> alert.partitionCount() > 0)
                .map(alert -> partitions(alert, affected(alert, status, problems)))).toList();
    }

    private static List<String> affected(Alert alert, TieredStorageStatus status, List<BrokerProblem> problems) {
        Stream<String> tiered = status.partitions().stream().filter(partition -> partition.problems().contains(alert.kind()))
                .map(partition -> partition.topic() + "-" + partition.partition());
        Stream<String> untiered = problems.stream()
                .filter(problem -> alert.kind() == ProblemKind.UNTIERED && problem.kind() == BrokerProblem.Kind.UNTIERED_HISTORY)
                .map(BrokerProblem::subject);
        return Stream.of(alert.examples().stream(), tiered, untiered).flatMap(names -> names).distinct().toList();
    }

    private static ProblemList partitions(Alert alert, List<String> names) {
        String section = alert.kind() == ProblemKind.DISPLACED ? "#displaced" : "#tiered";
        String label = Texts.of("Tiered", "kind." + alert.kind());
        Stream<Point> entries = names.stream().map(name -> new Point(Texts.of("Overview", "tiered.entry", name, label),
                Pages.topic(name.substring(0, name.lastIndexOf('-'))) + section, SEVERE.contains(alert.kind())));
        return ProblemList.of("tiered-" + alert.kind().name().toLowerCase(Locale.ROOT), entries).withSummary(TieredStorage.describe(alert))
                .partialIf(names.size() < alert.partitionCount());
    }
}
