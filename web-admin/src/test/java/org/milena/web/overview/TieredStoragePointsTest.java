package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.PartitionStorage;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.web.FacesRequest;
import org.milena.web.overview.Attention.Point;

/** The alerts of tiered storage on the overview. */
@ExtendWith(FacesRequest.Extension.class)
class TieredStoragePointsTest {

    private static final List<String> EXAMPLES = List.of("eu-orders-0", "eu-orders-1", "eu-orders-2");

    private static ProblemList list(Alert alert, List<PartitionStorage> partitions, List<BrokerProblem> problems) {
        return TieredStoragePoints.of(new TieredStorageStatus(List.of(), partitions, List.of(alert), List.of()), problems).stream()
                .filter(list -> !list.entries().isEmpty()).findFirst().orElseThrow();
    }

    @Test
    void aProblemOfWholeBrokersHasItsCause() {
        assertThat(list(new Alert(ProblemKind.BUCKET, List.of(1, 3), 0, List.of(), "Access {0} denied"), List.of(), List.of()).lines())
                .containsExactly(new Point("Tiered storage does not work on brokers 1, 3. Cause: Access {0} denied", "/milena/brokers#tiered", true));
    }

    @ParameterizedTest
    @EnumSource
    void aProblemOfPartitionsLinksToAListOfThem(ProblemKind kind) {
        boolean isTiered = kind != ProblemKind.UNTIERED;
        List<PartitionStorage> partitions = IntStream.range(0, isTiered ? 12 : 0)
                .mapToObj(i -> new PartitionStorage("eu-orders", i, 0, Usage.ZERO, i < 9 ? List.of(kind) : List.of())).toList();
        List<BrokerProblem> untiered = IntStream.range(0, 9)
                .mapToObj(i -> BrokerProblem.of(BrokerProblem.Kind.UNTIERED_HISTORY).withSubject((isTiered ? "logs-" : "eu-orders-") + i)).toList();

        ProblemList list = list(new Alert(kind, List.of(2), 9, EXAMPLES, ""), partitions, untiered);

        assertThat(list.lines()).singleElement().satisfies(line -> {
            assertThat(line.text()).startsWith(isTiered ? "Tiered partitions (9) on broker 2 " : "Partitions (9) ").endsWith("eu-orders-2, ….");
            assertThat(line.page()).isEqualTo("/milena/overview?list=" + list.id());
        });
        assertThat(list.entries()).hasSize(9).extracting(Point::page)
                .containsOnly("/milena/topic?name=eu-orders" + (kind == ProblemKind.DISPLACED ? "#displaced" : "#tiered"));
        assertThat(list.partial()).isFalse();
    }
}
